/** The part of the page's script that builds elements. It never parses HTML, so names, keys and values stay text. */
export const elementScript: string = String.raw`
const byId = (id) => document.getElementById(id);
const visible = (text) =>
  String(text).replace(/[\p{Cc}\p{Cf}]/gu, (character) => '\\u{' + character.codePointAt(0).toString(16) + '}');
const nodesOf = (children) =>
  children.flat(9).filter((child) => child || child === 0).map((child) => (child instanceof Node ? child : visible(child)));
function h(selector, ...children) {
  const [tag, ...classes] = selector.split('.');
  const element = document.createElement(tag);
  element.classList.add(...classes.filter(Boolean));
  element.append(...nodesOf(children));
  return element;
}
function set(element, attributes) {
  for (const [name, value] of Object.entries(attributes))
    if (name.startsWith('on')) element[name] = value;
    else if (value !== undefined) element.setAttribute(name, name === 'aria-label' ? visible(value) : value);
  return element;
}
const keyed = (key, element) => Object.assign(element, { key });
const link = (fields, ...children) => set(h('a', children), { href: '#' + new URLSearchParams(fields) });
const block = (text) => h('pre', new Text(text.split(/\r?\n/).map(visible).join('\n')));
const counted = (count, noun) => number(count) + ' ' + noun + (count === 1 ? '' : 's');
const oneLine = (text) => text.replace(/\s+/g, ' ');
const quoted = (name) => '"' + name + '"';
const chip = (text, tone = '') => h('span.chip.' + tone, text);
const soft = (...children) => h('span.soft', children);
const number = (value) => (value === null ? '–' : value.toLocaleString('en'));
const sentence = (text) => text.charAt(0).toUpperCase() + text.slice(1);
function span(ms) {
  const [unit, size] = [['d', 864e5], ['h', 36e5], ['min', 6e4]].find(([, each]) => ms >= 2 * each) ?? ['s', 1e3];
  return Math.max(0, Math.floor(ms / size)) + '\u00a0' + unit;
}
const timeOf = (iso) => (Date.parse(iso) > Date.now() ? 'in ' + span(Date.parse(iso) - Date.now() + 999) : span(Date.now() - Date.parse(iso)) + ' ago');
function interval(ms) {
  const [unit, size] = [['h', 36e5], ['min', 6e4], ['s', 1e3]].find(([, each]) => ms % each === 0) ?? ['ms', 1];
  return 'every ' + number(ms / size) + '\u00a0' + unit;
}
const valueOf = (value) => value !== undefined && [' ', h('code.soft', JSON.stringify(value))];
const some = (items, total, show) => [
  items.slice(0, 5).map((item) => h('div', show(item))),
  total > 5 && h('div.soft', 'and ' + number(total - 5) + ' more'),
  total === 0 && h('span.none', 'none'),
];
// A row is an element, or the contents of its cells.
function table(labels, rows) {
  return h('table', h('thead', h('tr', labels.map((label) => h('th', label)))), h('tbody', rows.map((row) => (row instanceof Node ? row : rowOf(labels, row)))));
}
const rowOf = (labels, cells) => h('tr', cells.map((content, at) => set(h('td', content), { 'data-label': labels[at] })));
`;
