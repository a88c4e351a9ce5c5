// A view replaces the cards of the overview with one paginated list.
import { byId, h, keyed, link, table } from './elements.ts';
import { type Failure, outcomeOf, textOf } from './failure.ts';
import { pager } from './list-controls.ts';
import { memberTime } from './member-clock.ts';
import { page } from './page-state.ts';
import { fill } from './patch.ts';

interface Keyed {
  readonly key: string;
}

/** What a view has loaded. A view can load further fields of its own. */
export interface Loaded<Item> {
  readonly items: readonly Item[];
  readonly hasMore: boolean;
}

export interface Listing {
  readonly head: readonly HTMLElement[];
  readonly labels: readonly string[];
  readonly rows: readonly HTMLElement[];
  /** The text for a list without rows. */
  readonly empty: string;
}

export interface View<Item extends Keyed = Keyed> extends Partial<Loaded<Item>> {
  readonly type: 'jobs' | 'map' | 'runs';
  /** The kind, the map or the schedule. */
  readonly name: string;
  /** The last key of each page before this one. */
  cursors: readonly string[];
  loadedAt?: number;
  failure?: Failure | undefined;
  isPaging?: boolean;
  /** Loads the current page. The result is merged into the view, unless a later load has begun. */
  load(): Promise<Loaded<Item>>;
  show(): Listing;
}

let view: View | undefined;
let timer: number | undefined;
let loadCount = 0;

export const currentView = (): View | undefined => view;

export function setView(next: View | undefined): void {
  view = next;
}

export async function refreshView(): Promise<void> {
  clearTimeout(timer);
  const [own, ownLoad] = [view, ++loadCount];
  if (own === undefined) return;
  const { failure, value } = await outcomeOf(own.load());
  if (ownLoad !== loadCount) return;
  // This page has become empty, so go back to the previous one.
  if (value?.items.length === 0 && own.cursors.length > 0) return goToPage(own, own.cursors.slice(0, -1));
  Object.assign(own, value, value && { loadedAt: memberTime() }, { failure, isPaging: false });
  // A page can have 1 MiB, so larger pages are polled less often.
  const waitMs = (document.hidden ? 5_000 : 1_000) + JSON.stringify(own.items ?? '').length / 100;
  timer = setTimeout(() => void refreshView(), waitMs);
  page.render();
}

export function goToPage(own: View, cursors: readonly string[]): Promise<void> {
  Object.assign(own, { cursors, isPaging: true });
  return refreshView();
}

export function showView(): void {
  byId('cards').hidden = view !== undefined;
  if (view === undefined) return fill('view', '');
  const own = view;
  const { cursors, failure, hasMore, items, name, type } = own;
  const { empty, head, labels, rows } = own.show();
  const next = hasMore ? items?.at(-1)?.key : undefined;
  const goTo = (to: readonly string[]): Promise<void> | undefined => (own.isPaging ? undefined : goToPage(own, to));
  fill(
    'view',
    type,
    keyed('back', h('p.back', link({}, '← Overview'))),
    head.map((part, at) => keyed(type + at + name, part)),
    failure && keyed('failure', h('p.alert.bad', textOf(failure), items && ' The list may be old.')),
    rows.length > 0 ? table(labels, rows) : !failure && h('p.empty', items ? empty : 'Loading…'),
    items && pager({ subject: 'page', cursors, next, section: byId('view'), goTo }),
  );
}
