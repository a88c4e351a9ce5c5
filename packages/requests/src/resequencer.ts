import type { NodeId, SessionTicket } from '@paxakos/core/contracts';

/** The maximum number of sessions that are remembered. An append of a forgotten one may wait for a large entry of another session. */
const sessionsMax = 4_096;

interface HeldAppend {
  readonly number: number;
  readonly predecessor: number;
  readonly pass: () => void;
}

interface Sequence {
  /** The number of the append that has passed last. */
  passed: number;
  /** The appends that wait, by the numbers of their predecessors. */
  readonly held: Map<number, HeldAppend>;
  readonly heldNumbers: Set<number>;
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
    const predecessor = follows === undefined ? sequence.passed : number - follows;
    const append = { number, predecessor, pass };
    if (predecessor === sequence.passed) return passFrom(sequence, append);
    // The sender has given up the append that has named the same predecessor before, or has sent it again.
    passFrom(sequence, sequence.held.get(predecessor));
    sequence.held.set(predecessor, append);
    sequence.heldNumbers.add(number);
    this.#afterTransfers(peer, () => {
      if (sequence.held.get(predecessor) === append && !sequence.heldNumbers.has(predecessor))
        passFrom(sequence, append);
    });
  }

  #sequenceOf(session: string): Sequence {
    let sequence = this.#sequences.get(session);
    if (sequence !== undefined) return sequence;
    sequence = { passed: 0, held: new Map(), heldNumbers: new Set() };
    this.#sequences.set(session, sequence);
    if (this.#sequences.size > sessionsMax) this.#sequences.delete(this.#sequences.keys().next().value as string);
    return sequence;
  }
}

/** Lets an append pass, and then the chain of those that wait behind it. */
function passFrom(sequence: Sequence, first: HeldAppend | undefined): void {
  const { held, heldNumbers } = sequence;
  for (let append = first; append !== undefined; append = held.get(append.number)) {
    if (held.get(append.predecessor) === append) {
      held.delete(append.predecessor);
      heldNumbers.delete(append.number);
    }
    sequence.passed = append.number;
    append.pass();
  }
}
