// The workloads of the table of costs. Each one is what a service might do, and each distance is a round trip.
import { defineMember, type FieldsSchema } from '../../src/index.ts';
import { journal, member, note, parts, upTo } from '../journal.ts';
import type { Call, Workload } from './measure.ts';
import type { MeteredCluster } from './metered-cluster.ts';
import { join, uploads } from './narrow-links.ts';

/** Returns `count` calls, one every `gapMs`. They are small ones, unless `callOf` says otherwise. */
const every = (gapMs: number, count: number, callOf: (n: number) => Partial<Call> | false = () => false): Call[] =>
  upTo(count).map((n) => ({ kind: 'small', atMs: n * gapMs, ...callOf(n) }));

const atOnce = (count: number, callOf?: (n: number) => Partial<Call> | false): Call[] => every(0, count, callOf);

const document = { kind: 'document', bytes: 130_000 } as const;
const mixedSizes = every(50, 100, (n) => (n % 2 === 0 ? document : { timeoutMs: 1_000 }));
const documents = atOnce(250, () => document);

const nearClient = { caller: 'client' } as const;
const farClient = { caller: 'client', roundTripMs: 150 } as const;
const farPlaces = {
  'a client 150 ms from the members': farClient,
  'a follower 150 ms from the other members': { caller: 'follower', roundTripMs: 150 },
  'a leader 150 ms from its followers': { caller: 'leader', roundTripMs: 150 },
} as const;

/** Returns a schema that decides by the kind of the call. */
const schema = (resultOf: (kind: string) => object | false): FieldsSchema<never> => ({
  '~standard': { version: 1, validate: (value) => (resultOf(Object(value).by) || { value }) as never },
});
const refusing = schema((kind) => kind === 'invalid' && { issues: [{ message: 'it is invalid' }] });
const hanging = schema((kind) => kind === 'unanswered' && new Promise(() => {}));
const checked = { member: defineMember({ ...parts, schemas: { note: refusing } }) };
const eachTenthInvalid = atOnce(5_000, (n) => n % 10 === 5 && { kind: 'invalid' });

const withoutMemos = defineMember({
  state: { create: () => journal({}, ['note']), thaw: (lines: never) => journal(lines, ['note']) },
});

const killFollower = (cluster: MeteredCluster): void => cluster.kill(cluster.followers[1]);

async function restartWithoutFollower(cluster: MeteredCluster): Promise<void> {
  const living = [cluster.followers[0], cluster.leader];
  killFollower(cluster);
  for (const id of living) await cluster.restart(id, member);
  await cluster.clock.run(cluster.node(living[0] as string).append(note('election', 0)));
}

export const workloads: readonly Workload[] = [
  ...Object.entries({ 'a client 1 ms from the members': nearClient, ...farPlaces }).map(([name, place]) => ({
    title: `10 documents of 130 kB and 10 small entries a second, the small ones with a timeout of 1 s: ${name}`,
    ...place,
    calls: mixedSizes,
  })),
  ...Object.entries(farPlaces).map(([name, place]) => ({
    title: `250 documents of 130 kB at once: ${name}`,
    ...place,
    calls: documents,
  })),
  ...Object.entries({ ordered: {}, unordered: { ordered: false } }).map(([name, options]) => ({
    title: `2 documents of 300 kB and 18 small entries a second, ${name}: a client 150 ms from the members`,
    ...farClient,
    options,
    calls: every(50, 60, (n) => n % 10 === 0 && { kind: 'document', bytes: 300_000 }),
  })),
  {
    title: '5,000 entries at once, each tenth invalid: a client without the schema',
    ...nearClient,
    node: checked,
    calls: eachTenthInvalid,
  },
  {
    title: '5,000 entries at once, each tenth invalid: a follower',
    caller: 'follower',
    node: checked,
    calls: eachTenthInvalid,
  },
  {
    title: '100 entries a second, each tenth aborted after 50 ms: a client 150 ms from the members',
    ...farClient,
    calls: every(10, 300, (n) => n % 10 === 5 && { kind: 'aborted', timeoutMs: 50 }),
  },
  {
    title: '10 entries a second, and the asynchronous schema never answers for one that is aborted: the leader',
    caller: 'leader',
    node: { state: parts.state, schemas: { note: hanging } },
    calls: every(100, 30, (n) => n === 10 && { kind: 'unanswered', timeoutMs: 500 }),
  },
  {
    title: '20 entries a second for 30 s, one of them of a type that the members lack: a client as a canary',
    ...nearClient,
    node: { member: withoutMemos },
    calls: every(50, 600, (n) => n % 20 === 10 && { kind: 'new type', type: 'memo' }),
  },
  {
    title: '50 entries a second, and the leader dies after 1 s: a client',
    ...nearClient,
    onBegin: (cluster) => void cluster.clock.view().after(1_000, () => cluster.kill(cluster.leader)),
    calls: every(20, 250),
  },
  {
    title: '300 entries at once, with a minimal storage and a dead follower: the leader',
    caller: 'leader',
    storage: 'only the required methods',
    prepare: killFollower,
    calls: atOnce(300),
  },
  {
    title: '300 entries at once, with a minimal storage and a dead follower, after the others restart: the leader',
    caller: 'leader',
    storage: 'only the required methods',
    prepare: restartWithoutFollower,
    calls: atOnce(300),
  },
  uploads('client', 250_000),
  uploads('client', 100_000, false),
  uploads('follower', 250_000),
  uploads('leader', 250_000),
  join('snapshot'),
  join('log'),
];
