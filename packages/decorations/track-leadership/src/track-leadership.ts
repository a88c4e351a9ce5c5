import type { CoordNum, Decoration, EventOfType, PaxakosEvent, RoundNum } from '@paxakos/core/contracts';
import { defineInternalDecoration, type InternalHost } from '@paxakos/core/internal';
import { checkedInteger, checkNames } from '@paxakos/core/plugin-kit';
import { lastRoundOfMember } from './leadership-ranges.ts';
import type { LeadershipView, TrackLeadership } from './leadership-view.ts';
import { TrackedView } from './tracked-view.ts';

/** The options of `trackLeadership`. */
export interface TrackLeadershipOptions {
  /**
   * The maximum number of ranges that each view keeps, from 1 to 65,536. If there are more, the oldest are forgotten.
   * @defaultValue 64
   */
  readonly rangesMax?: number;
}

const offView: LeadershipView = {
  isSuspended: true,
  ranges: [],
  leader: undefined,
  leaderOf: () => undefined,
  onChange: () => () => {},
};

/**
 * Creates a decoration that infers which node leads which rounds. It only observes this node's actions and incoming messages, and sends
 * nothing itself.
 *
 * @returns The decoration. Its API is `node.trackLeadership`.
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is unknown or invalid.
 * @example
 * ```ts
 * const node = await createNode(options).with(trackLeadership()).start();
 * console.log(node.trackLeadership.lax.leader);
 * ```
 */
export function trackLeadership(options: TrackLeadershipOptions = {}): Decoration<'trackLeadership', TrackLeadership> {
  const rangesMax = checkedRangesMax(options);
  return defineInternalDecoration()({
    name: 'trackLeadership',
    stability: 'stable',
    inert: { lax: offView, strict: offView },
    install: (host): TrackLeadership => {
      const { lax, strict } = new Tracker(host, rangesMax);
      return { lax, strict };
    },
  });
}

function checkedRangesMax(options: TrackLeadershipOptions): number {
  checkNames('trackLeadership', options, ['rangesMax']);
  const { rangesMax = 64 } = options;
  return checkedInteger('trackLeadership.rangesMax', rangesMax, 1, 65_536);
}

/** Informs both views of everything that this node observes. */
class Tracker {
  readonly #host: InternalHost;
  readonly lax: TrackedView;
  readonly strict: TrackedView;
  #isStarted = false;
  #isRefreshing = false;
  /** The coordination number under which this node led last. */
  #own: CoordNum | undefined;
  #committedUnder: CoordNum | undefined;
  /** The voters at the last call of `#refresh`; `undefined` unless all open rounds had the same voters. */
  #members: object | undefined;

  constructor(host: InternalHost, rangesMax: number) {
    this.#host = host;
    const parts = { host, rangesMax, isSuspended: () => this.#isSuspended };
    this.lax = new TrackedView(parts);
    this.strict = new TrackedView(parts);
    host.onEvent('init', () => {
      this.#isStarted = true;
      this.#refresh();
    });
    host.onEvent('install', ({ round }) => this.#onInstall(round));
    host.onEvent('statusChange', (event) => this.#onStatusChange(event));
    host.onEvent('directive', (event) => this.#onDirective(event));
    host.onEvent('commit', (event) => this.#onCommit(event));
    // Refresh in a microtask, because the voters of the open rounds are known only after all entries of this turn of the event loop have been
    // applied.
    host.onEvent('apply', () => this.#refreshSoon());
  }

  get #isSuspended(): boolean {
    const { status } = this.#host.node;
    return !this.#isStarted || (status !== 'following' && status !== 'leading');
  }

  /** True if a refresh would change nothing. That is the case after nearly every message of a working leader. */
  get #isSteady(): boolean {
    if (!this.lax.isSteady || !this.strict.isSteady) return false;
    const { clusters } = this.#host.openRounds();
    return clusters.length === 1 && clusters[0]?.members === this.#members;
  }

  #onInstall(round: RoundNum): void {
    this.lax.forgetThrough(round);
    this.strict.forgetThrough(round);
    this.#refresh();
  }

  #onStatusChange({ from, to }: EventOfType<PaxakosEvent, 'statusChange'>): void {
    const { clock, mandate, node } = this.#host;
    const own = this.#own;
    const number = mandate()?.number;
    if (to === 'leading' && number !== undefined) {
      this.#own = number;
      this.#note(number, node.committed + 1, node.committed, clock.now());
    } else if (own !== undefined && (from === 'leading' || from === 'cutOff') && to !== 'cutOff') {
      // This node has stopped leading, so end its range. The status `cutOff` does not end the range, because a leader that is cut off keeps its
      // mandate, and may lead under the same number again.
      for (const view of [this.lax, this.strict]) view.end(own, node.committed);
    }
    this.#refresh();
    if (to !== 'stopped') return;
    this.lax.close();
    this.strict.close();
  }

  #onDirective({ kind, leader, number, rounds, at }: EventOfType<PaxakosEvent, 'directive'>): void {
    // Once this node knows that a round is committed, the leader of that round can no longer change.
    const from = Math.max(rounds.from, this.#host.node.committed + 1);
    if (kind !== 'prepare') this.#note(number, from, rounds.to, at);
    // A node that was removed may bid for leadership, but cannot lead.
    else if (lastRoundOfMember(leader, this.#host.openRounds().clusters) >= from)
      this.lax.note(number, from, from - 1, at);
    if (!this.#isSteady) this.#refresh();
  }

  #onCommit({ number, round }: EventOfType<PaxakosEvent, 'commit'>): void {
    const { clock, node } = this.#host;
    const isOwn = number.node === node.id && node.status === 'leading';
    if (isOwn) this.#own = number;
    // In a run of consecutive commits under one number, only the first commit can change the leader.
    const isInRun = this.#isRefreshing && number === this.#committedUnder;
    this.#committedUnder = number;
    this.#note(number, round, round, isOwn && !isInRun ? clock.now() : undefined);
    if (isInRun) return;
    if (!this.#isSteady) this.#refresh();
    this.#refreshSoon();
  }

  #note(number: CoordNum, from: RoundNum, through: RoundNum, at: number | undefined): void {
    this.lax.note(number, from, through, at);
    this.strict.note(number, from, through, at);
  }

  #refreshSoon(): void {
    if (this.#isRefreshing || !this.#isStarted) return;
    this.#isRefreshing = true;
    void Promise.resolve().then(() => {
      this.#isRefreshing = false;
      if (!this.#isSteady) this.#refresh();
    });
  }

  #refresh(): void {
    if (!this.#isStarted) return;
    const { clusters } = this.#host.openRounds();
    this.#members = clusters.length === 1 ? clusters[0]?.members : undefined;
    this.lax.refresh(clusters);
    this.strict.refresh(clusters);
  }
}
