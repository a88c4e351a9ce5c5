// Leases: `HolderWatch` checks the holders and their tokens. After the faults, every member gets all leases.
import { type Lease, leaser } from '@paxakos/leaser';
import { releaser } from '@paxakos/releaser';
import { type DecoratedState, tablesOf } from '../decorated-state.ts';
import type { Participant, Workload, WorkloadRun } from '../workload.ts';
import { driftMax, HolderWatch, sharedValue } from './holder-watch.ts';
import { outcomeOf, pass, repeat } from './steps.ts';

/** The names of the leases. There are only two, so that the nodes compete for them. */
const leaseNames: readonly string[] = ['red', 'green'];

class Leases implements WorkloadRun {
  readonly #holders = new HolderWatch(1 - driftMax);
  readonly #cleared = new WeakMap<Participant, number>();

  async run(participant: Participant): Promise<void> {
    const { node, context } = participant;
    if (node === undefined) return;
    const { isHealed, random, signal } = context;
    await repeat(participant, 1_200, async () => {
      const durationMs = random.pick([600, 1_000, 1_500]);
      const waitMs = random.pick([0, 1_500, 4_000]);
      const names = isHealed() || random.chance(0.2) ? leaseNames : random.pick(leaseNames);
      const isShared = random.chance(0.3);
      const options = { durationMs, waitMs, ...(isShared && { limit: Number.MAX_SAFE_INTEGER, value: sharedValue }) };
      const outcome = await outcomeOf(node.leaser.takeLease(names, options));
      if ('value' in outcome && !signal.aborted) await this.#hold(participant, outcome.value);
      return 'value' in outcome;
    });
  }

  look(member: Participant, all: readonly Participant[]): void {
    this.#holders.look(member, all);
    const [before, cleared] = [this.#cleared.get(member) ?? 0, member.node?.releaser.cleared ?? 0];
    if (cleared > before) member.context.count('a lease session is cleared', cleared - before);
    this.#cleared.set(member, cleared);
  }

  async #hold(participant: Participant, lease: Lease): Promise<void> {
    const { clock, count, isHealed, random, signal } = participant.context;
    let isGivenUp = false;
    lease.signal.addEventListener('abort', () => {
      if (!isGivenUp) count('a lease is lost');
    });
    count('a lease is taken');
    this.#holders.taken(lease, participant);
    // Most holders keep a lease only for a short time. Some keep it until they lose it, which may never happen.
    const until = clock.now() + (isHealed() ? 0 : random.between(0, random.chance(0.1) ? 4_000 : 700));
    while (!signal.aborted && lease.isHeld && clock.now() < until) {
      if (lease.value !== sharedValue) this.#holders.act(lease, participant);
      await pass(participant, 40);
    }
    isGivenUp = true;
    await lease.release();
  }
}

const table = (state: DecoratedState) => tablesOf(state).leases;

/** Takes leases on the members. They share their table with the locks, so the releaser clears those, too. */
export const leases: Workload = {
  name: 'leases',
  decorations: [leaser({ table, driftMax }), releaser({ table, driftMax, marginMs: 0, checkMs: 40, staggerMs: 200 })],
  branches: ['a lease is taken', 'a lease is lost', 'a lease session is cleared', 'a resource is used under a lease'],
  create: () => new Leases(),
};
