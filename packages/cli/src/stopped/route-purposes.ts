/** What a request does with the directory of a stopped service. A `'trial'` only reads, but tells what a change would meet. */
export type Purpose = 'read' | 'trial' | 'change';

/** The routes that need a running service, because they answer a probe, report later changes, keep a lock, or involve other members. */
const ofRunningService =
  /^\/(livez|readyz|metrics|api\/(status|cluster|can-stop|map\/watch|locks\/(hold|renew|release)|members\/.*|leader\/.*|force-active))$/;

/** `check-import` uses `POST` only because the lines that it checks do not fit into a URL. */
const ofTrials: readonly string[] = ['/api/maps/limits', '/api/map/check-import'];

/** Returns what a request does with the directory of a stopped service. Returns `undefined` if the request needs a running service. */
export function purposeOf(method: string, path: string): Purpose | undefined {
  if (ofRunningService.test(path)) return undefined;
  if (ofTrials.includes(path)) return 'trial';
  return method === 'GET' ? 'read' : 'change';
}
