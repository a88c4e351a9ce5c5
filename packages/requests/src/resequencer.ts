import type { NodeId, SessionTicket } from '@paxakos/core/contracts';

/** The maximum number of sessions that are remembered. An append of a forgotten session may wait needlessly for another session's large entry. */
const sessionsMax = 4_096;

interface HeldAppend {
  readonly number: number;
  /** Passes the append on; `undefined` once that has happened. */
  pass: (() => void) | undefined;
}

interface Sequence {
  /**
   * The greatest ticket number that was passed on. If an append fails, the value drops below that append's number, because the sender then resends
   * that append and all later ones.
   */
  passed: number;
  /** The held appends, by the ticket number of their predecessor. After an abort, two appends can name the same predecessor. */
  readonly successors: Map<number, HeldAppend[]>;
  /** The latest copy of each held append, by its own ticket number. */
  readonly held: Map<number, HeldAppend>;
}

/**
 * A reorder buffer for the appends that peers send (H123). A large entry is transferred in chunks, so later appends can arrive before it. Each of
 * them is held here until the predecessor that its ticket names has been passed on.
 *
 * The predecessor may never arrive, for example because it was aborted. So an append is held only until the large messages
 * that its peer sent earlier have arrived, which needs no timer. The append is then passed on anyway, the leader refuses it
 * as out of turn, and its sender repeats it.
 */
export class Resequencer {
  readonly #afterTransfers: (peer: NodeId, callback: () => void) => void;
  readonly #sequences = new Map<string, Sequence>();

  /**
   * `afterTransfers` must call back once the large messages that a peer has begun to send have arrived. Pass
   * `host.afterTransfers` of a `DecorationHost`.
   */
  constructor(afterTransfers: (peer: NodeId, callback: () => void) => void) {
    this.#afterTransfers = afterTransfers;
  }

  /**
   * Calls `pass` exactly once: immediately, or when the append no longer waits for its predecessor. The caller must limit the
   * number of open appends.
   */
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

  /** Records that an append has failed after it was passed on. Its successors then wait until it is sent again. */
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

/** Removes and returns the appends that wait for this ticket number, in reverse order of arrival. */
function takeSuccessors({ successors }: Sequence, number: number): HeldAppend[] {
  const taken = successors.get(number) ?? [];
  successors.delete(number);
  return taken.reverse();
}

/** Passes on the appends on the stack, each followed by all appends that were waiting for it. */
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
