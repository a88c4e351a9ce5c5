// Lists the keys of a map.
import type { MapListAnswer, ShownKey } from '../../answers.ts';
import { button, type Content, chip, h, keyed, rowOf, set, soft } from './elements.ts';
import type { Failure } from './failure.ts';
import { deleteKey, viewKey } from './key-actions.ts';
import { editKey } from './key-editor.ts';
import { pageLength, prefixForm } from './list-controls.ts';
import { page } from './page-state.ts';
import { get } from './requests.ts';
import { clipped, counted, dateText, quoted, span } from './texts.ts';
import { goToPage, type Listing, type View } from './view.ts';

const labels = ['Key', 'Value', 'Version', 'Expires', 'Actions'];

interface MapView extends View<ShownKey> {
  prefix: string;
  isStale?: boolean;
}

export function mapView(name: string): View {
  const view: MapView = {
    type: 'map',
    name,
    prefix: '',
    cursors: [],
    load: () => loadKeys(view),
    show: () => showKeys(view),
  };
  return view;
}

/** Loads a page of keys. Operators need them most in an outage, so without a majority this reads the node's own state, marked as stale. */
function loadKeys({ cursors, name: map, prefix }: MapView): Promise<MapListAnswer> {
  const stale = page.overview?.cluster.hasMajority === false;
  const range = { prefix, after: cursors.at(-1), limit: pageLength };
  return get<MapListAnswer>('map/list', { map, ...range, stale }).catch((failure: Failure) => {
    // The node knows an undeclared map only while that map has keys.
    if (failure.reason !== 'empty') throw failure;
    return { items: [], hasMore: false, isStale: stale };
  });
}

function expiryOf({ expiresInMs }: ShownKey, loadedAt: number): Content {
  if (expiresInMs === undefined) return soft('never');
  return [`in ${span(expiresInMs + 999)}`, h('div.soft.date', dateText(loadedAt + expiresInMs, 'min'))];
}

function keyRow({ loadedAt = 0, name: map }: MapView, item: ShownKey): HTMLElement {
  const { isConverted, key, value, version } = item;
  const subject = `the key ${quoted(key)}`;
  const buttons = [
    isConverted ? button('View', subject, () => viewKey(item)) : button('Edit', subject, () => editKey(map, item)),
    button('Delete', subject, () => deleteKey(map, item), 'bad'),
  ];
  const cells = [
    set(h('span.key', key), { tabindex: -1 }),
    h('code.brief', clipped(JSON.stringify(value), 300)),
    version,
    expiryOf(item, loadedAt),
    h('div.buttons', buttons),
  ];
  return keyed(`key ${key}`, rowOf(labels, cells));
}

function showKeys(view: MapView): Listing {
  const { isStale, items = [], name, prefix } = view;
  const keyCount = page.overview?.maps?.maps.find((each) => each.name === name)?.keyCount;
  function search(text: string): void {
    view.prefix = text;
    void goToPage(view, []);
  }
  const title = h(
    'div.title',
    h('h2', soft('Map '), name),
    keyCount !== undefined && chip(counted(keyCount, 'key')),
    isStale && chip('may be stale', 'warn'),
  );
  return {
    head: [title, h('div.bar', prefixForm('Keys that begin with', prefix, search))],
    labels,
    rows: items.map((item) => keyRow(view, item)),
    empty: prefix === '' ? 'This map has no key.' : `No key begins with ${quoted(prefix)}.`,
  };
}
