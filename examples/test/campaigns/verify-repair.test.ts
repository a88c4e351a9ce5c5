// Goal: if the state of a node becomes corrupted, `verify` finds and discards it, `catchUp` fetches a correct one, and the corruption
// does not spread to other nodes, not even under faults. Method: simulate clusters in which the test sometimes corrupts the state of node
// b. To do this, the test raises the counter `taint` in the state. Every snapshot contains this counter, so the test notices if the
// corruption spreads.
import { catchUp } from '@paxakos/catch-up';
import { applyWith, type LogEntry, type Member, type State } from '@paxakos/core';
import { campaign } from '@paxakos/simulator';
import { seedCount } from '@paxakos/testing';
import { DivergedError, verify } from '@paxakos/verify';
import test from 'ava';

type Op = LogEntry<'add', { value: number }, number>;
interface Frozen {
  readonly total: number;
  readonly taint: number;
}

class Sum implements State<Op, Frozen> {
  total: number;
  taint: number;

  constructor({ total, taint }: Frozen = { total: 0, taint: 0 }) {
    this.total = total;
    this.taint = taint;
  }

  readonly apply: State<Op>['apply'] = applyWith<Op>({
    add: ({ value }) => {
      this.total += value;
      return this.total;
    },
  });

  freeze(): Frozen {
    return { total: this.total, taint: this.taint };
  }
}

/** In these statuses, a node has no state that it could share. */
const lost: readonly string[] = ['disoriented', 'stranded'];

/** The test's record of a node. It contains facts that the node itself does not know, such as `taint`. */
interface Health {
  readonly status: () => string;
  readonly round: () => number;
  /** The members according to the node's log. */
  readonly members: () => readonly Member[];
  readonly isActive: () => boolean;
  readonly eject: () => Promise<void>;
  isAlive: boolean;
  /** The round whose entry the node needs, but no peer retains. 0 if there is no such round. */
  stranded: number;
  taint: number;
  /** The round after which the test corrupted the state of the node. 0 if the state is correct. */
  since: number;
}

async function corrupting(nodes: number, seeds: number, from: number) {
  const seen = { corrupted: 0, ejected: 0, repaired: 0, confirmed: 0, undecided: 0, lost: 0 };
  let cluster = new Map<string, Health>();
  /** Nodes to which the corruption has spread after the voters had lost every correct state. This is not an error. */
  let carriers = new Set<string>();
  let before = Number.POSITIVE_INFINITY;
  /** `true` once the victim has been corrupted for the last time. */
  let isOver = false;
  /** The current members according to the node with the longest log. */
  const members = (): readonly Member[] => {
    const alive = [...cluster.values()].filter(({ isAlive }) => isAlive);
    return alive.sort((one, other) => other.round() - one.round())[0]?.members() ?? [];
  };
  const isSound = (health: Health | undefined): boolean =>
    health?.isAlive === true && health.isActive() && health.taint === 0 && !lost.includes(health.status());
  const voters = (): readonly Member[] => members().filter(({ votes }) => votes !== false);
  const soundVoters = (): readonly Member[] => voters().filter(({ id }) => isSound(cluster.get(id)));
  /** Returns `true` if a majority of the voters has a correct state. `verify` must then find a corrupted state. */
  const isFindable = (): boolean => carriers.size === 0 && soundVoters().length > voters().length / 2;
  const { failures } = await campaign({
    seeds,
    from,
    nodes,
    operatorInstallsSnapshots: false,
    // These checks would report the deliberate corruption.
    unchecked: ['invariants', 'state equality'],
    state: () => ({ create: () => new Sum(), thaw: (frozen: Frozen) => new Sum(frozen) }),
    workload: (id, random) => ({ id, type: 'add', value: random.below(9) }) as const,
    decorate(builder, { random }) {
      const repairing = catchUp({ chunkBytes: 1_024, retryMsMax: 1_000, stalledMs: 3_000 });
      const verifying = verify({ everyRounds: 20, intervalMs: 700, answerMs: 300 });
      const oneWay = builder.with(repairing).with(verifying);
      return random.chance(0.5) ? oneWay : builder.with(verifying).with(repairing);
    },
    unmetCondition() {
      if (!isOver && cluster.get('b')?.isAlive === true) return 'after the faults, b must be corrupted once more';
      const wrong = members().filter(({ id }) => {
        const health = cluster.get(id);
        return health?.isAlive === true && health.taint > 0;
      });
      return isFindable() && wrong.length > 0 ? 'a node still has a corrupted state' : undefined;
    },
    drive(node, { clock, id, isHealed, random, reportViolation, signal, worldMs }) {
      if (worldMs() < before) {
        cluster = new Map();
        carriers = new Set();
        isOver = false;
      }
      before = worldMs();
      const eject = (): Promise<void> => node.eject('it needs a snapshot now').catch(() => {});
      // A stranded node cannot catch up, so its state is treated as lost.
      const status = (): string => (node.round < health.stranded ? 'stranded' : node.status);
      const health: Health = {
        status,
        round: () => node.round,
        members: () => node.members.all,
        isActive: () => node.participation.type === 'active',
        eject,
        isAlive: true,
        stranded: 0,
        taint: 0,
        since: 0,
      };
      node.on('stranded', ({ round }) => {
        health.stranded = round;
      });
      cluster.set(id, health);
      signal.addEventListener('abort', () => {
        health.isAlive = false;
      });
      const isVictim = id === 'b';
      const look = (): void => {
        node
          .read((state) => (health.taint = state.taint), { consistency: 'stale' })
          .catch(() => {
            health.taint = 0;
          });
        if (health.taint === 0) carriers.delete(id);
        if (health.taint === 0 || isVictim || carriers.has(id)) return;
        // If no voter has a correct state any more, the corrupted state is the best one left, so it may spread.
        const sound = soundVoters();
        if (sound.length > 0)
          reportViolation(`the corruption has reached this node, but not ${sound.map((other) => other.id).join()}`);
        else seen.lost += 1;
        carriers.add(id);
      };
      look();
      // The simulated operator must not give a corrupted snapshot to other nodes.
      const takeSnapshot = node.takeSnapshot.bind(node);
      node.takeSnapshot = async (options) => {
        if (health.taint > 0) throw new Error('this node has a corrupted state, which must not reach other nodes');
        return takeSnapshot(options);
      };
      node.on('apply', look);
      node.on('install', () => {
        if (isVictim) seen.repaired += 1;
        health.since = 0;
        look();
      });
      node.on('hookError', ({ hook, error }) => reportViolation(`${hook}: ${String(error)}`));
      node.on('eject', ({ reason }) => {
        if (!(reason instanceof DivergedError)) return;
        seen.ejected += 1;
        // Once the corruption has been allowed to spread, a majority may have it. A correct state may then be discarded.
        if (health.taint === 0 && carriers.size === 0)
          reportViolation(`the node has discarded a correct state: ${reason.message}`);
        else if (health.taint > 0 && (reason.from > health.since + 1 || reason.to < health.since))
          reportViolation(`the state was corrupted after round ${health.since}, but the error is: ${reason.message}`);
        health.taint = 0;
      });
      node.verify.onCheck(({ type }) => {
        if (type === 'equal') seen.confirmed += 1;
        if (type !== 'undecided') return;
        seen.undecided += 1;
        // If only two nodes have a state, and the states differ, the nodes cannot know which one is wrong. The test decides, as an
        // operator would.
        if (isVictim && isHealed() && !isFindable()) void node.eject('an operator knows').catch(() => {});
      });
      const corrupt = (): void => {
        if (signal.aborted || isOver) return;
        const isLast = isHealed();
        const hasState = node.status !== 'disoriented';
        isOver = isLast && hasState;
        if (health.taint === 0 && hasState && (isLast || random.chance(0.4))) {
          seen.corrupted += 1;
          health.since = node.round;
          const corrupted = node.read((state) => (state.taint += 1), { consistency: 'stale' });
          corrupted.then(look, () => {});
          // `verify` compares the states only if a further entry is applied.
          if (isLast) node.append({ id: `after-${node.round}`, type: 'add', value: 1 }).catch(() => {});
          // Sometimes, another node needs a snapshot before the corruption is found.
          const others = [...cluster.values()].filter(
            (other) => other !== health && other.isAlive && other.status() !== 'disoriented',
          );
          if (others.length > 1 && !isLast && random.chance(0.5)) void random.pick(others).eject();
        }
        clock.after(1_000, corrupt);
      };
      if (isVictim) clock.after(500, corrupt);
    },
  });
  return { failures: failures.map(({ seed, violation }) => ({ seed, violation })), seen };
}

for (const [nodes, seeds] of [
  [3, seedCount(6, 2)],
  [5, seedCount(4, 2)],
] as const)
  test(`verify and catchUp: repair a corrupted node in a cluster of ${nodes} before the corruption spreads`, async (t) => {
    const { failures, seen } = await corrupting(nodes, seeds, 0);
    t.deepEqual(failures, []);
    t.log(JSON.stringify(seen));
    t.true(seen.ejected >= seeds / 2, JSON.stringify(seen));
  });
