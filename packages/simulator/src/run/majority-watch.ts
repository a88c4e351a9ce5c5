// The liveness rules for a connected majority: each of its members keeps committing appends. Once it has settled, it has at most 4 elections a
// minute. A leader with lossy links steps down.
import type { Host } from '../cluster/host.ts';
import type { World } from '../cluster/world.ts';
import { describeNumber } from '../observe/describe.ts';
import type { Observation } from '../observe/observation.ts';

const judgedMs = 60_000;
const electionsMax = 4;

/** Returns the limits for a cluster in which a sync and a round trip together take `roundMs`. */
function limitsFor(
  roundMs: number,
): Readonly<Record<'firstAppendMs' | 'nextAppendMs' | 'settleMs' | 'yieldMs', number>> {
  return {
    // The time until the first append, which may need a start, an election and a snapshot.
    firstAppendMs: 60_000 + 30 * roundMs,
    nextAppendMs: 15_000 + 10 * roundMs,
    // The time from the first appends until the minute in which elections are counted.
    settleMs: 5_000 + 5 * roundMs,
    // The time from the first appends until a leader with lossy links must have stepped down.
    yieldMs: 10_000 + 10 * roundMs,
  };
}

/** Checks the liveness of one majority, from the moment at which it has healed. */
export class MajorityWatch {
  readonly #world: World;
  readonly #majority: readonly Host[];
  readonly #limits: ReturnType<typeof limitsFor>;
  readonly #from: number;
  readonly #lossyLeader: Host | undefined;
  readonly #appendedAt = new Map<Host, number>();
  /** The time of each election, by its coordination number. */
  readonly #elections = new Map<string, number>();
  /** The time until each member of the majority had appended. */
  levelAfterMs: number | undefined;

  constructor(world: World, majority: readonly Host[], roundMs: number, lossyLeader?: Host) {
    this.#world = world;
    this.#lossyLeader = lossyLeader;
    this.#majority = majority;
    this.#limits = limitsFor(roundMs);
    this.#from = world.scheduler.now;
  }

  /**
   * Records each election. An election is a candidate's request that another node answers with a promise. It counts if either of the two nodes
   * belongs to the majority.
   */
  see(observation: Observation): void {
    if (observation.type !== 'sent' || observation.message.type !== 'promise') return;
    const { number } = observation.message;
    if (!this.#majority.some(({ id }) => id === observation.life.node || id === number.node)) return;
    const name = describeNumber(number);
    this.#elections.getOrInsert(name, this.#elapsedMs);
  }

  appended(host: Host): void {
    this.#appendedAt.set(host, this.#elapsedMs);
  }

  get #elapsedMs(): number {
    return this.#world.scheduler.now - this.#from;
  }

  get isOver(): boolean {
    return this.levelAfterMs !== undefined && this.#elapsedMs >= this.levelAfterMs + this.#limits.settleMs + judgedMs;
  }

  /** Returns the problem, if there is one by now. */
  look(): string | undefined {
    const now = this.#elapsedMs;
    // A removed node may be needed for its votes, but it cannot append.
    const writers = this.#world.memberHosts.filter((host) => this.#majority.includes(host));
    if (writers.every((host) => this.#appendedAt.has(host))) this.levelAfterMs ??= now;
    const limitMs = this.levelAfterMs === undefined ? this.#limits.firstAppendMs : this.#limits.nextAppendMs;
    const idle = writers.filter(
      (host) => now - Math.max(this.#appendedAt.get(host) ?? 0, this.levelAfterMs ?? 0) > limitMs,
    );
    const count = [...this.#elections.values()].filter((at) => now - at < judgedMs).length;
    const elections = `${count} elections in the last minute`;
    if (idle.length > 0) {
      const states = this.#majority.map(stateOf).join(', ');
      return `no append has succeeded on ${idle.map(({ id }) => id).join(', ')} for ${limitMs} ms, with ${elections}: ${states}`;
    }
    if (this.#lossyLeader?.node?.status === 'leading' && now > (this.levelAfterMs ?? now) + this.#limits.yieldMs)
      return `${this.#lossyLeader.id} leads after ${Math.round(now)} ms, although its links are lossy`;
    return this.isOver && count > electionsMax ? `${elections}, but at most ${electionsMax} may happen` : undefined;
  }
}

function stateOf({ id, isStranded, node, processStatus }: Host): string {
  if (node === undefined) return `${id} is ${processStatus}`;
  return `${id} ${isStranded ? 'needs a snapshot' : `is ${node.status}`} at round ${node.round}`;
}
