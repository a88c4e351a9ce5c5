// The search and the page of each card. The node selects the rows, so they become fields of the request for the overview.
import type { Overview } from '../../answers.ts';

export type PartName = Overview['parts'][number] | 'jobs' | 'maps';

export interface CardRange {
  readonly prefix: string;
  /** The position of the first row of each page after the first, up to this page. Pages differ in length if their rows are large. */
  readonly offsets: readonly number[];
}

export type CardRanges = Readonly<Partial<Record<PartName, CardRange>>>;

export const firstRange: CardRange = { prefix: '', offsets: [] };

export const fieldsOf = (ranges: CardRanges): Readonly<Record<string, string | number | undefined>> =>
  Object.fromEntries(
    Object.entries(ranges).flatMap(([name, { offsets, prefix }]) => [
      [`${name}Prefix`, prefix || undefined],
      [`${name}Offset`, offsets.at(-1)],
    ]),
  );
