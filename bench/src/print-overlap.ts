import { ids } from './bench-cluster.ts';
import type { BenchOptions } from './bench-options.ts';
import { figure, median, table } from './compare/report.ts';
import type { OperationName, Participant } from './participant.ts';
import { startSyncedRedis, versionOf } from './peers/servers.ts';
import { type Remote, startRemote } from './remote.ts';
import { Scope } from './scope.ts';

type Callers = readonly Remote<Participant>[];

interface Row {
  readonly title: string;
  readonly operation: OperationName;
  /** The call with whose rate this one is compared. */
  readonly base?: OperationName;
  readonly isRedis?: boolean;
}

interface Sample {
  readonly perSecond: number;
  readonly cpuUs: number;
  readonly aloneMs: number;
}

const inFlight = 21;
const turnMs = 500;
const rows: readonly Row[] = [
  { title: 'set', operation: 'set' },
  { title: 'transaction, all share one key', operation: 'hotTransfer', base: 'set' },
  { title: 'transaction among 10,000 keys', operation: 'transfer', base: 'set' },
  { title: 'query', operation: 'query' },
  { title: 'append, with its outcome', operation: 'append', base: 'set' },
  { title: 'Lua script in one Redis with syncs', operation: 'hotTransfer', base: 'set', isRedis: true },
];

const sumOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);

/** Prints the rates of three processes whose calls overlap. `MEMBERS` and `CALLS` select tables and rows. */
export async function printOverlap({ scale }: BenchOptions): Promise<void> {
  const { MEMBERS = '1,3', CALLS } = process.env;
  const hasRedis = CALLS === undefined && versionOf('redis-server') !== undefined;
  const wanted = rows.filter((row) => (row.isRedis ? hasRedis : (CALLS?.split(',').includes(row.operation) ?? true)));
  if (MEMBERS.includes('1')) await printTable(wanted, true, scale);
  if (MEMBERS.includes('3')) await printTable(wanted, false, scale);
}

async function printTable(wanted: readonly Row[], isSole: boolean, scale: number): Promise<void> {
  await using scope = new Scope();
  const sole = { storage: scope.newDirectory() };
  const bus = { members: ids, transport: `tcp+unix://${scope.directory}` };
  const replicas = await Promise.all(
    ids.map((id) => startRemote(scope, 'bank', isSole ? sole : { id, storage: scope.newDirectory(), ...bus })),
  );
  const redis = wanted.some(({ isRedis }) => isRedis) ? await startRedisCallers(scope) : [];
  const samples = wanted.map((): Sample[] => []);
  // The rows take turns, so that noise affects them alike. The first third of the turns warms them up.
  const warmUps = Math.ceil(4 * scale);
  for (let turn = 0; turn < 3 * warmUps; turn += 1)
    for (const [at, { operation, isRedis }] of wanted.entries()) {
      const sample = await measure(isRedis ? redis : replicas, operation);
      if (turn >= warmUps) samples[at]?.push(sample);
    }
  await replicas[0]?.audit();
  const middle = (at: number, name: keyof Sample): number => median((samples[at] ?? []).map((each) => each[name]));
  const cells = wanted.map(({ title, base, isRedis }, at) => {
    const baseAt = wanted.findIndex(({ operation }) => operation === base);
    const rate = middle(at, 'perSecond');
    const share = baseAt < 0 ? '' : `${(rate / middle(baseAt, 'perSecond')).toFixed(2)} of ${base}`;
    return [title, figure(rate), share, isRedis ? '' : figure(middle(at, 'cpuUs')), figure(middle(at, 'aloneMs'))];
  });
  const head = [isSole ? 'one member' : 'three members', 'per second', 'share', 'CPU µs per call', 'alone, ms'];
  console.log(`\n${table(head, cells)}`);
}

async function startRedisCallers(scope: Scope): Promise<Callers> {
  const { url } = await startSyncedRedis(scope, scope.newDirectory());
  return Promise.all(ids.map(() => startRemote(scope, 'redis', [url])));
}

async function measure(callers: Callers, operation: OperationName): Promise<Sample> {
  const cpuUs = async (): Promise<number> => sumOf(await Promise.all(callers.map((caller) => caller.cpuUs())));
  const before = await cpuUs();
  const startedAt = performance.now();
  const results = await Promise.all(callers.map((caller) => caller.run(operation, { inFlight, ms: turnMs })));
  const seconds = (performance.now() - startedAt) / 1_000;
  const usedUs = (await cpuUs()) - before;
  const calls = sumOf(results.map(({ operations }) => operations));
  const alone = await (callers[0] as Callers[0]).run(operation, { inFlight: 1, ms: turnMs / 10 });
  return { perSecond: calls / seconds, cpuUs: usedUs / calls, aloneMs: alone.medianMs };
}
