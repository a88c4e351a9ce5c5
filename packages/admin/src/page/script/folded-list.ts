// A list within a cell, such as the holders of a lock. It shows its first items, and a long one can be opened and searched.
import { button, type Content, h, none } from './elements.ts';
import { pageLength, prefixForm } from './list-controls.ts';
import { page } from './page-state.ts';
import { number } from './texts.ts';

interface Fold {
  readonly search: string;
  readonly shownCount: number;
}

interface FoldedList<Item> {
  /** Names the list within the page, such as `the holders of report`. */
  readonly subject: string;
  readonly items: readonly Item[];
  /** The number of all items, if the node has sent only the first ones. */
  readonly total?: number;
  readonly textOf: (item: Item) => string;
  readonly show: (item: Item) => Content;
}

const closed: Fold = { search: '', shownCount: 5 };
const folds = new Map<string, Fold>();

export const forgetFolds = (): void => folds.clear();

export const furtherCount = (count: number): Content => count > 0 && h('div.soft', `and ${number(count)} more`);

export function foldedList<Item>({ items, show, subject, textOf, total = items.length }: FoldedList<Item>): Content {
  const { search, shownCount } = folds.get(subject) ?? closed;
  function change(fold: Fold): void {
    folds.set(subject, fold);
    page.render();
  }
  const found =
    search === '' ? items : items.filter((item) => textOf(item).toLowerCase().includes(search.toLowerCase()));
  const open = (): void => change({ search, shownCount: shownCount + 4 * pageLength });
  const hasSearch = items.length > closed.shownCount || search !== '';
  if (total === 0 && !hasSearch) return none();
  return [
    hasSearch && prefixForm(`Search ${subject}`, search, (text) => change({ ...closed, search: text })),
    found.length === 0 ? h('div.soft', 'no match') : found.slice(0, shownCount).map(show),
    found.length > shownCount
      ? button(`and ${number(found.length + total - items.length - shownCount)} more`, '', open, 'link')
      : furtherCount(total - items.length),
  ];
}
