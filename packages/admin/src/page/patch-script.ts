/** The part of the page's script that updates the document. Elements stay, and with them the focus, a selection and a half-typed text. */
export const patchScript: string = `
// Moving an element would take the focus from it, so the others move around the one that has it.
function arrange(parent, children) {
  const wanted = new Set(children);
  for (const child of [...parent.childNodes]) if (!wanted.has(child)) child.remove();
  let next = parent.firstChild;
  for (const child of children) {
    if (child === next || child.contains(document.activeElement)) next = child.nextSibling;
    else parent.insertBefore(child, next);
  }
}
// An old child is reused for a new one with the same tag and key, so a button never comes to stand for another row.
function patch(old, next) {
  if (old instanceof Text) return void (old.data !== next.data && (old.data = next.data));
  for (const name of old.getAttributeNames()) if (!next.hasAttribute(name) && !['style', 'tabindex'].includes(name)) old.removeAttribute(name);
  for (const { name, value } of next.attributes) if (old.getAttribute(name) !== value) old.setAttribute(name, value);
  for (const name of ['onclick', 'oninput', 'onsubmit']) if (old[name] !== next[name]) old[name] = next[name];
  patchChildren(old, [...next.childNodes]);
}
function patchChildren(parent, children) {
  const idOf = ({ key, nodeName }) => nodeName + ' ' + key;
  const unused = new Map();
  for (const child of parent.childNodes) unused.get(idOf(child))?.push(child) ?? unused.set(idOf(child), [child]);
  arrange(parent, children.map((child) => {
    const old = unused.get(idOf(child))?.shift();
    if (old !== undefined) patch(old, child);
    return old ?? child;
  }));
}
const refill = (element, ...children) => patchChildren(element, [...h('div', children).childNodes]);
function fill(id, tone, ...children) {
  const element = byId(id);
  refill(element, children);
  element.className = tone;
  element.hidden = !element.hasChildNodes();
}
const focusOn = (element) => element && (element.matches('h2') ? set(element, { tabindex: -1 }) : element).focus({ preventScroll: true });
let place;
function notePlace() {
  const element = document.activeElement;
  if (byId('main').contains(element)) place = { element, card: element.closest('section'), row: element.closest('tr')?.sectionRowIndex };
  else if (!byId('dialog').open) place = undefined;
}
// If the row with the focus is gone, its successor gets the focus: on its name, so that a second Enter changes nothing.
function mendFocus() {
  if (place === undefined || place.element.isConnected || byId('dialog').open) return;
  const rows = [...place.card.querySelectorAll('tbody tr')];
  const names = (some) => some.map((row) => row.cells[0].querySelector('a, button, [tabindex]')).filter(Boolean);
  focusOn((place.row !== undefined && (names(rows.slice(place.row))[0] ?? names(rows).at(-1))) || place.card.querySelector('h2'));
}
// Makes a change, and keeps the row under the pointer, or else the focus, at its place on the screen.
function steadily(change) {
  notePlace();
  const anchor = document.querySelector('main tr:hover') ?? place?.element;
  const before = anchor?.getBoundingClientRect();
  change();
  mendFocus();
  const isVisible = before?.height > 0 && before.bottom > 0 && before.top < innerHeight && anchor.getClientRects().length > 0;
  const shift = isVisible && scrollY > 0 ? anchor.getBoundingClientRect().top - before.top : 0;
  if (Math.abs(shift) >= 1) scrollBy(0, shift);
}
`;
