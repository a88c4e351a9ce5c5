import type { MemberDefinition } from '../../src/index.ts';
import { member, note, upTo } from '../journal.ts';
import { MeteredCluster, type Spent } from './metered-cluster.ts';

/** A call counts as hung if it is still open this long after the last call was made, in milliseconds. */
const hungMs = 120_000;

/** One append. */
export interface Call {
  /** The calls of one kind share a line of the table. */
  readonly kind: string;
  /** The time since the workload began. */
  readonly atMs: number;
  /** The length of the entry's text; 100 by default. */
  readonly bytes?: number;
  /** The type of the entry; `'note'` by default. */
  readonly type?: string;
  /** The call's signal is aborted after this time. */
  readonly timeoutMs?: number;
  /** Further options of `append`. They override those of the workload. */
  readonly options?: object;
  /** Another call that is measured instead of an append. */
  run?(cluster: MeteredCluster): Promise<unknown>;
}

/** A cluster, and the appends of one process. */
export interface Workload {
  readonly title: string;
  readonly caller: 'client' | 'follower' | 'leader';
  /** The round trip between the caller and each other member; 1 ms by default, as on all other links. */
  readonly roundTripMs?: number;
  /** The bandwidth between the caller and each other member; one gigabit per second by default. */
  readonly bytesPerSecond?: number;
  /** The ids of the founders; a, b and c by default. */
  readonly members?: readonly string[];
  readonly calls: readonly Call[];
  /** A call is put off while this many are open. */
  readonly openMax?: number;
  /** The options of each `append`. */
  readonly options?: object;
  /** The options of `startNode`; the definition of the journal by default. */
  readonly node?: object;
  /** The definition that a client has; that of the journal by default. */
  readonly clientMember?: MemberDefinition;
  readonly storage?: 'only the required methods';
  /** Changes the cluster before the caller is chosen. Its own costs do not count. */
  prepare?(cluster: MeteredCluster): Promise<void> | void;
  /** Runs together with the first call. */
  onBegin?(cluster: MeteredCluster): void;
}

/** The end of one call. A hung call has the failure `'hung'`, and an infinite latency. */
export interface CallResult {
  readonly kind: string;
  failure: string | undefined;
  latencyMs: number;
}

/** What a workload has cost, from its first call until its last one has ended. */
export interface Costs extends Spent {
  readonly results: readonly CallResult[];
  readonly tookMs: number;
}

interface Caller {
  append(entry: object, options?: object): Promise<unknown>;
}

/** Runs a workload on a new cluster. */
export async function measure(workload: Workload): Promise<Costs> {
  const cluster = new MeteredCluster(workload.storage === undefined, workload.members);
  const { clock } = cluster;
  await cluster.startAll(undefined, workload.node ?? { member });
  await clock.run(cluster.node('a').append(note('founding', 0)));
  await clock.pass(1_000);
  await workload.prepare?.(cluster);
  const caller = await warmCaller(cluster, workload);

  const before = cluster.spent;
  const beganAt = clock.now;
  workload.onBegin?.(cluster);
  const results = await play(cluster, caller, workload);
  const { bytes, rounds, syncs } = cluster.spent;
  const tookMs = clock.now - beganAt;
  return { results, tookMs, rounds: rounds - before.rounds, syncs: syncs - before.syncs, bytes: bytes - before.bytes };
}

/** Returns a caller that has been running for a while, so that it has its session and knows the leader. */
async function warmCaller(cluster: MeteredCluster, workload: Workload): Promise<Caller> {
  const { caller: place, clientMember = member, roundTripMs = 1 } = workload;
  const id = { client: 'client', follower: cluster.followers[0], leader: cluster.leader }[place];
  cluster.setDistance(id, roundTripMs, workload.bytesPerSecond);
  const caller = (place === 'client' ? await cluster.connect(clientMember, id) : cluster.node(id)) as Caller;
  for (const n of upTo(3)) {
    await cluster.clock.run(caller.append(note('warm-up', n)));
    await cluster.clock.pass(1_000);
  }
  return caller;
}

async function play(cluster: MeteredCluster, caller: Caller, workload: Workload): Promise<CallResult[]> {
  const { clock } = cluster;
  const { openMax = Number.POSITIVE_INFINITY } = workload;
  const results: CallResult[] = [];
  const timers = clock.view();
  const beganAt = clock.now;
  let open = 0;
  for (const call of workload.calls.toSorted((one, other) => one.atMs - other.atMs)) {
    const { atMs, bytes = 100, kind, timeoutMs, type } = call;
    // Calls of the same time are made in one turn, as those of `Promise.all` are.
    if (beganAt + atMs > clock.now) await clock.pass(beganAt + atMs - clock.now);
    if (open >= openMax) await clock.until(() => open < openMax, hungMs);
    const calledAt = clock.now;
    const result: CallResult = { kind, failure: 'hung', latencyMs: Number.POSITIVE_INFINITY };
    const aborting = timeoutMs === undefined ? undefined : new AbortController();
    if (timeoutMs !== undefined) timers.after(timeoutMs, () => aborting?.abort());
    const end = (failure: string | undefined): void => {
      Object.assign(result, { failure, latencyMs: clock.now - calledAt });
      open -= 1;
    };
    const options = { ...workload.options, ...call.options, ...(aborting && { signal: aborting.signal }) };
    open += 1;
    results.push(result);
    (call.run?.(cluster) ?? caller.append(note(kind, results.length, bytes, type), options)).then(
      () => end(undefined),
      (error: unknown) => end(String(Object(error).code ?? error)),
    );
  }
  let isOver = false;
  timers.after(hungMs, () => (isOver = true));
  await clock.until(() => open === 0 || isOver, 2 * hungMs);
  return results;
}
