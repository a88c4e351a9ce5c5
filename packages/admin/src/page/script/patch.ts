// Patches the DOM in place. Elements are reused, so the focus, a selection and half-typed text survive a refresh.
import { byId, type Content, h, handlerNames, keyOf } from './elements.ts';

/** Makes `children` the children of `parent`. Moving an element blurs it, so the others move around the focused one. */
export function arrange(parent: Node, children: readonly Node[]): void {
  const wanted = new Set(children);
  for (const child of Array.from(parent.childNodes)) if (!wanted.has(child)) child.remove();
  let next = parent.firstChild;
  for (const child of children) {
    if (child === next || child.contains(document.activeElement)) next = child.nextSibling;
    else parent.insertBefore(child, next);
  }
}

function patch(old: Node, next: Node): void {
  if (!(old instanceof HTMLElement && next instanceof HTMLElement)) {
    if (old.nodeValue !== next.nodeValue) old.nodeValue = next.nodeValue;
    return;
  }
  for (const name of old.getAttributeNames())
    if (!next.hasAttribute(name) && !['style', 'tabindex'].includes(name)) old.removeAttribute(name);
  for (const { name, value } of next.attributes) if (old.getAttribute(name) !== value) old.setAttribute(name, value);
  for (const name of handlerNames) if (old[name] !== next[name]) Object.assign(old, { [name]: next[name] });
  patchChildren(old, [...next.childNodes]);
}

/** Reuses an old child only for a new one with the same tag and key, so a button never ends up acting on another row. */
function patchChildren(parent: Node, children: readonly Node[]): void {
  const idOf = (node: Node): string => `${node.nodeName} ${keyOf(node)}`;
  const unused = Map.groupBy(parent.childNodes, idOf);
  const patched = children.map((child) => {
    const old = unused.get(idOf(child))?.shift();
    if (old !== undefined) patch(old, child);
    return old ?? child;
  });
  arrange(parent, patched);
}

export const refill = (element: HTMLElement, ...children: Content[]): void =>
  patchChildren(element, [...h('div', children).childNodes]);

/** Updates an element of the page, and hides it if it is empty. */
export function fill(id: string, className: string, ...children: Content[]): void {
  const element = byId(id);
  refill(element, children);
  element.className = className;
  element.hidden = !element.hasChildNodes();
}
