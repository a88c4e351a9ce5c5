import { type Caller, turn } from './shelf.ts';

/** The number of calls that have succeeded, as `ok`, and of those that have failed with each code. */
export type Tally = Record<string, number>;

export interface Load {
  /** Its watches and waiting locks stay open until `signal` is aborted. */
  run(it: Caller, signal: AbortSignal): Promise<Tally>;
  /** So many calls must succeed. The others must fail with one of `refusals`. */
  readonly okMin: number;
  readonly refusals?: readonly string[];
}

const [large, largest] = [200_000, 1_048_000];
const overloaded = ['PAXAKOS_OVERLOADED'];

export const times = <Item>(count: number, make: (at: number) => Item): Item[] =>
  Array.from({ length: count }, (_, at) => make(at));

/** Makes all calls at once, and keeps none of their results. */
export async function tally(count: number, call: (at: number) => Promise<unknown>): Promise<Tally> {
  const counts: Tally = {};
  const note = (code: string): void => {
    counts[code] = (counts[code] ?? 0) + 1;
  };
  const failed = (error: Error & { code?: string }): void => note(error.code ?? String(error));
  await Promise.all(times(count, (at) => call(at).then(() => note('ok'), failed)));
  return counts;
}

const calls = (count: number, call: (it: Caller, at: number) => Promise<unknown>, storedBytes = 0): Load => ({
  okMin: count,
  async run(it) {
    await it.maps.goods.set('stored', 'x'.repeat(storedBytes));
    return tally(count, (at) => call(it, at));
  },
});

type Open = (it: Caller, options: { signal: AbortSignal }, at: number) => AsyncIterator<unknown>;

/** Each watch must yield its first value, and one after a change. */
const watches = (count: number, open: Open, change: (it: Caller) => Promise<unknown>): Load => ({
  okMin: count,
  async run(it, signal) {
    await it.maps.goods.set('watched', '');
    const all = times(count, (at) => open(it, { signal }, at));
    const firsts = all.map((watch) => watch.next().then(() => watch));
    const seconds = tally(count, async (at) => {
      const watch = await (firsts[at] as Promise<AsyncIterator<unknown>>);
      if ((await watch.next()).done) throw new Error('the watch has ended');
      watch.next().catch(() => {});
    });
    await Promise.allSettled(firsts);
    await change(it);
    return seconds;
  },
});

const past = (okMin: number, refusals: readonly string[], load: Load): Load => ({ ...load, okMin, refusals });
const turned = (it: Caller) => it.append(turn());
const setTo = (bytes: number) => (it: Caller) => it.maps.goods.set('watched', 'x'.repeat(bytes));
const outcomeOf = async (it: Caller, bytes: number) => (await it.append(turn(bytes))).applied();
const elected = (it: Caller) =>
  new Promise(
    (resolve) =>
      void it.elections.run('chair', ({ signal }) => {
        resolve(undefined);
        return new Promise((end) => signal.addEventListener('abort', end));
      }),
  );

/** What a heavy caller does, up to each limit of size and number, and past it. */
export const loads = {
  '300 queries of 200 kB': calls(300, (it, key) => it.query('page', { key, bytes: large })),
  '100 queries of 1 MiB': calls(100, (it, key) => it.query('page', { key, bytes: largest })),
  '1,000 queries with arguments of 64 kB': calls(1_000, (it, at) => it.query('page', { key: `${at}`.padEnd(64_000) })),
  '40 queries of 24 MB': past(
    0,
    ['PAXAKOS_QUERY'],
    calls(40, (it, key) => it.query('page', { key, bytes: 24e6 })),
  ),
  '40,000 queries': past(
    16_384,
    overloaded,
    calls(40_000, (it, key) => it.query('page', { key })),
  ),
  '300 gets of 200 kB': calls(300, (it) => it.maps.goods.get('stored'), large),
  '300 listings of 200 kB': calls(300, (it) => it.maps.goods.entries({ prefix: 'stored' }), large),
  '1,000 listings of 60 kB': calls(1_000, (it) => it.maps.goods.entries({ prefix: 'stored' }), 60_000),
  '20,000 listings': past(
    16_384,
    overloaded,
    calls(20_000, (it) => it.maps.goods.entries({ prefix: 'stored' })),
  ),
  '100 transactions that read and write 200 kB': calls(
    100,
    (it, at) => it.maps.transaction(({ goods }) => goods.set(`copy/${at % 10}`, goods.get('stored'))),
    large,
  ),
  '10,000 transactions on one key': calls(10_000, (it) =>
    it.maps.transaction(({ goods }) => goods.set('sum', Number(goods.get('sum') ?? 0) + 1)),
  ),
  '50 sets of 1 MiB': calls(50, (it, at) => it.maps.goods.set('set', `${at}`.padEnd(largest))),
  '50 sets of 2 MiB': past(
    0,
    ['PAXAKOS_INVALID'],
    calls(50, (it) => it.maps.goods.set('set', 'x'.repeat(2 * largest))),
  ),
  '70,000 sets': past(
    65_536,
    overloaded,
    calls(70_000, (it, at) => it.maps.goods.set('set', at)),
  ),
  '300 entries of 200 kB': calls(300, (it) => it.append(turn(0, large))),
  '100 entries of 1 MB': past(
    60,
    overloaded,
    calls(100, (it) => it.append(turn(0, 1e6))),
  ),
  '1,000 entries of 60 kB': calls(1_000, (it) => it.append(turn(0, 60_000))),
  '70,000 entries': past(20_000, overloaded, calls(70_000, turned)),
  '300 outcomes of 200 kB': calls(300, (it) => outcomeOf(it, large)),
  '100 outcomes of 1 MiB': calls(100, (it) => outcomeOf(it, largest)),
  '300 watches of queries of 200 kB': watches(
    300,
    (it, how, key) => it.watch('page', { key, bytes: large }, how),
    turned,
  ),
  '1,000 watches with arguments of 64 kB': past(
    700,
    overloaded,
    watches(1_000, (it, how, at) => it.watch('page', { key: `${at}`.padEnd(64_000) }, how), turned),
  ),
  '16,500 different watches of queries': past(
    9_990,
    [...overloaded, 'PAXAKOS_QUERY'],
    watches(16_500, (it, how, key) => it.watch('page', { key }, how), turned),
  ),
  '16,500 identical watches of a query': watches(16_500, (it, how) => it.watch('page', { key: 'same' }, how), turned),
  '300 identical watches of a key of 200 kB': watches(
    300,
    (it, how) => it.maps.goods.watch('watched', how),
    setTo(large),
  ),
  '16,500 identical watches of a key': watches(16_500, (it, how) => it.maps.goods.watch('watched', how), setTo(1)),
  '16,500 identical watches of a prefix': watches(
    16_500,
    (it, how) => it.maps.goods.watch({ prefix: 'watch' }, how),
    setTo(1),
  ),
  '16,500 identical watches of a lock': watches(
    16_500,
    (it, how) => it.locks.watch('door', how),
    (it) => it.locks.take('door'),
  ),
  '16,500 identical watches of an election': watches(16_500, (it, how) => it.elections.watch('chair', how), elected),
  '16,500 identical watches of a group': watches(
    16_500,
    (it, how) => it.presence.watch('room', how),
    (it) => it.presence.join('room'),
  ),
  '20,000 jobs': calls(20_000, (it, at) => it.maps.transaction((_, { plan }) => plan('mail', `${at}`))),
  '70,000 locks': past(
    10_000,
    ['PAXAKOS_LEASE_TABLE_FULL', ...overloaded],
    calls(70_000, (it, at) => it.locks.take(`lock/${at}`)),
  ),
  '20,000 waiting locks': {
    okMin: 0,
    refusals: ['PAXAKOS_LEASE_TIMEOUT'],
    async run(it) {
      await it.locks.take('gate');
      return tally(20_000, () => it.locks.take('gate', { waitMs: 3_000 }));
    },
  },
} satisfies Record<string, Load>;

export type LoadName = keyof typeof loads;

/** Returns what is wrong with the result of a load. */
export function flawsOf(name: LoadName, { ok = 0, ...failed }: Tally): string[] {
  const { okMin, refusals = [] }: Load = loads[name];
  const unexpected = Object.keys(failed).filter((code) => !refusals.includes(code));
  return unexpected.length > 0 || ok >= okMin ? unexpected : [`only ${ok} calls have succeeded`];
}
