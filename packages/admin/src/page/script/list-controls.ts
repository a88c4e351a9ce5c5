// The search field and the buttons for pages, which cards and views share.
import { button, type Content, h, keyed, set, soft } from './elements.ts';
import { number } from './texts.ts';

export const pageLength = 25;
/** A card with more rows than this has a search field. */
export const unsearchedRowsMax = 10;

export function searchForm(label: string, onSearch: (text: string) => unknown, ...more: Content[]): HTMLElement {
  const input = set(h('input'), {
    type: 'search',
    placeholder: label,
    'aria-label': label,
    autocomplete: 'off',
    autocapitalize: 'off',
    spellcheck: false,
  });
  // Patching may have copied this handler to an older form in the document. So read the field from the event, and not from `input`.
  function onsubmit(event: Event): void {
    event.preventDefault();
    onSearch(((event.target as HTMLFormElement).elements[0] as HTMLInputElement).value);
  }
  return keyed(label, set(h('form', input, more), { role: 'search' }, { onsubmit }));
}

/** Creates a field that searches while the operator types. It begins with `prefix`, and an update never replaces typed text. */
export function prefixForm(label: string, prefix: string, onSearch: (text: string) => unknown): HTMLElement {
  const form = searchForm(label, onSearch);
  form.querySelector('input')?.setAttribute('value', prefix);
  return set(form, {}, { oninput: ({ target }) => onSearch((target as HTMLInputElement).value) });
}

interface Pages<Cursor> {
  /** A screen reader reads this after the label of each button. */
  readonly subject: string;
  /** One cursor for each page before this one. */
  readonly cursors: readonly Cursor[];
  /** The cursor of the next page, if there is one. */
  readonly next: Cursor | undefined;
  /** The element that is scrolled into view after the page has changed. */
  readonly section: HTMLElement;
  readonly goTo: (cursors: readonly Cursor[]) => Promise<unknown> | undefined;
}

export function pager<Cursor>({ cursors, goTo, next, section, subject }: Pages<Cursor>): Content {
  if (cursors.length === 0 && next === undefined) return undefined;
  async function showPage(to: readonly Cursor[]): Promise<void> {
    await goTo(to);
    if (section.getBoundingClientRect().top < 0) section.scrollIntoView();
  }
  const pageButton = (label: string, to: readonly Cursor[], isOff: boolean): HTMLElement =>
    button(label, subject, () => showPage(to), 'plain', isOff);
  const buttons = [
    pageButton('First', [], cursors.length === 0),
    pageButton('Previous', cursors.slice(0, -1), cursors.length === 0),
    pageButton('Next', next === undefined ? cursors : [...cursors, next], next === undefined),
  ];
  return keyed('pager', h('div.bar.pager', soft(`Page ${number(cursors.length + 1)}`), h('div.buttons', buttons)));
}
