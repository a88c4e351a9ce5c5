import type { OperationName } from '../participant.ts';
import type { Crowd } from './coordinator.ts';
import type { Place } from './system.ts';
import type { SystemName } from './systems.ts';

/** One thing to measure: a load at one place of a system. The systems of one group run at the same time, and their cases take turns. */
export interface Case {
  readonly name: string;
  readonly group: string;
  readonly system: SystemName;
  readonly operation: OperationName;
  readonly inFlight: number;
  readonly place: Place;
  /** Each size of crowd gets a system of its own. */
  readonly crowd?: Crowd;
  /** If true, the load makes only `inFlight` calls, and each repetition gets a new system. */
  readonly isBurst?: boolean;
  /** If true, each repetition gets a new system that is not warmed, and makes few calls. */
  readonly isCold?: boolean;
}

/** The name that selects the measurement of idle members. It is no case, because it has no load. */
export const idle = 'idle';

const caseIn =
  (group: string, operation: OperationName) =>
  (name: string, system: SystemName, inFlight: number, place: Place): Case => ({
    name,
    group,
    system,
    operation,
    inFlight,
    place,
  });
const append = caseIn('appends', 'append');
const lock = caseIn('locks and maps', 'lock');
const set = caseIn('locks and maps', 'set');
const get = caseIn('locks and maps', 'get');

export const buses: readonly ('nats' | 'redis' | 'zmq')[] = ['nats', 'redis', 'zmq'];
const overBuses = (inFlight: number): Case[] =>
  buses.map((bus) => append(`over-${bus}-${inFlight}`, `over-${bus}`, inFlight, 'leader'));
const appendsOf = (inFlight: number): Case[] => [
  append(`jetstream-${inFlight}`, 'jetstream', inFlight, 'client'),
  append(`redis-${inFlight}`, 'redis', inFlight, 'client'),
  append(`floor-${inFlight}`, 'floor', inFlight, 'leader'),
  append(`append-${inFlight}`, 'bare', inFlight, 'leader'),
];

/** A crowd and a place. For each operation, it has the names of two cases: beside few, and beside many. */
export interface Growth {
  readonly name: string;
  readonly kind: Crowd['kind'];
  readonly place: Place;
  readonly pairs: readonly { readonly operation: OperationName; readonly few: string; readonly many: string }[];
}

export const growths: readonly Growth[] = (['watches', 'locks', 'waiters', 'keys'] as const).flatMap((kind) =>
  (['member', 'client'] as const).map((place) => {
    const name = `beside-${kind}-${place}`;
    const pairs = (['set', 'get', 'lock', 'watch'] as const).map((operation) => ({
      operation,
      few: `${name}-${operation}-100`,
      many: `${name}-${operation}-10000`,
    }));
    return { name, kind, place, pairs };
  }),
);

/** All cases. Each stands near its reference, so that they are measured at nearly the same time. */
export const cases: readonly Case[] = [
  ...appendsOf(1),
  ...appendsOf(64),
  ...overBuses(64),
  append('json-leader', 'json', 1_024, 'leader'),
  append('json-follower', 'json', 1_024, 'follower'),
  ...appendsOf(1_024),
  ...overBuses(1_024),
  lock('locks', 'coordination', 64, 'leader'),
  lock('etcd-locks', 'etcd', 64, 'client'),
  lock('client-locks', 'coordination', 64, 'client'),
  lock('redlock-locks', 'redlock', 64, 'client'),
  lock('client-lock', 'coordination', 1, 'client'),
  lock('etcd-lock', 'etcd', 1, 'client'),
  lock('redlock-lock', 'redlock', 1, 'client'),
  set('set', 'coordination', 64, 'leader'),
  set('etcd-set', 'etcd', 64, 'client'),
  set('client-set', 'coordination', 64, 'client'),
  set('kv-set', 'kv', 64, 'client'),
  set('redis-set', 'redis', 64, 'client'),
  get('client-get', 'coordination', 64, 'client'),
  get('etcd-get', 'etcd', 64, 'client'),
  get('kv-get', 'kv', 64, 'client'),
  get('redis-get', 'redis', 64, 'client'),
  ...(['coordination', 'etcd', 'redlock'] as const).map((system) => ({
    ...caseIn('cold', 'lock')(system === 'coordination' ? 'cold-lock' : `${system}-cold-lock`, system, 1, 'client'),
    isCold: true,
  })),
  ...[10, 10_000].map((size) => ({
    ...caseIn('transaction', 'transaction')(`transaction-${size}`, 'coordination', 1, 'member'),
    crowd: { kind: 'maps', size } as const,
  })),
  ...(['leader', 'follower'] as const).map((place) => ({
    ...caseIn(`burst-${place}`, 'append')(`burst-${place}`, 'json', 50_000, place),
    isBurst: true,
  })),
  ...growths.flatMap(({ name, kind, place, pairs }) =>
    pairs.flatMap(({ operation, few, many }) => [
      { ...caseIn(name, operation)(few, 'coordination', 1, place), crowd: { kind, size: 100 } },
      { ...caseIn(name, operation)(many, 'coordination', 1, place), crowd: { kind, size: 10_000 } },
    ]),
  ),
];
