// The URL names the job kind, the map or the schedule of the view. It never has a key, because anyone can read the browser's history without the token.
import { focusOn } from './focus.ts';
import { jobsView } from './jobs-view.ts';
import { mapView } from './map-view.ts';
import { canAct, page } from './page-state.ts';
import { runsView } from './runs-view.ts';
import { currentView, refreshView, setView, type View } from './view.ts';

/** The focus and the scroll position with which the operator has left the overview. */
let overviewPosition: { readonly element: Element | null; readonly top: number } = { element: null, top: 0 };

function viewOfAddress(former: View | undefined): View | undefined {
  const fields = new URLSearchParams(page.overview ? location.hash.slice(1) : '');
  const [kind, map, schedule] = [fields.get('kind'), fields.get('map'), fields.get('schedule')];
  if (schedule !== null) return runsView(schedule);
  if (!canAct()) return undefined;
  if (kind !== null) return jobsView(kind, fields.get('state'), former);
  return map === null ? undefined : mapView(map);
}

/** Shows the view that the URL names. */
export function navigate(): void {
  const former = currentView();
  const view = viewOfAddress(former);
  setView(view);
  if (former === undefined) overviewPosition = { element: document.activeElement, top: scrollY };
  page.render();
  void refreshView();
  if (former?.type === view?.type && former?.name === view?.name) return;
  const { element, top } = overviewPosition;
  scrollTo(0, view === undefined ? top : 0);
  if (view !== undefined) focusOn(document.querySelector('#view h2'));
  else focusOn(element?.isConnected ? element : document.querySelector('#verdict h2'));
}

addEventListener('hashchange', navigate);
