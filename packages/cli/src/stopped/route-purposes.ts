/** What a request does with the directory of a stopped service. */
export type Purpose = 'read' | 'change';

/** The routes that need a running service, because they answer a probe, report later changes, keep a lock, or involve other members. */
const ofRunningService =
  /^\/(livez|readyz|metrics|api\/(status|cluster|can-stop|map\/watch|locks\/(hold|renew|release)|members\/.*|leader\/.*|force-active))$/;

/** Returns whether a request reads or changes the directory of a stopped service. Returns `undefined` if the request needs a running service. */
export function purposeOf(method: string, path: string): Purpose | undefined {
  if (ofRunningService.test(path)) return undefined;
  // `check-import` counts as a read. It uses `POST` only because the lines that it checks do not fit into a URL.
  return method === 'GET' || path === '/api/map/check-import' ? 'read' : 'change';
}
