import { type Caller, turn } from './shelf.ts';

export const floodCalls = 200_000;

/** The calls that `floods.test.ts` makes without an `await`. */
export const floods = {
  locks: (it, at) => it.locks.using(`lock/${at}`, () => {}),
  transactions: (it, at) => it.maps.transaction(({ goods }) => goods.set(`${at % 100}`, goods.get('other') ?? at)),
  appends: (it) => it.append(turn()),
  sets: (it, at) => it.maps.goods.set('key', at),
  gets: (it, at) => it.maps.goods.get(`${at}`),
  listings: (it, at) => it.maps.goods.entries({ prefix: `${at}` }),
  queries: (it, key) => it.query('page', { key }),
  'reads of holders': (it, at) => it.locks.holdersOf(`lock/${at}`),
  increments: (it, at) => it.maps.goods.increment(`${at % 100}`),
  elections: (it, at) => it.elections.run(`chair/${at}`, () => {}),
  joins: async (it, at) => (await it.presence.join(`group/${at}`)).leave(),
  'reads of jobs': (it, at) => it.schedules.job('mail', `${at}`),
  cancellations: (it, at) => it.schedules.cancel('mail', `${at}`),
  plans: (it, at) => it.schedules.plan('mail', `${at}`),
} satisfies Record<string, (it: Caller, at: number) => Promise<unknown>>;

export type FloodName = keyof typeof floods;
