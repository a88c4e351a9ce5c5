/**
 * The part of the page's script that replaces the cards with one list, in pages. The address names the kind or the map, but never a key,
 * because the history of a browser needs no token.
 */
export const viewScript: string = `
const pageLength = 25;
let view;
let viewTimer;
let viewTurn = 0;
let overviewPlace;
async function refreshView() {
  clearTimeout(viewTimer);
  const [own, ownTurn] = [view, ++viewTurn];
  if (own === undefined) return;
  const outcome = await own.load(own).then((found) => ({ ...found, loadedAt: Date.now(), failure: undefined }), (failure) => ({ failure }));
  if (ownTurn !== viewTurn) return;
  // The last rows of a list are gone.
  if (outcome.items?.length === 0 && own.cursors.length > 0) return turnTo(own.cursors.slice(0, -1));
  Object.assign(own, outcome, { isTurning: false });
  // A page can have 1 MiB, which must not be fetched each second.
  viewTimer = setTimeout(refreshView, (document.hidden ? 5000 : 1000) + JSON.stringify(own.items ?? '').length / 100);
  render();
}
function turnTo(cursors) {
  Object.assign(view, { cursors, isTurning: true });
  return refreshView();
}
function pager({ cursors, hasMore, isTurning, items }) {
  const turn = (to) => async () => {
    await turnTo(to);
    if (byId('view').getBoundingClientRect().top < 0) byId('view').scrollIntoView();
  };
  return (cursors.length > 0 || hasMore) && keyed('pager', h('div.bar.pager',
    soft('Page ' + number(cursors.length + 1)),
    h('div.buttons',
      [['First', [], cursors.length === 0], ['Previous', cursors.slice(0, -1), cursors.length === 0], ['Next', [...cursors, items.at(-1)?.key], !hasMore]]
        .map(([label, to, isOff]) => button(label, 'page', () => !view.isTurning && turn(to)(), 'plain', isOff)),
    ),
  ));
}
function showView() {
  byId('cards').hidden = view !== undefined;
  if (view === undefined) return fill('view', '');
  const { empty, head, labels, rows } = view.show(view);
  fill('view', view.type,
    keyed('back', h('p.back', link({}, '← Overview'))),
    head.map((part, at) => keyed(view.type + at + view.name, part)),
    view.failure && keyed('failure', h('p.alert.bad', textOf(view.failure), view.items && ' The list may be old.')),
    rows.length > 0 ? table(labels, rows) : !view.failure && h('p.empty', view.items ? empty : 'Loading…'),
    view.items && pager(view),
  );
}
function searchForm(label, onSearch, ...more) {
  const input = set(h('input'), { type: 'search', placeholder: label, 'aria-label': label, autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false' });
  const onsubmit = (event) => {
    event.preventDefault();
    onSearch(event.target.elements[0].value);
  };
  return set(h('form', input, more), { role: 'search', onsubmit });
}
// Follows the address. Back in the overview, the scroll position and the focus are as they were left.
function navigate() {
  const [fields, former] = [new URLSearchParams(canAct() ? location.hash.slice(1) : ''), view];
  view = fields.has('kind') ? jobsView(fields.get('kind'), fields.get('state')) : fields.has('map') ? mapView(fields.get('map')) : undefined;
  if (former === undefined) overviewPlace = { element: document.activeElement, top: scrollY };
  const isSame = former?.type === view?.type && former?.name === view?.name;
  if (isSame && view !== undefined) view.status = former.status;
  render();
  refreshView();
  if (isSame) return;
  scrollTo(0, view === undefined ? overviewPlace.top : 0);
  const opener = view === undefined && overviewPlace.element?.isConnected && overviewPlace.element;
  focusOn(opener || document.querySelector(view === undefined ? '#verdict h2' : '#view h2'));
}
addEventListener('hashchange', navigate);
`;
