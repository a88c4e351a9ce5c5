import { randomBytes } from 'node:crypto';
import { callAll } from '../maps-load.ts';
import { anyAccount, hotAccount } from '../overlap/accounts.ts';
import { lockNameOf, payloadText } from '../participant.ts';
import { type Load, type Operation, runLoad } from '../run-load.ts';
import type { Store, Value } from './store.ts';

/** The input of a workload. */
export interface Shape {
  /** @defaultValue 1 */
  readonly inFlight?: number;
  /** @defaultValue a text of 16 bytes */
  readonly value?: readonly [type: 'bytes' | 'json', bytes: number];
  /** The number of keys or jobs. */
  readonly count?: number;
  readonly groups?: number;
  /** @defaultValue as many as possible */
  readonly perSecond?: number;
}

/** Works for about `ms` milliseconds, and resolves to the milliseconds of one operation. Its keys begin with `prefix`. */
type Workload = (store: Store, shape: Shape, ms: number) => Promise<number>;

export const prefix = 'key/';
export const keysOf = (count: number): string[] => Array.from({ length: count }, (_, at) => prefix + at);

export function sampleValue({ value }: Shape): Value {
  if (value === undefined) return payloadText;
  const [type, bytes] = value;
  if (type === 'bytes') return new Uint8Array(randomBytes(bytes));
  // `{"id":""}` has 9 bytes.
  if (bytes < 66) return { id: 'x'.repeat(bytes - 9) };
  // Each item has about 66 bytes.
  const itemOf = (_: unknown, id: number): object => ({
    id,
    name: randomBytes(10).toString('hex'),
    price: id / 4,
    isNew: true,
  });
  return { items: Array.from({ length: Math.ceil(bytes / 66) }, itemOf) };
}

/** Resolves to the median time of a lone call, or to the time of a load divided by its calls. */
export async function timeOf(operation: Operation, shape: Shape, end: Omit<Load, 'inFlight'>): Promise<number> {
  const { inFlight = 1, perSecond = Infinity } = shape;
  const result = await runLoad(operation, { inFlight, perSecond, ...end });
  return inFlight === 1 ? result.medianMs : 1_000 / result.perSecond;
}

const repeating =
  (call: (store: Store, index: number) => Promise<unknown>): Workload =>
  (store, shape, ms) =>
    timeOf({ call: (index) => call(store, index) }, shape, { ms });

/** Sets `count` keys, and resolves to them. */
export async function fill(store: Store, shape: Shape): Promise<readonly string[]> {
  const [keys, value] = [keysOf(shape.count ?? 1), sampleValue(shape)];
  await callAll(keys.length, (at) => store.set(keys[at] as string, value));
  return keys;
}

/** Times how long it takes from a call of `cause` until the callback that `listen` has got is called. */
async function timeOfEffect(
  listen: (onEffect: () => Promise<void>) => Promise<() => Promise<unknown>>,
  cause: (index: number) => Promise<unknown>,
  ms: number,
): Promise<number> {
  let notify = (): void => {};
  const stop = await listen(async () => notify());
  const call = (index: number): Promise<unknown> => {
    const effect = new Promise<void>((resolve) => {
      notify = resolve;
    });
    return Promise.all([effect, cause(index)]);
  };
  const result = await timeOf({ call }, {}, { ms });
  await stop();
  return result;
}

let names = 0;
const newName = (): string => `bench-${process.pid}-${++names}`;

/** Plans `count` jobs, and runs them. Resolves to the time that each step needs for one job. */
async function timeJobs(store: Store, shape: Shape): Promise<{ planMs: number; runMs: number }> {
  const { count = 2, inFlight: concurrency = 1, groups } = shape;
  const [kind, data] = [newName(), shape.value === undefined ? {} : (sampleValue(shape) as object)];
  const call = (at: number): Promise<unknown> =>
    store.plan(kind, `job-${at}`, data, groups === undefined ? undefined : `group-${at % groups}`);
  const planMs = await timeOf({ call }, { inFlight: 64 }, { operations: count });
  const times: number[] = [];
  let finish = (): void => {};
  const finished = new Promise<void>((resolve) => {
    finish = resolve;
  });
  const stop = await store.handle(kind, { concurrency, hasGroups: groups !== undefined }, async () => {
    if (times.push(performance.now()) === count) finish();
  });
  await finished;
  await stop();
  return { planMs, runMs: ((times.at(-1) as number) - (times[0] as number)) / (count - 1) };
}

const hasLength =
  (length: number) =>
  (items: unknown): boolean =>
    (items as readonly unknown[]).length === length;

export type WorkloadName =
  | 'set'
  | 'get'
  | 'repeatedGet'
  | 'getMany'
  | 'entries'
  | 'deletePrefix'
  | 'watch'
  | 'increment'
  | 'lock'
  | 'elect'
  | 'transaction'
  | 'hotTransaction'
  | 'append'
  | 'query'
  | 'plan'
  | 'jobs'
  | 'jobDelay'
  | 'trigger';

export const workloads: Readonly<Record<WorkloadName, Workload>> = {
  set(store, shape, ms) {
    const keys = keysOf(shape.count ?? 64);
    const value = sampleValue(shape);
    return timeOf({ call: (index) => store.set(keys[index % keys.length] as string, value) }, shape, { ms });
  },
  // Each key is new and is read once, so the read cache never has it.
  async get(store, shape, ms) {
    const [keys, like] = [await fill(store, shape), sampleValue(shape)];
    const call = (index: number): Promise<unknown> => store.get(keys[index] as string, like);
    return timeOf({ call, isRight: Boolean }, shape, { ms, operations: keys.length });
  },
  async repeatedGet(store, shape, ms) {
    const [key] = (await fill(store, shape)) as [string];
    return timeOf({ call: () => store.get(key, payloadText), isRight: Boolean }, shape, { ms });
  },
  async getMany(store, shape, ms) {
    const keys = await fill(store, shape);
    const call = (index: number): Promise<unknown> => store.getMany(keys.slice(100 * index, 100 * (index + 1)));
    return timeOf({ call }, shape, { ms, operations: Math.ceil(keys.length / 100) });
  },
  async entries(store, shape, ms) {
    const { length } = await fill(store, shape);
    return timeOf({ call: () => store.entries(prefix), isRight: hasLength(length) }, shape, { ms });
  },
  async deletePrefix(store, shape) {
    await fill(store, shape);
    return timeOf({ call: () => store.deletePrefix(prefix) }, shape, { operations: 1 });
  },
  watch(store, shape, ms) {
    const [key, value] = [prefix + newName(), sampleValue(shape)];
    return timeOfEffect(
      (onEffect) => store.watch(key, () => void onEffect()),
      () => store.setWatched(key, value),
      ms,
    );
  },
  increment: repeating((store, index) => store.increment(`${prefix}count-${index % 64}`)),
  lock: repeating((store, index) => store.lock(lockNameOf(index))),
  elect: repeating((store, index) => store.elect(lockNameOf(index))),
  transaction: repeating((store) => store.transact(anyAccount(), anyAccount())),
  hotTransaction: repeating((store) => store.transact(hotAccount, anyAccount())),
  append: repeating((store) => store.append(anyAccount(), anyAccount())),
  query: repeating((store) => store.query(anyAccount())),
  plan: async (store, shape) => (await timeJobs(store, shape)).planMs,
  jobs: async (store, shape) => (await timeJobs(store, shape)).runMs,
  jobDelay(store, _shape, ms) {
    const kind = newName();
    return timeOfEffect(
      (onEffect) => store.handle(kind, { concurrency: 1 }, onEffect),
      (index) => store.plan(kind, `job-${index}`, {}),
      ms,
    );
  },
  trigger(store, _shape, ms) {
    const name = newName();
    return timeOfEffect(
      (onEffect) => store.schedule(name, onEffect),
      () => store.trigger(name),
      ms,
    );
  },
};
