import { positive } from '../compare/compare-options.ts';
import { storeRows } from '../stores/store-rows.ts';
import { callRows, jobRows } from './call-rows.ts';
import { operatorRows } from './operator-rows.ts';
import { processRows } from './process-rows.ts';
import type { Row } from './row.ts';
import { type Via, vias } from './stage.ts';

/** The options of `--features`. */
export interface FeatureOptions {
  readonly rows: readonly Row[];
  readonly vias: readonly Via[];
  /** Multiplies the duration of each turn. Below 1, it also shrinks the inputs. */
  readonly scale: number;
  /** The number of turns that count, instead of that of each row. */
  readonly turns: number | undefined;
  /** The folder of the build to measure, instead of the workspace. */
  readonly tarballs: string | undefined;
  /** The folder of a second build to measure. */
  readonly against: string | undefined;
  /** If true, the results replace the figures of the manual. */
  readonly write: boolean;
}

export const featureFlags = {
  features: { type: 'boolean' },
  via: { type: 'string' },
  against: { type: 'string' },
  turns: { type: 'string' },
  write: { type: 'boolean' },
} as const;

type Values = Partial<Record<'only' | 'via' | 'tarballs' | 'against' | 'turns', string>> & { readonly scale: string };

export const allRows: readonly Row[] = [...callRows, ...jobRows, ...operatorRows, ...storeRows, ...processRows];

/** Returns the known names that a flag lists. A name that is shortened at a hyphen stands for all names that begin with it. */
function select<Name extends string>(flag: string, value: string | undefined, known: readonly Name[]): Name[] {
  if (value === undefined) return [...known];
  return value.split(',').flatMap((word) => {
    const found = known.filter((name) => name === word || name.startsWith(`${word}-`));
    if (found.length === 0) throw new Error(`--${flag} has the unknown name "${word}": use ${known.join(', ')}`);
    return found;
  });
}

/** Returns `undefined` without `--features`. Throws if the given flags do not fit together. */
export function featureOptionsOf(values: Values, given: readonly string[]): FeatureOptions | undefined {
  if (!given.includes('features')) {
    const stray = given.find((name) => name in featureFlags);
    if (stray !== undefined) throw new Error(`--${stray} needs --features`);
    return undefined;
  }
  const stray = given.find((name) => !(name in featureFlags || ['only', 'scale', 'tarballs'].includes(name)));
  if (stray !== undefined) throw new Error(`--features cannot be combined with --${stray}: leave it out`);
  const write = given.includes('write');
  if (write && (values.only ?? values.via) !== undefined)
    throw new Error('--write needs all figures: leave out --only and --via');
  const scale = positive('scale', values.scale);
  if (write && scale < 1) throw new Error(`--scale is ${scale}, but --write needs the full inputs: pass 1 or more`);
  const names = select(
    'only',
    values.only,
    allRows.map(({ name }) => name),
  );
  return {
    rows: allRows.filter(({ name }) => names.includes(name)),
    vias: select('via', values.via, vias),
    scale,
    turns: values.turns === undefined ? undefined : positive('turns', values.turns),
    tarballs: values.tarballs,
    against: values.against,
    write,
  };
}
