// Deploys three versions of an application amid the faults, with rollbacks. Each version has another rule, frozen form and schema.
import { coordinated, maps } from '@paxakos/coordination';
import { type MemberVersion, typeGate, versionedFactory, versionLayers } from '@paxakos/coordination/internal';
import { type AnyLogEntry, defineDecoration, jsonCodec, type PaxakosNode } from '@paxakos/core';
import type { CampaignOptions, DriveContext, NodeContext } from '@paxakos/simulator';
import { loadFeatures } from 'paxakos';
import { withDecorations } from './decorated-testbed.ts';

const newest = 3;
/** A version comes out at this interval, in simulated milliseconds. */
const releaseMs = 1_500;
const types = ['add', 'book'];

type Entry = AnyLogEntry & { readonly count: number; readonly checkedBy?: number };

/** What one run has seen, apart from all nodes and from the model of the log. */
class Run {
  /** The round and the outcome of each booking, as any handler has first computed them. */
  readonly outcomes = new Map<string, string>();
  readonly denied = new Set<string>();
  hasMaps: boolean | undefined;
  delegates: boolean | undefined;
  /** The version of the node that is starting, and the highest ones that a leader has proposed and that a handler has used. */
  starting = 1;
  proposed = 1;
  used = 1;
  bookings = 0;
  problem: string | undefined;
}

let run = new Run();

function versionOf(version: number): MemberVersion {
  const key = `sum ${version}`;
  const stateOf = (start: number) => {
    let sum = start;
    const apply = ({ checkedBy, count, id, type }: Entry, { round }: { round: number }): number => {
      sum = (sum * (version + 1) + count) % 1_000_003;
      run.used = Math.max(run.used, version);
      if (type !== 'book') return sum;
      const result = `${round} ${sum}`;
      if (checkedBy !== version)
        run.problem = `version ${version} applies ${id}, which version ${checkedBy} has checked`;
      if ((run.outcomes.get(id) ?? result) !== result)
        run.problem = `${id} was ${run.outcomes.get(id)}, and is ${result}`;
      if (run.denied.has(id)) run.problem = `${id} takes effect after its refusal`;
      run.outcomes.set(id, result);
      return sum;
    };
    return { entryTypes: types, apply, freeze: () => ({ [key]: sum }) };
  };
  return {
    version,
    types,
    state: { create: () => stateOf(version), thaw: (frozen: Record<string, number>) => stateOf(Number(frozen[key])) },
    migrate: (frozen: Record<string, number>) => ({ [key]: Number(frozen[`sum ${version - 1}`]) + 7 }),
    queries: {},
    checks: new Map([['book', (entry) => ({ ...entry, checkedBy: version })]]),
  };
}

const versions = [1, 2, newest].map(versionOf);

function factoryOf(version: number): never {
  const own = version === 1 ? versions[0]?.state : versionedFactory(versions.slice(0, version), jsonCodec);
  return (run.hasMaps ? coordinated(own as never) : own) as never;
}

/** An operator deploys the latest version, and sometimes goes back to one that the data still allows. */
function release({ random, worldMs }: NodeContext): { version: number; state: never; runsMs?: number } {
  const latest = Math.min(1 + Math.floor(worldMs() / releaseMs), newest);
  const isRollback = worldMs() < newest * releaseMs && random.chance(0.2);
  const version = Math.max(latest - Number(isRollback), run.proposed);
  run.starting = version;
  const runsMs = Math.max(version * releaseMs - worldMs(), 0) + random.between(100, 900);
  return { version, state: factoryOf(version), ...(version < newest && { runsMs }) };
}

const switchWatch = defineDecoration()({
  name: 'switchWatch',
  install({ aroundRoute, node }): object {
    aroundRoute((next) => ({
      begin(append, listener) {
        if (append.value?.type === 'paxakos/version') run.proposed = Math.max(run.proposed, Object(append.value).to);
        if (append.value?.type === 'paxakos/version' && append.rounds?.to !== node.round + 1)
          run.problem = `${node.id} proposes a switch for a state that it has not migrated`;
        return next.begin(append, listener);
      },
    }));
    return {};
  },
});

async function book(node: PaxakosNode, { random, reportViolation }: DriveContext): Promise<void> {
  const { denied, outcomes } = run;
  const entry = { id: `booking ${++run.bookings}`, type: 'book', count: random.below(100) };
  const commit = await node.append(entry).catch((error: unknown) => {
    if (Object(error).effect !== 'none') return;
    denied.add(entry.id);
    if (outcomes.has(entry.id)) reportViolation(`${entry.id} is refused after it has taken effect`);
  });
  const outcome: unknown = await commit?.applied().catch(() => undefined);
  if (outcome !== undefined && outcomes.get(entry.id) !== `${commit?.round} ${JSON.stringify(outcome)}`)
    reportViolation(`${entry.id} is acknowledged with ${JSON.stringify(outcome)}, but has ${outcomes.get(entry.id)}`);
}

function drive(node: PaxakosNode, context: DriveContext): void {
  const { clock, count, isHealed, random } = context;
  node.on('apply', ({ entry, outcome }) => {
    if (entry?.type === 'paxakos/version' && !isHealed()) count('versions: a switch amid faults');
    if (entry?.type === 'book' && typeof outcome === 'object') count('versions: a skipped entry');
  });
  node.on('install', () => run.used > 1 && count('versions: a snapshot is installed after a switch'));
  if (node.round === 0 && run.used > 1) count('versions: an empty node starts after a switch');
  const next = (): void => {
    if (isHealed() && run.used === newest) return;
    void book(node, context);
    clock.after(isHealed() ? 2_000 : random.between(20, 400), next);
  };
  next();
}

const delegating = await loadFeatures({ clients: false });
const bidding = await loadFeatures({ clients: false, delegation: false });

/** The export that `paxakos simulate --state` reads. Only one run may be in progress at a time. */
export const simulation: CampaignOptions = {
  state(founders, window) {
    run = new Run();
    run.hasMaps = (founders.length + Math.ceil(Math.log2(window))) % 2 === 0;
    return factoryOf(newest);
  },
  release,
  workload: (id, random) => ({ id, type: 'add', count: random.below(100) }) as never,
  appendsPerSecond: 5,
  // A skipped entry has a second copy in the log. The handlers check instead that a booking takes effect once.
  unchecked: ['integrity'],
  operatorInstallsSnapshots: false,
  invariant() {
    if (run.problem !== undefined) throw new Error(run.problem);
  },
  decorate(builder, { random }) {
    // Without delegation, the leader changes all the time, also during a switch.
    run.delegates ??= random.chance(0.7);
    const { above, below, lowest } = versionLayers(versions.slice(0, run.starting));
    const gate = typeGate(types);
    const lower = [switchWatch, ...lowest, ...(run.delegates ? delegating : bidding), gate.below, ...below];
    return withDecorations(builder, [...lower, ...(run.hasMaps ? [maps({})] : []), gate.above, ...above]);
  },
  drive: (node, context) => drive(node as unknown as PaxakosNode, context),
  unmetCondition: () => (run.used < newest ? `version ${run.used} is still in force` : undefined),
  requires: [
    'versions: a switch amid faults',
    'versions: a snapshot is installed after a switch',
    'versions: an empty node starts after a switch',
  ],
};
