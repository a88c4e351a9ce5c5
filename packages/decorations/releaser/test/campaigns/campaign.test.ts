// Goal: two claims never hold the same lease at once if the clocks stay within `driftMax`, later holders always have greater
// tokens, and leases stay available. Method: simulated clusters with faults, two workers per node, and an observer of all nodes.
import { type Lease, type LeaserApi, leaseFormats, leaser } from '@paxakos/leaser';
import { campaign, type DriveContext } from '@paxakos/simulator';
import { coverageFloor, seedCount } from '@paxakos/testing';
import test from 'ava';
import { type ReleaserApi, releaser } from '../../src/index.ts';
import { type LeasingEntry, type LeasingState, leasingStates } from '../leasing-state.ts';

const driftMax = 0.25;
const durationMs = 600;

interface Holding {
  readonly lease: Lease;
  /** The value of `lease.signal` when the lease was taken. Reading it again would check the clock, and might end the lease. */
  readonly lost: AbortSignal;
  readonly by: DriveContext;
}

/** Knows the holders on all nodes at any moment. No single node can know them. */
class Overseer {
  #holdings: Holding[] = [];
  #tokens = new Set<number>();
  #released = 0;
  /** True if the rate of some clock was off by more than `driftMax`. */
  #isOff = false;
  taken = 0;
  lost = 0;
  cleared = 0;

  /** Starts again for the next run. */
  reset(): void {
    this.#holdings = [];
    this.#tokens = new Set();
    this.#released = 0;
    this.#isOff = false;
  }

  /** Tracks the rate of a clock. A clock that jumps, and then continues as before, is not off. */
  follow({ clock, worldMs, signal }: DriveContext): void {
    let strikes = 0;
    let own = clock.now();
    let world = worldMs();
    const look = (): void => {
      if (signal.aborted) return;
      const rate = (clock.now() - own) / (worldMs() - world);
      strikes = rate > 1 + driftMax + 1e-6 || rate < 1 - driftMax - 1e-6 ? strikes + 1 : 0;
      this.#isOff ||= strikes > 1;
      own = clock.now();
      world = worldMs();
      clock.after(20, look);
    };
    clock.after(20, look);
  }

  onTaken(lease: Lease, by: DriveContext): void {
    this.taken += 1;
    if (this.#tokens.has(lease.token)) by.reportViolation(`token ${lease.token} was assigned twice`);
    if (lease.token <= this.#released)
      by.reportViolation(`token ${lease.token} was assigned after token ${this.#released} was released`);
    this.#tokens.add(lease.token);
    this.#holdings = this.#holdings.filter(({ lease: held, lost, by: { clock, signal } }) => {
      // Compares the times instead of reading `isHeld`, which would end an expired lease even if its process is suspended.
      return !signal.aborted && !lost.aborted && clock.now() < held.expiresAt;
    });
    const [other] = this.#holdings;
    this.#holdings.push({ lease, lost: lease.signal, by });
    if (other === undefined) return;
    const problem = `${other.by.id} (token ${other.lease.token}) and ${by.id} (token ${lease.token}) both hold x`;
    // `follow` may need a little longer to detect a clock whose rate is off.
    by.clock.after(200, () => {
      if (!this.#isOff) by.reportViolation(problem);
    });
  }

  onReleased({ token }: Lease): void {
    this.#released = Math.max(this.#released, token);
  }
}

async function work(node: { leaser: LeaserApi }, context: DriveContext, overseer: Overseer): Promise<void> {
  const { clock, random, signal } = context;
  const pass = (ms: number): Promise<void> => new Promise((resolve) => clock.after(ms, resolve));
  while (!signal.aborted) {
    try {
      const lease = await node.leaser.takeLease('x', { durationMs, waitMs: 4_000 });
      overseer.onTaken(lease, context);
      lease.signal.addEventListener('abort', () => {
        overseer.lost += 1;
      });
      await pass(random.between(0, 1_000));
      await lease.release();
      overseer.onReleased(lease);
    } catch {
      await pass(50);
    }
  }
}

test('H24 H26: under faults, a lease never has two holders while clocks are within driftMax, and tokens increase', async (t) => {
  t.timeout(600_000);
  const overseer = new Overseer();
  let seed = Number(process.env.FROM ?? 1);
  const table = ({ leases }: LeasingState): LeasingState['leases'] => leases;
  const { failures } = await campaign<LeasingState, { leaser: LeaserApi; releaser: ReleaserApi }>({
    seeds: seedCount(10, 4),
    from: seed,
    // Every other run uses batches.
    state: () => (seed % 2 === 0 ? { ...leasingStates, formats: leaseFormats } : leasingStates),
    workload: (id): LeasingEntry => ({ id, type: 'note', text: id }),
    decorate: (builder) =>
      builder
        .with(leaser({ table, driftMax }))
        .with(releaser({ table, driftMax, marginMs: 0, checkMs: 20, staggerMs: 100 })),
    drive(node, context) {
      overseer.follow(context);
      for (let worker = 0; worker < 2; worker += 1) void work(node, context, overseer);
      const count = (): void => {
        overseer.cleared += node.releaser.cleared;
      };
      context.signal.addEventListener('abort', count, { once: true });
    },
    onResult() {
      overseer.reset();
      seed += 1;
      return true;
    },
  });
  t.deepEqual(
    failures.map((failure) => [failure.seed, failure.violation]),
    [],
  );
  t.log(`${overseer.taken} leases taken, ${overseer.cleared} sessions cleared by nodes that have ended`);
  t.true(overseer.taken > coverageFloor(80), `${overseer.taken} taken`);
  t.true(overseer.cleared > coverageFloor(10), `${overseer.cleared} cleared`);
});
