// Shows a card for each part of the overview, such as the locks or the maps.
import type { Overview, Page } from '../../answers.ts';
import { byId, type Content, chip, h, keyed, keyOf, rowOf, table } from './elements.ts';
import { kindButton } from './job-actions.ts';
import { canAct } from './page-state.ts';
import { kindCells, lockCells, mapCells, presenceCells } from './part-cells.ts';
import { arrange, fill } from './patch.ts';
import { scheduleButtons, scheduleCells } from './schedule-cells.ts';
import { sentence } from './texts.ts';

type PartName = Overview['parts'][number] | 'jobs' | 'maps';
type Named = { readonly name: string } | { readonly kind: string };

interface CardLayout<Part, Item> {
  readonly columns: readonly string[];
  /** The text for a card without rows. */
  readonly empty: string;
  readonly itemsOf: (part: Part) => readonly Item[];
  readonly cellsOf: (item: Item, at: number, part: Part) => Content[];
  readonly buttonsOf?: (item: Item) => Content;
}

/** The last answer for each part. A card keeps showing it while the node cannot read that part. */
const lastParts = new Map<PartName, Page>();

export const forgetParts = (): void => lastParts.clear();

/** The node sorts urgent rows first. But a row must not move away under the pointer, so a hovered or focused card keeps its order. */
function inSteadyOrder(card: HTMLElement, rows: HTMLElement[]): HTMLElement[] {
  if (!card.matches(':hover, :focus-within') || !card.querySelector('button')) return rows;
  const keys = Array.from(card.querySelectorAll('tbody tr'), keyOf);
  const indexOf = (row: HTMLElement): number => (keys.includes(keyOf(row)) ? keys.indexOf(keyOf(row)) : keys.length);
  return rows.toSorted((one, other) => indexOf(one) - indexOf(other));
}

function showPart<Name extends PartName, Item extends Named>(
  overview: Overview,
  name: Name,
  { buttonsOf, cellsOf, columns, empty, itemsOf }: CardLayout<NonNullable<Overview[Name]>, Item>,
): void {
  const isOn = name === 'jobs' || name === 'maps' ? name in overview : overview.parts.some((each) => each === name);
  if (!isOn) return fill(name, '');
  const part = overview[name] ?? (lastParts.get(name) as Overview[Name]);
  if (!part)
    return fill(name, '', h('div.title', h('h2', sentence(name))), h('p.empty', 'The node cannot read this now.'));
  lastParts.set(name, part);
  const hasButtons = canAct() && buttonsOf !== undefined;
  const labels = hasButtons ? [...columns, 'Actions'] : columns;
  const rows = itemsOf(part).map((item, at) => {
    const cells = [...cellsOf(item, at, part), ...(hasButtons ? [h('div.buttons', buttonsOf(item))] : [])];
    return keyed('name' in item ? item.name : item.kind, rowOf(labels, cells));
  });
  const title = h(
    'div.title',
    h('h2', sentence(name)),
    rows.length > 0 && chip(`${part.hasMore ? 'the first ' : ''}${rows.length}`),
    (part.isStale || !overview[name]) && chip('may be stale', 'warn'),
  );
  fill(name, '', title, rows.length > 0 ? table(labels, inSteadyOrder(byId(name), rows)) : h('p.empty', empty));
}

const cards = [...byId('cards').querySelectorAll('section')];
const filledAt = new Map<HTMLElement, number>();

/** Moves empty cards to the end. Locks and jobs come and go, so a card moves only after it has been empty for 5 s. */
function orderCards(): void {
  const now = performance.now();
  for (const card of cards) if (!card.hidden && !card.querySelector('.empty')) filledAt.set(card, now);
  const rankOf = (card: HTMLElement): number => Number(now - (filledAt.get(card) ?? Number.NEGATIVE_INFINITY) >= 5_000);
  const ordered = cards.toSorted((one, other) => rankOf(one) - rankOf(other));
  arrange(byId('cards'), ordered);
}

export function showParts(overview: Overview): void {
  showPart(overview, 'locks', {
    columns: ['Lock', 'Holders', 'Waiters'],
    empty: 'No lock is held.',
    itemsOf: ({ locks }) => locks,
    cellsOf: lockCells,
  });
  showPart(overview, 'elections', {
    columns: ['Election', 'Elected', 'Candidates'],
    empty: 'No election has a candidate.',
    itemsOf: ({ elections }) => elections,
    cellsOf: lockCells,
  });
  showPart(overview, 'schedules', {
    columns: ['Schedule', 'When', 'Next', 'Last run', 'Runs'],
    empty: 'No schedule exists.',
    itemsOf: ({ schedules }) => schedules,
    cellsOf: (schedule, at, { histories }) => scheduleCells(schedule, histories[at]),
    buttonsOf: scheduleButtons,
  });
  showPart(overview, 'jobs', {
    columns: ['Kind', 'Due', 'Delayed', 'Running', 'Failed'],
    empty: 'No job is planned.',
    itemsOf: ({ kinds }) => kinds,
    cellsOf: kindCells,
    buttonsOf: kindButton,
  });
  showPart(overview, 'presence', {
    columns: ['Group', 'Live', 'Processes'],
    empty: 'No group has a process.',
    itemsOf: ({ groups }) => groups,
    cellsOf: presenceCells,
  });
  showPart(overview, 'maps', {
    columns: ['Map', 'Keys', 'Content'],
    empty: 'No map has a key.',
    itemsOf: ({ maps }) => maps,
    cellsOf: mapCells,
  });
  orderCards();
}
