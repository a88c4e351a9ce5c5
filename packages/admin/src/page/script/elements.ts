// Builds elements. Nothing here parses HTML, so names, keys and values stay text.
import { visible } from './texts.ts';

/** The children of an element. `false`, `null`, `undefined` and `''` are left out. */
export type Content = Node | string | number | false | null | undefined | readonly Content[];

/** The class that gives an element its colour. */
export type Tone = '' | 'good' | 'warn' | 'bad' | 'lead' | 'plain';

export const handlerNames = ['onclick', 'oninput', 'onsubmit'] as const;

type Handlers = Partial<Pick<HTMLElement, (typeof handlerNames)[number]>>;
type Attributes = Readonly<Record<string, string | number | boolean | undefined>>;

/** Returns an element of the HTML in `page-route.ts`. */
export const byId = <Found extends HTMLElement = HTMLElement>(id: string): Found =>
  document.getElementById(id) as Found;

function nodesOf(content: Content): (Node | string)[] {
  if (content instanceof Node) return [content];
  if (!content && content !== 0) return [];
  return typeof content === 'object' ? content.flatMap(nodesOf) : [visible(content)];
}

/** Creates an element. `selector` is a tag with its classes, such as `span.chip.bad`. */
export function h(selector: string, ...children: Content[]): HTMLElement {
  const [tag = '', ...classes] = selector.split('.');
  const element = document.createElement(tag);
  element.classList.add(...classes.filter(Boolean));
  element.append(...nodesOf(children));
  return element;
}

/** Sets the attributes that are not `undefined`, and the handlers of events. */
export function set(element: HTMLElement, attributes: Attributes, handlers: Handlers = {}): HTMLElement {
  for (const [name, value] of Object.entries(attributes))
    if (value !== undefined) element.setAttribute(name, name === 'aria-label' ? visible(`${value}`) : `${value}`);
  return Object.assign(element, handlers);
}

const keys = new WeakMap<Node, string>();

/** Sets the key of an element, as in React. An update reuses an old element only for a new one with the same key. */
export function keyed(key: string, element: HTMLElement): HTMLElement {
  keys.set(element, key);
  return element;
}

export const keyOf = (node: Node): string | undefined => keys.get(node);

export const link = (fields: Readonly<Record<string, string>>, ...children: Content[]): HTMLElement =>
  set(h('a', children), { href: `#${new URLSearchParams(fields)}` });
export const block = (text: string): HTMLElement => h('pre', new Text(text.split(/\r?\n/).map(visible).join('\n')));
export const chip = (text: string, tone: Tone = ''): HTMLElement => h(`span.chip.${tone}`, text);
export const soft = (...children: Content[]): HTMLElement => h('span.soft', children);
export const none = (): HTMLElement => h('span.none', 'none');
export const shownValue = (value: unknown): Content =>
  value !== undefined && [' ', h('code.soft', JSON.stringify(value))];

export function rowOf(labels: readonly string[], cells: readonly Content[]): HTMLElement {
  const cellOf = (content: Content, at: number): HTMLElement => set(h('td', content), { 'data-label': labels[at] });
  return h('tr', cells.map(cellOf));
}

export function table(labels: readonly string[], rows: readonly HTMLElement[]): HTMLElement {
  const heads = labels.map((label) => h('th', label));
  return h('table', h('thead', h('tr', heads)), h('tbody', rows));
}

/**
 * Creates a button. A screen reader reads `subject` after the label. `isOff` sets only `aria-disabled`, because a disabled button loses the
 * focus.
 */
export function button(
  label: string,
  subject: string,
  onPress: () => unknown,
  style: Tone | 'key' | 'link' = '',
  isOff = false,
): HTMLElement {
  const attributes = {
    type: 'button',
    'aria-label': subject ? `${label} ${subject}` : undefined,
    'aria-disabled': isOff || undefined,
  };
  // Ignore the second click of a double click. The first may have removed the row, so the second would hit the button of the next row.
  const onclick = ({ detail }: MouseEvent): unknown => detail <= 1 && !isOff && onPress();
  return keyed(label, set(h(`button.${style}`, label), attributes, { onclick }));
}

export const isOn = ({ target }: Event, selector: string): boolean =>
  target instanceof Element && target.matches(selector);

// Ignore the auto-repeat of Enter. Like a double click, it could press the button of another row.
addEventListener('keydown', (event) => {
  if (event.repeat && event.key === 'Enter' && isOn(event, 'button')) event.preventDefault();
});
