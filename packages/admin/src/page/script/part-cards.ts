// Shows a card for each part of the overview, such as the locks or the maps.
import type { Overview, Page } from '../../answers.ts';
import { type CardRange, firstRange, type PartName } from './card-ranges.ts';
import { byId, type Content, chip, h, keyed, keyOf, rowOf, table } from './elements.ts';
import { kindButton } from './job-actions.ts';
import { pageLength, pager, prefixForm, unsearchedRowsMax } from './list-controls.ts';
import { canAct, page } from './page-state.ts';
import { electionCells, kindCells, lockCells, mapCells, presenceCells } from './part-cells.ts';
import { arrange, fill } from './patch.ts';
import { scheduleButtons, scheduleCells } from './schedule-cells.ts';
import { number, quoted, sentence } from './texts.ts';

type Named = { readonly name: string } | { readonly kind: string };

interface CardLayout<Part, Item> {
  /** What the card lists, in the plural. */
  readonly noun: string;
  readonly columns: readonly string[];
  /** The text for a card without rows. */
  readonly empty: string;
  readonly itemsOf: (part: Part) => readonly Item[];
  readonly cellsOf: (item: Item, at: number, part: Part) => Content[];
  readonly buttonsOf?: (item: Item) => Content;
}

/** The last answer for each part. A card keeps showing it while the node cannot read that part. */
const lastParts = new Map<PartName, { readonly part: Page; readonly range: CardRange }>();

export const forgetParts = (): void => lastParts.clear();

/** The node sorts urgent rows first. But a row must not move away under the pointer, so a hovered or focused table keeps its order. */
function inSteadyOrder(card: HTMLElement, rows: HTMLElement[]): HTMLElement[] {
  if (!card.querySelector('table:is(:hover, :focus-within) button')) return rows;
  const keys = Array.from(card.querySelectorAll('tbody tr'), keyOf);
  const indexOf = (row: HTMLElement): number => (keys.includes(keyOf(row)) ? keys.indexOf(keyOf(row)) : keys.length);
  return rows.toSorted((one, other) => indexOf(one) - indexOf(other));
}

function loadRange(name: PartName, range: CardRange): Promise<unknown> {
  page.ranges = { ...page.ranges, [name]: range };
  return page.refresh();
}

/** A field that is in use stays, even if the list has become short. */
function searchBar(name: PartName, noun: string, count: number): Content {
  const { prefix } = page.ranges[name] ?? firstRange;
  if (count <= unsearchedRowsMax && page.ranges[name] === undefined) return undefined;
  const search = (text: string): unknown => loadRange(name, { prefix: text, offsets: [] });
  return prefixForm(`${sentence(noun)} that begin with`, prefix, search);
}

/** Returns the part with the rows that were last asked for, or `undefined` if the node has never delivered those. */
function partOf<Name extends PartName>(overview: Overview, name: Name, range: CardRange): Overview[Name] | undefined {
  const part = overview[name];
  if (part) lastParts.set(name, { part, range });
  const last = lastParts.get(name);
  return last?.range === range ? (last.part as Overview[Name]) : undefined;
}

function showPart<Name extends PartName, Item extends Named>(
  overview: Overview,
  name: Name,
  { buttonsOf, cellsOf, columns, empty, itemsOf, noun }: CardLayout<NonNullable<Overview[Name]>, Item>,
): void {
  const isOn = name === 'jobs' || name === 'maps' ? name in overview : overview.parts.some((each) => each === name);
  if (!isOn) return fill(name, '');
  const range = page.loadedRanges[name] ?? firstRange;
  const { offsets, prefix } = range;
  const part = partOf(overview, name, range);
  const items = part ? itemsOf(part) : [];
  const goTo = (to: readonly number[]): Promise<unknown> => loadRange(name, { prefix, offsets: to });
  // This page has become empty, so go back to the previous one.
  if (part && items.length === 0 && offsets.length > 0 && page.ranges[name] === range) void goTo(offsets.slice(0, -1));
  const hasButtons = canAct() && buttonsOf !== undefined;
  const labels = hasButtons ? [...columns, 'Actions'] : columns;
  const rows = items.slice(0, pageLength).map((item, at) => {
    const cells = cellsOf(item, at, part as NonNullable<typeof part>);
    const row = rowOf(labels, hasButtons ? [...cells, h('div.buttons', buttonsOf(item))] : cells);
    return keyed('name' in item ? item.name : item.kind, row);
  });
  const offset = offsets.at(-1) ?? 0;
  const count = offset + items.length;
  const title = h(
    'div.title',
    h('h2', sentence(name)),
    rows.length > 0 && chip(`${part?.hasMore ? 'over ' : ''}${number(count)}`),
    part && (part.isStale || !overview[name]) && chip('may be stale', 'warn'),
    searchBar(name, noun, part?.hasMore ? Number.POSITIVE_INFINITY : count),
  );
  const noRows = prefix === '' ? empty : `No name begins with ${quoted(prefix)}.`;
  const next = part?.hasMore || items.length > rows.length ? offset + rows.length : undefined;
  fill(
    name,
    '',
    title,
    rows.length > 0
      ? table(labels, inSteadyOrder(byId(name), rows))
      : h('p.empty', part ? noRows : 'The node cannot read this now.'),
    pager({ subject: `page of ${noun}`, cursors: offsets, next, section: byId(name), goTo }),
  );
}

const cards = [...byId('cards').querySelectorAll('section')];
const filledAt = new Map<HTMLElement, number>();

/** Moves empty cards to the end. Locks and jobs come and go, so a card moves only after it has been empty for 5 s. */
function orderCards(): void {
  const now = performance.now();
  for (const card of cards) if (!card.hidden && card.querySelector('table, form, .problem')) filledAt.set(card, now);
  const rankOf = (card: HTMLElement): number => Number(now - (filledAt.get(card) ?? Number.NEGATIVE_INFINITY) >= 5_000);
  const ordered = cards.toSorted((one, other) => rankOf(one) - rankOf(other));
  arrange(byId('cards'), ordered);
}

export function showParts(overview: Overview): void {
  showPart(overview, 'locks', {
    noun: 'locks',
    columns: ['Lock', 'Holders', 'Waiters'],
    empty: overview.schedules?.schedules.some(({ running }) => running.length > 0)
      ? 'Only runs hold locks now. The card Schedules shows them.'
      : 'No lock is held.',
    itemsOf: ({ locks }) => locks,
    cellsOf: lockCells,
  });
  showPart(overview, 'elections', {
    noun: 'elections',
    columns: ['Election', 'Elected', 'Candidates'],
    empty: 'No election has a candidate.',
    itemsOf: ({ elections }) => elections,
    cellsOf: electionCells,
  });
  showPart(overview, 'schedules', {
    noun: 'schedules',
    columns: ['Schedule', 'When', 'Next', 'Last run', 'Runs'],
    empty: 'No schedule exists.',
    itemsOf: ({ schedules }) => schedules,
    cellsOf: (schedule, at, { histories, runLocks }) => scheduleCells(schedule, histories[at] ?? [], runLocks),
    buttonsOf: scheduleButtons,
  });
  showPart(overview, 'jobs', {
    noun: 'kinds',
    columns: ['Kind', 'Due', 'Delayed', 'Running', 'Failed'],
    empty: 'No job is planned.',
    itemsOf: ({ kinds }) => kinds,
    cellsOf: kindCells,
    buttonsOf: kindButton,
  });
  showPart(overview, 'presence', {
    noun: 'groups',
    columns: ['Group', 'Live', 'Processes'],
    empty: 'No group has a process.',
    itemsOf: ({ groups }) => groups,
    cellsOf: presenceCells,
  });
  showPart(overview, 'maps', {
    noun: 'maps',
    columns: ['Map', 'Keys', 'Content'],
    empty: 'No map has a key.',
    itemsOf: ({ maps }) => maps,
    cellsOf: mapCells,
  });
  orderCards();
}
