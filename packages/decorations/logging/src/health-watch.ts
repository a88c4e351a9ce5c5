import type { HealthProblem, HealthProblemCode } from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import { type ProblemLog, shapeOf } from './problem-log.ts';

interface Watched {
  /** The problem is logged once it has lasted this many milliseconds. Starts and restarts cause shorter ones. */
  readonly graceMs: number;
  /** Once logged, the problem ends only after this many milliseconds without it. This prevents flapping if a measurement is near its threshold. */
  readonly calmMs?: number;
  readonly ended: string;
}

/**
 * The problems of `node.health()` that `HealthWatch` logs. `ended` is the message for the end of a problem. The other problems are logged at once,
 * from events.
 */
const watched: Readonly<Partial<Record<HealthProblemCode, Watched>>> = {
  unfounded: { graceMs: 7_000, ended: 'all founders have met' },
  unjoined: { graceMs: 7_000, ended: 'this node has joined the cluster' },
  notMember: { graceMs: 5_000, ended: 'this node is a member of the cluster' },
  noMajority: { graceMs: 4_000, ended: 'a majority of the members answers again' },
  abstained: { graceMs: 0, ended: 'the voters no longer abstain' },
  disoriented: { graceMs: 30_000, ended: 'this node has a state again' },
  stranded: { graceMs: 30_000, ended: 'this node no longer needs a snapshot' },
  memberStranded: { graceMs: 0, ended: 'no member needs a snapshot any more' },
  memberJoining: { graceMs: 60_000, ended: 'no member waits for its vote any more' },
  memberTooOld: { graceMs: 4_000, ended: 'every member reads the formats of this release' },
  gapOpen: { graceMs: 0, ended: 'the gap in the log is closed' },
  memberDown: { graceMs: 60_000, ended: 'all members answer again' },
  notVoting: { graceMs: 30_000, ended: 'this node votes' },
  noVotes: { graceMs: 0, ended: 'this node no longer waits for votes' },
  snapshotsFailing: { graceMs: 0, ended: 'this node stores snapshots again' },
  diskNearlyFull: { graceMs: 0, calmMs: 20_000, ended: 'the disk has free space again' },
  statesDiffer: { graceMs: 4_000, ended: 'this node no longer knows of a different state' },
  loopEnded: { graceMs: 0, ended: 'the loops of all decorations run again' },
  voterBehind: { graceMs: 4_000, ended: 'the cluster no longer waits for a voter that is behind' },
  slowDisk: { graceMs: 4_000, calmMs: 20_000, ended: 'no recent write has waited for the disk' },
  busyPool: { graceMs: 4_000, calmMs: 20_000, ended: 'no recent write has waited for the thread pool' },
  slowNetwork: { graceMs: 4_000, calmMs: 20_000, ended: 'no recent round trip was slow' },
  blockedLoop: { graceMs: 0, calmMs: 20_000, ended: 'the event loop is no longer blocked' },
};

/** While one of these problems is open, `health()` does not show whether single members are down. */
const hiding: ReadonlySet<HealthProblemCode> = new Set(['unfounded', 'unjoined', 'occupied', 'noMajority']);

/**
 * The times of `HealthWatch`, in milliseconds. Every `lookMs`, it decides whether a health check is due. A check sends one message to each member, so
 * it runs only every `calmCheckMs` while nothing seems wrong.
 */
const lookMs = 500;
const calmCheckMs = 15_000;
const slowCheckMs = 4_000;
const answerMs = 1_000;
/** Health checks run every `slowCheckMs` if a round takes this many milliseconds, or if the timer of `HealthWatch` fires this late. */
const slowMs = 300;
/** A problem that lasts is logged again after this many milliseconds. */
const remindMs = 600_000;
/** A problem whose cause changes is logged again, but not before this many milliseconds. */
const changeMs = 3_000;

interface OpenProblem {
  since: number;
  seenAt: number;
  loggedAt: number | undefined;
  shape: string;
}

/** Logs the problems of `node.health` that last, and their ends. */
export class HealthWatch {
  readonly #host: InternalHost;
  readonly #log: ProblemLog;
  readonly #open = new Map<HealthProblemCode, OpenProblem>();
  #checkedAt = Number.NEGATIVE_INFINITY;
  #lookAt = Number.POSITIVE_INFINITY;
  #round = 0;
  #isStopping = false;

  constructor(host: InternalHost, log: ProblemLog) {
    this.#host = host;
    this.#log = log;
    // End the checks when the stop begins. The other members may stop at the same time, which would cause false warnings during a long stop.
    host.beforeStop(() => {
      this.#isStopping = true;
    });
    host.poll(async () => {
      if (this.#isStopping || host.node.status === 'failed') return undefined;
      if (this.#isSuspect || host.clock.now() >= this.#checkedAt + this.#intervalMs) await this.#check();
      this.#lookAt = host.clock.now() + lookMs;
      return lookMs;
    });
  }

  get #intervalMs(): number {
    const { clock, pace } = this.#host;
    const isSlow = Math.max(pace.roundMs, clock.now() - this.#lookAt) >= slowMs;
    return isSlow || this.#open.has('voterBehind') ? slowCheckMs : calmCheckMs;
  }

  get #isSuspect(): boolean {
    const { clusterId, status } = this.#host.node;
    const isPending = [...this.#open.keys()].some((code) => hiding.has(code) || code === 'notMember');
    return isPending || clusterId === undefined || status === 'cutOff';
  }

  async #check(): Promise<void> {
    const { clock, node, pace } = this.#host;
    this.#checkedAt = clock.now();
    const { details, round } = await node.health({
      waitMs: answerMs + Math.round(2 * (pace.roundTripMs || pace.roundMs)),
    });
    if (this.#isStopping || node.status === 'failed') return;
    // While a node catches up, a later round may add it as a member. So restart the grace period whenever the node makes progress.
    const joining = this.#open.get('notMember');
    if (joining !== undefined && round !== this.#round) joining.since = this.#checkedAt;
    this.#round = round;
    const isHidden = details.some(({ code }) => hiding.has(code));
    for (const [code, { loggedAt, seenAt }] of this.#open) {
      if (details.some((problem) => problem.code === code)) continue;
      if (loggedAt !== undefined && clock.now() < seenAt + (watched[code]?.calmMs ?? 0)) continue;
      this.#open.delete(code);
      // The end is logged as a warning, so that whoever saw the problem also sees its end.
      if (loggedAt !== undefined && !(isHidden && ['memberDown', 'unjoined', 'voterBehind'].includes(code)))
        this.#log.always('warn', watched[code]?.ended ?? '', { code: `${code}Ended` });
    }
    for (const problem of details) this.#note(problem);
  }

  #note({ code, message, remedy }: HealthProblem): void {
    const open = this.#open.getOrInsertComputed(code, () => ({
      since: this.#checkedAt,
      seenAt: 0,
      loggedAt: undefined,
      shape: '',
    }));
    const now = this.#host.clock.now();
    open.seenAt = now;
    const { loggedAt, since, shape } = open;
    if (now < since + (watched[code]?.graceMs ?? Number.POSITIVE_INFINITY)) return;
    const line = `${message}. ${remedy.charAt(0).toUpperCase()}${remedy.slice(1)}`;
    if (loggedAt === undefined) this.#log.always('warn', line, { code });
    else if (now < loggedAt + (shapeOf(line) === shape ? remindMs : changeMs)) return;
    else this.#log.limited('warn', line, { code });
    open.loggedAt = now;
    open.shape = shapeOf(line);
  }
}
