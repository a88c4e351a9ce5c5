import { Scope } from '../scope.ts';
import type { Row } from './row.ts';
import { ownStage, peerStage } from './stage.ts';
import type { Shape, WorkloadName } from './workloads.ts';

type Details = Shape & Partial<Pick<Row, 'peer' | 'target' | 'warmUpMs'>>;

function row(name: string, title: string, workload: WorkloadName, details: Details = {}): Row {
  const { peer = 'Redis', target, warmUpMs, ...shape } = details;
  return {
    name,
    title,
    peer,
    vias: ['startReplica', 'startNode', 'connect'],
    ...(target !== undefined && { target }),
    ...(warmUpMs !== undefined && { warmUpMs }),
    async prepare({ stage, via, sized, scope, isPeer }) {
      const hasLockFiles = isPeer && peer === 'proper-lockfile';
      const caller = await (hasLockFiles ? peerStage(scope, true) : stage).caller(via);
      if (!hasLockFiles) scope.own({ [Symbol.asyncDispose]: () => caller.clear() });
      const input = shape.count === undefined ? shape : { ...shape, count: sized(shape.count) };
      return (ms) => caller.time(workload, input, ms);
    },
  };
}

/** Each turn starts new processes, which make ten calls a second. */
function coldRow(name: string, title: string, workload: WorkloadName, peer: string): Row {
  return {
    name,
    title: `${title}, ten a second in new processes`,
    peer,
    vias: ['startReplica'],
    coldTurns: 1,
    prepare:
      async ({ via, isPeer, scope: { build } }) =>
      async (ms) => {
        await using scope = new Scope(build);
        const caller = await (isPeer ? peerStage(scope) : ownStage(scope)).caller(via);
        return await caller.time(workload, { perSecond: 10, count: 20 }, 10 * ms);
      },
  };
}

const many = { inFlight: 64 };
const four = { inFlight: 4, count: 100, target: 3 };
const bytes = { value: ['bytes', 200_000] } as const;
const json = { value: ['json', 200_000] } as const;
const smallJson = { value: ['json', 2_000] } as const;
const [redlock, lua, bullmq] = [{ peer: 'Redlock' }, { peer: 'Lua script' }, { peer: 'BullMQ' }];

/** The calls of a program. A lone `set` and a lone lock warm the code of the later rows up, which takes thousands of log entries. */
export const callRows: readonly Row[] = [
  row('set-1', '`set`', 'set', { target: 1.8, warmUpMs: 20_000 }),
  row('set-64', '`set`, 64 in flight', 'set', many),
  row('set-2kb', '`set` of 2 kB of JSON, 32 in flight', 'set', { ...smallJson, inFlight: 32, target: 2 }),
  row('set-json', '`set` of 200 kB of JSON', 'set', { ...json, target: 2 }),
  row('set-bytes', '`set` of 200 kB of bytes', 'set', { ...bytes, target: 2 }),
  row('set-four-json', '`set` of 200 kB of JSON, four in flight, on 100 keys', 'set', { ...json, ...four }),
  row('set-four-bytes', '`set` of 200 kB of bytes, four in flight, on 100 keys', 'set', { ...bytes, ...four }),
  row('get-64', 'first `get`, 64 in flight', 'get', { ...many, count: 4_000 }),
  row('get-1', 'first `get`', 'get', { count: 1_000 }),
  row('get-repeated', 'repeated `get`', 'repeatedGet'),
  row('get-json', 'first `get` of 200 kB of JSON', 'get', { ...json, count: 12 }),
  row('get-bytes', 'first `get` of 200 kB of bytes', 'get', { ...bytes, count: 24, target: 2 }),
  row('get-many', '`getMany` of 100 keys', 'getMany', { count: 3_000, target: 2 }),
  row('entries', '`entries` of 5,000 keys', 'entries', { count: 5_000, target: 2 }),
  row('delete-prefix', '`delete` of a prefix with 10,000 keys', 'deletePrefix', { count: 10_000, target: 2 }),
  row('increment', '`increment`, 64 in flight', 'increment', { ...many, target: 2 }),
  row('watch-1', 'a change until its watch sees it', 'watch', { peer: 'Pub/Sub', target: 2 }),
  row('watch-json', 'a change of 200 kB of JSON until its watch sees it', 'watch', { ...json, peer: 'Pub/Sub' }),
  row('lock-1', 'a lock, taken and released', 'lock', { ...redlock, warmUpMs: 10_000 }),
  row('lock-64', 'a lock, taken and released, 64 in flight', 'lock', { ...many, ...redlock }),
  { ...row('lock-file', 'a lock, against a lock file', 'lock', { peer: 'proper-lockfile' }), vias: ['startReplica'] },
  row('election', 'an election, won and left', 'elect', redlock),
  row('transaction-64', 'a transfer as a transaction, 64 in flight', 'transaction', { ...many, ...lua }),
  row('transaction-hot', 'transactions that share a key, 64 in flight', 'hotTransaction', { ...many, ...lua }),
  row('transaction-1', 'a transfer as a transaction', 'transaction', lua),
  row('append-64', 'a transfer as an `append`, 64 in flight', 'append', { ...many, ...lua }),
  row('append-1', 'a transfer as an `append`', 'append', lua),
  row('query-64', '`query`, 64 in flight', 'query', many),
  row('query-1', '`query`', 'query'),
  coldRow('new-set', '`set`', 'set', 'Redis'),
  coldRow('new-get', 'first `get`', 'get', 'Redis'),
  coldRow('new-lock', 'a lock', 'lock', 'Redlock'),
];

const jobDataRow = (name: string, size: string, more: Details): Row =>
  row(`jobs-data-${name}`, `a job with ${size} of data, \`concurrency\` 16`, 'jobs', {
    ...bullmq,
    inFlight: 16,
    ...more,
  });

export const jobRows: readonly Row[] = [
  row('jobs-16', 'an empty job, `concurrency` 16', 'jobs', { ...bullmq, inFlight: 16, count: 2_000, target: 0.8 }),
  row('jobs-1', 'an empty job, `concurrency` 1', 'jobs', { ...bullmq, count: 300, target: 2 }),
  row('jobs-groups', 'an empty job in one of 100 groups, `concurrency` 16', 'jobs', {
    peer: 'GroupMQ',
    inFlight: 16,
    groups: 100,
    count: 1_000,
  }),
  jobDataRow('30b', '30 bytes', { value: ['json', 30], count: 2_000, target: 0.8 }),
  jobDataRow('2kb', '1.8 kB', { value: ['json', 1_800], count: 1_000, target: 1 }),
  jobDataRow('19kb', '19 kB', { value: ['json', 19_000], count: 300, target: 1.2 }),
  jobDataRow('200kb', '200 kB', { value: ['json', 200_000], count: 100 }),
  row('jobs-plan', '`plan`, 64 in flight', 'plan', { ...bullmq, ...many, count: 1_000 }),
  row('jobs-delay', '`plan` until the job runs', 'jobDelay', bullmq),
  row('schedule', '`trigger` until the schedule runs', 'trigger', { ...bullmq, target: 4 }),
];
