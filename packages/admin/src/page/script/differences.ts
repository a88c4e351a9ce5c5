// Describes how two JSON values differ.
import { clipped, number } from './texts.ts';

/** The maximum number of listed differences. Further ones are only counted. */
const linesMax = 50;

const isContainer = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;

const shown = (value: unknown): string => (value === undefined ? 'absent' : clipped(JSON.stringify(value), 200));

function linesAt(path: string, before: unknown, after: unknown): string[] {
  if (!isContainer(before) || !isContainer(after) || Array.isArray(before) !== Array.isArray(after))
    return before === after ? [] : [`${path || 'the value'}: ${shown(before)} → ${shown(after)}`];
  // Maps are used, because a field may have the name of an inherited property, such as `constructor`.
  const [former, later] = [new Map(Object.entries(before)), new Map(Object.entries(after))];
  return [...new Set([...former.keys(), ...later.keys()])].flatMap((name) => {
    const step = Array.isArray(before) ? `[${name}]` : `${path && '.'}${name}`;
    return linesAt(path + step, former.get(name), later.get(name));
  });
}

/** Returns a line such as `items[0].price: 350 → 35000` for each part that differs. */
export function differences(before: unknown, after: unknown): readonly string[] {
  const lines = linesAt('', before, after);
  return lines.length > linesMax ? [...lines.slice(0, linesMax), `and ${number(lines.length - linesMax)} more`] : lines;
}
