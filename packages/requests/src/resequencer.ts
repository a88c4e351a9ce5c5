import type { NodeId, SessionTicket } from '@paxakos/core/contracts';

/** The maximum number of sessions that are remembered. An append of a forgotten one may wait for a large entry of another session. */
const sessionsMax = 4_096;

interface HeldAppend {
  readonly number: number;
  /** `undefined` once the append has passed. */
  pass: (() => void) | undefined;
}

interface Sequence {
  /** The greatest number that has passed, unless it or a lower one has failed since. Its sender then goes back. */
  passed: number;
  /** The appends that wait, by the numbers of their predecessors. After an abort, two of them can name the same one. */
  readonly successors: Map<number, HeldAppend[]>;
  /** The last copy of each append that waits, by its own number. */
  readonly held: Map<number, HeldAppend>;
}

/**
 * Restores the order of the appends that a peer sends (H123). A large entry travels in parts, so later appends arrive before it. Each of
 * them waits here until the predecessor that its ticket names has passed.
 *
 * The predecessor may never come, for example because it was aborted. So an append waits only while the long messages that its peer has
 * sent before it are arriving, and needs no timer. It then passes, the leader refuses it as out of turn, and its sender repeats it.
 */
export class Resequencer {
  readonly #afterTransfers: (peer: NodeId, callback: () => void) => void;
  readonly #sequences = new Map<string, Sequence>();

  /** `afterTransfers` is that of a `DecorationHost`. */
  constructor(afterTransfers: (peer: NodeId, callback: () => void) => void) {
    this.#afterTransfers = afterTransfers;
  }

  /** Calls `pass` once: at once, or in the turn of the append. The caller must limit the number of appends that it has open. */
  add(peer: NodeId, { session, number, follows }: SessionTicket, pass: () => void): void {
    const sequence = this.#sequenceOf(session);
    const predecessor = follows === undefined ? 0 : number - follows;
    const append: HeldAppend = { number, pass };
    if (predecessor <= sequence.passed && !sequence.held.has(predecessor)) return passInOrder(sequence, [append]);
    sequence.successors.set(predecessor, [...(sequence.successors.get(predecessor) ?? []), append]);
    sequence.held.set(number, append);
    this.#afterTransfers(peer, () => {
      if (append.pass !== undefined && !sequence.held.has(predecessor))
        passInOrder(sequence, takeSuccessors(sequence, predecessor));
    });
  }

  /** Records that an append has failed after it had passed, so that its successors wait for its next copy. */
  onFailure({ session, number }: SessionTicket): void {
    const sequence = this.#sequences.get(session);
    if (sequence !== undefined) sequence.passed = Math.min(sequence.passed, number - 1);
  }

  #sequenceOf(session: string): Sequence {
    let sequence = this.#sequences.get(session);
    if (sequence !== undefined) return sequence;
    sequence = { passed: 0, successors: new Map(), held: new Map() };
    this.#sequences.set(session, sequence);
    if (this.#sequences.size > sessionsMax) this.#sequences.delete(this.#sequences.keys().next().value as string);
    return sequence;
  }
}

/** Returns the appends that wait for this number, the last to arrive first. */
function takeSuccessors({ successors }: Sequence, number: number): HeldAppend[] {
  const taken = successors.get(number) ?? [];
  successors.delete(number);
  return taken.reverse();
}

/** Lets the appends on a stack pass, each followed by the chain of those that wait behind it. */
function passInOrder(sequence: Sequence, stack: HeldAppend[]): void {
  for (let append = stack.pop(); append !== undefined; append = stack.pop()) {
    const { number, pass } = append;
    append.pass = undefined;
    sequence.passed = Math.max(sequence.passed, number);
    if (sequence.held.get(number) === append) sequence.held.delete(number);
    pass?.();
    if (sequence.successors.size > 0) stack.push(...takeSuccessors(sequence, number));
  }
}
