import type { CoordNum, Entry, Founding, LifeId, Message, RoundNum } from '@paxakos/core/contracts';
import type { IncarnationId } from '@paxakos/core/internal';
import type { SeededRandom } from '../engine/seeded-random.ts';

/** The facts that a stranger can learn from the bus. */
export interface PublicFacts {
  /** The last committed round. */
  readonly committed: RoundNum;
  readonly founding: Founding;
  readonly incarnations: readonly IncarnationId[];
  readonly lives: readonly LifeId[];
}

const nothing = new Uint8Array();

/**
 * Creates messages that are well-formed, but contain false claims. Some claims are extreme, and others are consistent with the
 * log.
 */
export class FalseMessages {
  readonly #random: SeededRandom;
  readonly #node: string;
  readonly #life: LifeId;
  #entries = 0;

  constructor(random: SeededRandom, node: string, life: LifeId) {
    this.#random = random;
    this.#node = node;
    this.#life = life;
  }

  next(publicFacts: PublicFacts): Message {
    const random = this.#random;
    const number = this.#number(publicFacts);
    const greatest = this.#number(publicFacts);
    const round = this.#round(publicFacts);
    const committed = this.#round(publicFacts);
    const incarnation = random.pick(publicFacts.incarnations);
    const life = random.pick(publicFacts.lives);
    const nonce = random.below(2 ** 31);
    const entry = this.#entry();
    const entries = [{ round, number, entry }];
    const data = nothing;
    const { founding } = publicFacts;
    return random.pick<Message>([
      { type: 'prepare', number, from: round },
      { type: 'promise', number, incarnation, from: round, through: round, accepted: entries, committed },
      { type: 'supplanted', refused: greatest, greatest: number },
      { type: 'converged', refused: greatest, greatest: number, round, committed },
      { type: 'abstention', number, incarnation, data },
      { type: 'propose', number, from: round, entries: [entry] },
      { type: 'offer', entry },
      { type: 'received', id: entry.id },
      { type: 'acceptance', number, incarnation, from: round, to: round, committed, data: [] },
      { type: 'rejection', number, incarnation, round, data },
      { type: 'commit', number, from: round, ids: [entry.id], vote: { incarnation, accepted: round } },
      { type: 'lead', number, beat: round },
      { type: 'support', number, incarnation, beat: round, committed, data },
      { type: 'entries', entries, committed },
      { type: 'fetch', from: round, to: Math.max(round, committed) },
      { type: 'progress', committed, retained: round, reply: true, seen: { incarnation, life, number } },
      { type: 'inquire', number, round },
      { type: 'readQuery', query: nonce, through: round, mustBid: true },
      { type: 'readAnswer', query: nonce, incarnation, last: committed, isLeader: true },
      { type: 'meet', incarnation, founding, bound: true },
      { type: 'founded', founding, receiver: { since: round, incarnation }, committed },
      { type: 'rejoin', incarnation, since: round, attempt: 1 + random.below(100) },
      { type: 'announce', incarnation },
      { type: 'announced', life },
      { type: 'challenge', incarnation, nonce },
      { type: 'response', incarnation, nonce, voted: true },
      { type: 'overlap', incarnation, nonce, life, voted: true },
      { type: 'occupied', incarnation },
      { type: 'channel', channel: 'heartbeats', bytes: data },
    ]);
  }

  #round({ committed }: PublicFacts): RoundNum {
    const most = Number.MAX_SAFE_INTEGER;
    return this.#random.pick([1, Math.max(committed, 1), committed + 1, committed + 2, committed + 100, 2 ** 32, most]);
  }

  #number({ committed, lives }: PublicFacts): CoordNum {
    const random = this.#random;
    const counter = random.pick([1, committed + 1, 2 ** 31, 2 ** 40, Number.MAX_SAFE_INTEGER]);
    return { counter, node: this.#node, life: random.chance(0.7) ? this.#life : random.pick(lives) };
  }

  #entry(): Entry {
    this.#entries += 1;
    const encode = (text: string): Uint8Array => new TextEncoder().encode(text);
    const id = encode(`false ${this.#entries}`);
    const type = encode('add');
    const payload = encode('{"type":"add","amount":1000}');
    const bytes = new Uint8Array([1, 0, id.length, type.length, ...id, ...type, ...payload]);
    return { kind: 'application', id: bytes.subarray(4, 4 + id.length), bytes };
  }
}
