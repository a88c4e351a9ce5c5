// The fields with which the status page searches and pages the lists of the overview.
import type { Call } from '../http/route.ts';

const lists = ['locks', 'elections', 'schedules', 'jobs', 'presence', 'maps'] as const;

/** The overview has this many items of each list. */
const limit = 100;
const offsetMax = 100_000;

/** A part of a list. Urgent items come first and change their rank, so a page begins at a position, and not after a name. */
export interface OverviewRange {
  readonly prefix: string;
  readonly offset: number;
  readonly limit: number;
}

export const overviewFields: readonly string[] = lists.flatMap((list) => [`${list}Prefix`, `${list}Offset`]);

export function overviewRangesIn({ fields }: Call): Readonly<Record<(typeof lists)[number], OverviewRange>> {
  const rangeOf = (list: string): OverviewRange => ({
    prefix: fields.text(`${list}Prefix`, ''),
    offset: fields.integer(`${list}Offset`, 0, offsetMax) ?? 0,
    limit,
  });
  return Object.fromEntries(lists.map((list) => [list, rangeOf(list)])) as never;
}
