// Holders: only one process at a time holds the lease with a given name, unless all holders share it. Each new exclusive holder has a
// greater token than all earlier holders. These rules do not apply after a clock has run faster or slower than declared.
//
// Regardless of the clocks, each token has only one owner. If a resource refuses smaller tokens, it never serves an earlier
// holder after a later one.
import type { Lease } from '@paxakos/leaser';
import type { Participant } from '../workload.ts';

/**
 * The maximum drift of the clocks if a plan does not contain the fault `clockRate`. The rates of these clocks are between 0.8 and
 * 1.25.
 */
export const driftMax = 0.25;

const sampleEveryMs = 20;
/** The time after which it is certain whether a clock has run at a wrong rate, in ms. */
const clockCheckMs = 150;

/** The value of the leases that several nodes may hold at the same time. */
export const sharedValue = 'shared';

/** A lease, a lock or a term. */
type Held = Pick<Lease, 'names' | 'token' | 'value' | 'signal' | 'expiresAt'>;

interface Holding {
  readonly lease: Held;
  readonly by: Participant;
}

interface Sample {
  readonly own: number;
  readonly strikes: number;
}

/** Checks all holders of leases, and all clocks. */
export class HolderWatch {
  /** For each lease name, the holders that have taken the lease and may still hold it. */
  readonly #holdings = new Map<string, Holding[]>();
  readonly #owners = new Map<string, Held>();
  /** For each lease name, the greatest token of any holder so far. `#seen` has the greatest one that the resource has seen. */
  readonly #greatest = new Map<string, number>();
  readonly #seen = new Map<string, number>();
  readonly #suspicions: { readonly problem: string; readonly at: number }[] = [];
  /** `true` once a clock has run faster or slower than declared. A jump of a clock does not count. */
  #isOff = false;
  #sampledAt = Number.NEGATIVE_INFINITY;
  #samples = new Map<Participant, Sample>();
  readonly #rateMin: number;

  /** `rateMin` is the lowest rate of a clock that the holders allow for. */
  constructor(rateMin: number) {
    this.#rateMin = rateMin;
  }

  look({ context: { reportViolation, worldMs } }: Participant, all: readonly Participant[]): void {
    const now = worldMs();
    const passedMs = now - this.#sampledAt;
    if (passedMs < sampleEveryMs) return;
    const samples = new Map<Participant, Sample>();
    for (const participant of all) {
      const own = participant.context.clock.now();
      const before = this.#samples.get(participant);
      const rate = before === undefined ? 1 : (own - before.own) / passedMs;
      const isFar = rate > 1 + driftMax + 1e-6 || rate < this.#rateMin - 1e-6;
      const strikes = isFar ? (before?.strikes ?? 0) + 1 : 0;
      this.#isOff ||= strikes > 1;
      samples.set(participant, { own, strikes });
    }
    this.#samples = samples;
    this.#sampledAt = now;
    const [first] = this.#suspicions;
    if (first === undefined || now < first.at + clockCheckMs) return;
    if (!this.#isOff) reportViolation(`holders: ${first.problem}`);
    this.#suspicions.shift();
  }

  taken(lease: Held, by: Participant): void {
    for (const name of lease.names) this.#takenOne(name, lease, by);
  }

  #takenOne(name: string, lease: Held, by: Participant): void {
    const { token } = lease;
    const { reportViolation } = by.context;
    const who = `${by.context.id} with token ${token}`;
    const owner = this.#owners.get(`${token} ${name}`);
    if (owner !== undefined && owner !== lease) reportViolation(`holders: token ${token} of ${name} has two owners`);
    this.#owners.set(`${token} ${name}`, lease);
    const greatest = this.#greatest.get(name) ?? 0;
    if (token <= greatest && !isShared(lease)) this.suspect(by, `${who} has taken ${name} after token ${greatest}`);
    this.#greatest.set(name, Math.max(greatest, token));
    const others = (this.#holdings.get(name) ?? []).filter(isHolding);
    const other = others.find((holding) => !isShared(holding.lease) || !isShared(lease));
    if (other !== undefined)
      this.suspect(by, `${other.by.context.id} with token ${other.lease.token} and ${who} hold ${name}`);
    this.#holdings.set(name, [...others, { lease, by }]);
  }

  /** Called when the exclusive holder of a lease uses the resource that the lease protects. */
  act({ names, token }: Held, by: Participant): void {
    for (const name of names) {
      const seen = this.#seen.get(name) ?? 0;
      this.#seen.set(name, Math.max(seen, token));
      if (token >= seen) {
        by.context.count('a resource is used under a lease');
      } else {
        by.context.count('a resource refuses an older owner');
        this.suspect(by, `${by.context.id} uses ${name} with token ${token} after token ${seen}`);
      }
    }
  }

  /** Reports a problem after a delay, unless a clock with a wrong rate may have caused it. */
  suspect({ context: { worldMs } }: Participant, problem: string): void {
    this.#suspicions.push({ problem, at: worldMs() });
  }
}

function isShared({ value }: Held): boolean {
  return value === sharedValue;
}

/**
 * Returns true if the lease may still be held. The function does not read `lease.isHeld`, because this would end an expired lease
 * that its suspended holder still considers valid.
 */
function isHolding({ lease, by: { context } }: Holding): boolean {
  return !context.signal.aborted && !lease.signal.aborted && context.clock.now() < lease.expiresAt;
}
