/** What a request does with the directory of a stopped service. */
export type Purpose = 'read' | 'change';

/** Only a running service can answer a probe, report later changes, keep a lock, or agree with other members. */
const ofRunningService =
  /^\/(livez|readyz|metrics|api\/(status|cluster|can-stop|map\/watch|locks\/(hold|renew|release)|members\/.*|leader\/.*|force-active))$/;

/** Returns `undefined` if the request needs a running service. */
export function purposeOf(method: string, path: string): Purpose | undefined {
  if (ofRunningService.test(path)) return undefined;
  // The check of an import uses `POST` only because its lines fit into no URL.
  return method === 'GET' || path === '/api/map/check-import' ? 'read' : 'change';
}
