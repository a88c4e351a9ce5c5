/** The part of the page's script that lists, edits and deletes the keys of a map. Each change names the version that was shown. */
export const mapScript: string = String.raw`
const mapLabels = ['Key', 'Value', 'Version', 'Expires', 'Actions'];
function mapView(name) {
  return { type: 'map', name, prefix: '', cursors: [], load: loadKeys, show: showKeys };
}
// Keys are most wanted in an outage, so the list then shows what this node has, and says so.
function loadKeys({ cursors, name: map, prefix }) {
  return get('map/list', { map, prefix, after: cursors.at(-1), limit: pageLength, stale: overview?.cluster.hasMajority === false });
}
const clipped = (text, lengthMax) => (text.length > lengthMax ? text.slice(0, lengthMax) + '…' : text);
// Invisible characters become escapes of JSON, so that they are seen, and survive an edit.
const jsonOf = (value) =>
  JSON.stringify(value, null, 2).replace(/[\p{Cf}\x7f-\x9f\u2028\u2029]/gu, (found) => found.split('').map((unit) => '\\u' + unit.charCodeAt(0).toString(16).padStart(4, '0')).join(''));
function parsed(text) {
  let value;
  try {
    value = JSON.parse(text);
  } catch ({ message }) {
    throw refusal('this is not valid JSON (' + message + ')', 'correct it. A text needs double quotes');
  }
  const isInexact = (token) => token[0] !== '"' && (!Number.isFinite(Number(token)) || (/^-?\d{16,}$/.test(token) && String(Number(token)) !== token));
  const inexact = text.match(/"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.e+-]*/gi)?.find(isInexact);
  if (inexact !== undefined) throw refusal('the number ' + clipped(inexact, 40) + ' would lose digits', 'put it in quotes');
  return value;
}
const factsOf = ({ expiresInMs, version }) => 'version ' + version + (expiresInMs === undefined ? ', no deadline' : ', expires in ' + span(expiresInMs));
const present = (item) => [h('p.soft', 'The key now has this value (' + factsOf(item) + '):'), block(jsonOf(item.value))];
// Resolves to false if the change has taken effect. After a conflict, it resolves to the key as it is now, or to null.
async function conflictOf(path, fields) {
  try {
    await post(path, fields);
    return false;
  } catch (error) {
    if (error.code !== 'PAXAKOS_MAP_CONFLICT') throw error;
    return (await get('map/get', { map: fields.map, key: fields.key })).item;
  }
}
function editKey(map, item) {
  const { key } = item;
  const [subject, text] = ['the key ' + quoted(key), jsonOf(item.value)];
  const editor = (more) => set(h('textarea', new Text(text)), { 'aria-label': 'Value as JSON', rows: Math.min(14, text.split('\n').length + 2 + Math.floor(text.length / 200)), spellcheck: 'false', autocapitalize: 'off', ...more });
  if (item.isConverted) return ask({ title: sentence(subject), body: () => [h('p.soft', 'This value contains bytes or other types that JSON lacks, so an edit would change them.'), editor({ readonly: '' })] });
  const oninput = ({ target }) => showQuestion({ hasDraft: target.value !== text });
  const body = () => [h('p.soft', 'JSON in the map ' + quoted(map) + ', ' + factsOf(item) + '. ' + (item.expiresInMs === undefined ? '' : 'The deadline stays. ') + 'Ctrl+Enter saves.'), editor({ oninput })];
  let version = item.version;
  async function work(own) {
    const value = parsed(dialog.querySelector('textarea').value);
    const newer = await conflictOf('map/set', { map, key, value, if: version, keepTtl: true });
    if (newer === false) return sentence(subject) + ' is saved.';
    version = newer?.version ?? 'absent';
    Object.assign(own, { body: () => [body(), newer && present(newer)], verb: newer ? 'Overwrite version ' + version : 'Create it without a deadline', tone: 'bad' });
    throw refusal('nothing is saved, because the key has ' + (newer ? 'changed' : 'expired or been deleted') + ' meanwhile', 'your edit is still here');
  }
  ask({ title: 'Edit ' + subject, body, verb: 'Save', work });
}
function deleteKey(map, item) {
  const { key } = item;
  const subject = 'the key ' + quoted(key);
  const bodyOf = (shown) => () => [h('p', 'This removes the key from the map ' + quoted(map) + ' (' + factsOf(shown) + '), and cannot be undone.'), block(jsonOf(shown.value))];
  let version = item.version;
  async function work(own) {
    const newer = await conflictOf('map/delete', { map, key, if: version });
    if (!newer) return sentence(subject) + (newer === null ? ' was already gone.' : ' is deleted.');
    version = newer.version;
    Object.assign(own, { body: bodyOf(newer), verb: 'Delete version ' + version });
    throw refusal('nothing is deleted, because the key has changed meanwhile', 'check its new value above');
  }
  ask({ title: 'Delete ' + subject + '?', body: bodyOf(item), verb: 'Delete the key', tone: 'bad', work });
}
function keyRow(map, item, loadedAt) {
  const { expiresInMs, key, value, version } = item;
  const subject = 'the key ' + quoted(key);
  return keyed('key ' + key, rowOf(mapLabels, [
    set(h('span.key', key), { tabindex: -1 }),
    h('code.brief', clipped(JSON.stringify(value), 300)),
    version,
    expiresInMs === undefined ? soft('never') : ['in ' + span(expiresInMs + 999), h('div.soft.date', new Date(loadedAt + expiresInMs).toISOString().slice(0, 16).replace('T', ' ') + '\u00a0UTC')],
    h('div.buttons', button(item.isConverted ? 'View' : 'Edit', subject, () => editKey(map, item)), button('Delete', subject, () => deleteKey(map, item), 'bad')),
  ]));
}
function searchKeys(prefix) {
  view.prefix = prefix;
  turnTo([]);
}
function showKeys({ isStale, items = [], loadedAt, name, prefix }) {
  const keyCount = overview?.maps?.maps.find((each) => each.name === name)?.keyCount;
  return {
    head: [
      h('div.title', h('h2', soft('Map '), name), keyCount !== undefined && chip(counted(keyCount, 'key')), isStale && chip('may be stale', 'warn')),
      h('div.bar', set(searchForm('Keys that begin with', searchKeys), { oninput: ({ target }) => searchKeys(target.value) })),
    ],
    labels: mapLabels,
    rows: items.map((item) => keyRow(name, item, loadedAt)),
    empty: prefix === '' ? 'This map has no key.' : 'No key begins with ' + quoted(prefix) + '.',
  };
}
`;
