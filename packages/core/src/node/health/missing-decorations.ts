import type { AppendError, Clock, HealthProblem, NodeId, RoundNum } from '../../contracts/index.ts';
import { escapeText } from '../../contracts/index.ts';
import { thrownText } from '../../internal/index.ts';
import type { Protocol } from '../../protocol/index.ts';
import type { AttemptFailure, ProtocolEvent } from '../../protocol/terms/effect.ts';
import { problem, remedies } from '../runtime/health-problem.ts';
import { StrandedMembers } from './stranded-members.ts';

/**
 * A gap is an uncommitted round before a committed one. Core closes most gaps by itself. A gap that stays open for this many
 * milliseconds needs the `autofill` decoration.
 */
const gapMs = 10_000;

const fetching = 'wait until the catchUp decoration has fetched one, which only a member with this decoration serves';

/**
 * Explains problems that core leaves to a decoration, and names the decoration that is missing.
 *
 * This class does not change what a node does. It adds the cause to errors and to `health()`. If the problem does not end by itself and no logger
 * listens, it also prints a warning.
 */
export class MissingDecorations {
  /** The names of the decorations that are on. */
  readonly installed: Set<string> = new Set();
  /** The names of the decorations that the application has switched off on purpose. */
  readonly switchedOff: Set<string> = new Set();
  readonly stranded: StrandedMembers;
  readonly #clock: Clock;
  readonly #protocol: Protocol;
  readonly #print: (text: string) => void;
  /** The first gap of the log, if the node has no `autofill`. */
  #gap: { readonly round: RoundNum; isOverdue: boolean; readonly cancel: () => void } | undefined;

  constructor(clock: Clock, protocol: Protocol, print: (text: string) => void) {
    this.#clock = clock;
    this.#protocol = protocol;
    this.#print = print;
    this.stranded = new StrandedMembers(clock, protocol, (member) => this.#warnOfStranded(member));
  }

  note(event: ProtocolEvent): void {
    if (event.type === 'stranded') this.#warnOfStranded(this.#protocol.view.self.id);
    if (event.type === 'gaps' && !this.installed.has('autofill') && !this.switchedOff.has('autofill'))
      this.#watchGap(event.gaps[0]?.from);
  }

  #watchGap(round: RoundNum | undefined): void {
    if (round === this.#gap?.round) return;
    this.stop();
    if (round === undefined) return;
    const onOverdue = (): void => {
      gap.isOverdue = true;
      const found = this.#gapProblem;
      if (found !== undefined) this.#print(`${found.message}: ${found.remedy}`);
    };
    const gap = { round, isOverdue: false, cancel: this.#clock.after(gapMs, onOverdue) };
    this.#gap = gap;
  }

  stop(): void {
    this.#gap?.cancel();
    this.#gap = undefined;
  }

  noteEjection(reason: unknown): void {
    if (!this.installed.has('catchUp'))
      this.#print(
        `this node has discarded its state (${thrownText(reason)}), and needs a snapshot: ${remedies.stranded}`,
      );
  }

  #warnOfStranded(member: NodeId): void {
    const advice = this.installed.has('catchUp') ? undefined : this.adviceOnStranded([member]);
    if (advice !== undefined) this.#print(advice);
  }

  /** Returns true if a node needs a snapshot, and this node lacks the `catchUp` decoration that would transfer one. */
  staysStranded(id: NodeId): boolean {
    return !this.installed.has('catchUp') && this.stranded.roundOf(id) !== undefined;
  }

  get snapshotRemedy(): string {
    return this.installed.has('catchUp') ? fetching : remedies.stranded;
  }

  /** Returns the cause and the remedy if one of these nodes needs a snapshot. */
  adviceOnStranded(ids: readonly NodeId[]): string | undefined {
    const cause = this.stranded.describe(ids);
    return cause && `${escapeText(cause, Number.POSITIVE_INFINITY)}: ${this.snapshotRemedy}`;
  }

  /** Returns the problem of this node if it needs a snapshot. */
  get ownProblem(): HealthProblem | undefined {
    const cause = this.stranded.describe([this.#protocol.view.self.id]);
    return cause === undefined ? undefined : { ...problem('stranded', cause), remedy: this.snapshotRemedy };
  }

  /** Returns the problems that will not end by themselves, although this node serves calls. */
  get lastingProblems(): readonly HealthProblem[] {
    const { audience } = this.#protocol.view;
    const cause = this.installed.has('catchUp') ? undefined : this.stranded.describe(audience.map(({ id }) => id));
    const gap = this.#gapProblem;
    return [...(cause === undefined ? [] : [problem('memberStranded', cause)]), ...(gap === undefined ? [] : [gap])];
  }

  /**
   * The problem of a gap that has stayed open for too long. A lagging node reports none: its missing rounds are committed, and it is fetching them.
   */
  get #gapProblem(): HealthProblem | undefined {
    if (this.#gap?.isOverdue !== true || this.#protocol.status === 'lagging') return undefined;
    return problem('gapOpen', `no entry is committed in round ${this.#gap.round}, so later entries wait`);
  }

  /** Adds to the message of the error which decoration would have prevented the failure. */
  explain(error: AppendError, failure: AttemptFailure): AppendError {
    const advice = this.#adviceOn(failure);
    if (advice === undefined) return error;
    const { message, stack } = error;
    error.message = `${message}; ${advice}`;
    if (stack !== undefined) error.stack = stack.replace(message, () => error.message);
    return error;
  }

  #adviceOn(failure: AttemptFailure): string | undefined {
    const { code } = failure;
    const unless = (name: string, benefit: string): string | undefined =>
      this.installed.has(name) ? undefined : `the ${name} decoration ${benefit}`;
    const forwarding = (): string | undefined => unless('delegation', 'sends appends to the leader');
    const isOutOfDate = code === 'noQuorum' || code === 'passive' || code === 'lost' || code === 'converged';
    const stranded = isOutOfDate ? this.adviceOnStranded([this.#protocol.view.self.id]) : undefined;
    if (stranded !== undefined) return stranded;
    if (code === 'lost' && failure.leader === undefined) return unless('ensureLeadership', 'keeps a node leading');
    if (code === 'lost' || code === 'railroaded') return forwarding();
    if (code === 'passive') return this.#isLearner ? forwarding() : undefined;
    const isLeased = code === 'noQuorum' && failure.abstentions.length > 0 && this.installed.has('masterLeases');
    return isLeased ? forwarding() : undefined;
  }

  get #isLearner(): boolean {
    const { self, window } = this.#protocol.view;
    return window.members.some(({ id, votes }) => id === self.id && votes === false);
  }
}
