/** For each route, the name of one field that its answer has in every release. */
const fieldsByPath: Readonly<Record<string, string>> = {
  '/api/can-stop': 'canStop',
  '/api/cluster': 'members',
  '/api/jobs': 'kinds',
  '/api/jobs/cancel': 'isChanged',
  '/api/jobs/cancel-all': 'after',
  '/api/jobs/get': 'job',
  '/api/jobs/list': 'jobs',
  '/api/jobs/pause': 'isPaused',
  '/api/jobs/resume': 'isPaused',
  '/api/jobs/retry': 'isChanged',
  '/api/jobs/retry-all': 'after',
  '/api/jobs/run-now': 'isChanged',
  '/api/jobs/run-now-all': 'after',
  '/api/leader/transfer': 'leader',
  '/api/locks': 'locks',
  '/api/locks/revoke': 'revoked',
  '/api/log': 'entries',
  '/api/map/check-import': 'keys',
  '/api/map/delete-prefix': 'count',
  '/api/map/export': 'lines',
  '/api/map/get': 'item',
  '/api/map/import': 'setCount',
  '/api/map/list': 'items',
  '/api/map/set': 'version',
  '/api/maps/limits': 'keysMax',
  '/api/maps/set-limits': 'keysMax',
  '/api/maps/sizes': 'maps',
  '/api/query': 'result',
  '/api/recipes': 'recipes',
  '/api/recipes/list': 'items',
  '/api/schedules': 'schedules',
  '/api/schedules/history': 'runs',
  '/api/schedules/remove': 'isRemoved',
  '/api/status': 'isVoting',
};

/** Returns false if the answer lacks the field of its route. Some other servers answer 200 to any request, which must not count as a success. */
export function fitsRoute(path: string, answer: object): boolean {
  const field = path.startsWith('/api/members') ? 'members' : fieldsByPath[path];
  return field === undefined || field in answer;
}
