// A state that remembers the order of its entries.
import { applyWith, defineMember, type LogEntry } from '../src/index.ts';

type Note<Type extends string> = LogEntry<Type, { by: string; n: number; text: string }, number>;

export function journal(lines: Record<string, number[]> = {}, types: readonly string[] = ['note', 'memo']) {
  const add = ({ by, n }: Note<string>): number => {
    lines[by] ??= [];
    return lines[by].push(n);
  };
  const handlers = Object.fromEntries(types.map((type) => [type, add]));
  return { apply: applyWith<Note<'note'> | Note<'memo'>>(handlers as never), freeze: () => structuredClone(lines) };
}

export const parts = {
  state: { create: () => journal(), thaw: (lines: Record<string, number[]>) => journal(lines) },
  queries: { of: (state: ReturnType<typeof journal>, by: string) => state.freeze()[by] ?? [] },
};

export const member = defineMember(parts);

export const note = (by: string, n: number, bytes = 0, type = 'note') =>
  ({ id: `${by} ${n}`, type, by, n, text: 'x'.repeat(bytes) }) as Note<'note'>;

export const upTo = (count: number): number[] => Array.from({ length: count }, (_, at) => at);
