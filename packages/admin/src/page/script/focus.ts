// Keeps the focus and the scroll position useful while rows come and go.
import { byId, set } from './elements.ts';

interface FocusPosition {
  readonly element: Element;
  readonly card: HTMLElement | null;
  readonly row: number | undefined;
}

let position: FocusPosition | undefined;

const isAsking = (): boolean => byId<HTMLDialogElement>('dialog').open;

export function focusOn(element: Element | null | undefined): void {
  if (!(element instanceof HTMLElement)) return;
  if (element.matches('h2')) set(element, { tabindex: -1 });
  element.focus({ preventScroll: true });
}

export function noteFocus(): void {
  const element = document.activeElement;
  if (element !== null && byId('main').contains(element))
    position = { element, card: element.closest('section'), row: element.closest('tr')?.sectionRowIndex };
  else if (!isAsking()) position = undefined;
}

/** If the focused row is gone, focuses the next row. Its name gets the focus and not an action button, so a second Enter changes no data. */
export function restoreFocus(): void {
  if (!position?.card || position.element.isConnected || isAsking()) return;
  const { card, row } = position;
  const rows = [...card.querySelectorAll<HTMLTableRowElement>('tbody tr')];
  const namesFrom = (first: number): Element[] =>
    rows.slice(first).flatMap(({ cells }) => cells[0]?.querySelector('a, button, [tabindex]') ?? []);
  const successor = row === undefined ? undefined : (namesFrom(row)[0] ?? namesFrom(0).at(-1));
  focusOn(successor ?? card.querySelector('h2'));
}

/** Runs `change`, and then scrolls so that the row under the pointer, or else the focused element, stays where it was on the screen. */
export function keepingScrollPosition(change: () => void): void {
  noteFocus();
  const anchor = document.querySelector('main tr:hover') ?? position?.element;
  const before = anchor?.getBoundingClientRect();
  change();
  restoreFocus();
  if (anchor === undefined || before === undefined) return;
  const wasVisible = before.height > 0 && before.bottom > 0 && before.top < innerHeight;
  const isVisible = wasVisible && anchor.getClientRects().length > 0;
  const shift = isVisible && scrollY > 0 ? anchor.getBoundingClientRect().top - before.top : 0;
  if (Math.abs(shift) >= 1) scrollBy(0, shift);
}
