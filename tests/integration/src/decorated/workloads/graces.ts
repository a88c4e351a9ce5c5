// Graces: a function whose process stops can take a further lock during its grace, and that lock has one holder at a time, like any other.
import { isPaxakosError } from '@paxakos/core';
import type { Lease } from '@paxakos/leaser';
import type { Participant, Workload, WorkloadRun } from '../workload.ts';
import { HolderWatch } from './holder-watch.ts';
import { outcomeOf, pass, repeat } from './steps.ts';

const graceMs = 1_200;

class Graces implements WorkloadRun {
  /** A lock trusts the clock of its holder to within 1 %. */
  readonly #holders = new HolderWatch(0.99);

  run(participant: Participant): Promise<void> {
    const { apis, context } = participant;
    const job = async ({ signal }: Lease, hasGrace: boolean): Promise<boolean> => {
      const aborted = new Promise((resolve) => signal.addEventListener('abort', resolve));
      await Promise.race([aborted, pass(participant, context.isHealed() ? 0 : context.random.between(0, 3_000))]);
      return this.#takeInner(participant, hasGrace && signal.reason?.reason === 'ended');
    };
    return repeat(participant, 100, async () => {
      // A call may get a lock during the grace of an election. That lock ends with the stop, and has no grace of its own.
      let hasGrace = true;
      void participant.isStopping().then((isStopping) => {
        hasGrace = !isStopping;
      });
      const held = apis.locks.using('grace', (lock) => job(lock, hasGrace), { graceMs, shared: true });
      const outcome = await outcomeOf(held);
      return 'value' in outcome && outcome.value;
    });
  }

  look(member: Participant, all: readonly Participant[]): void {
    this.#holders.look(member, all);
  }

  async #takeInner(participant: Participant, isInGrace: boolean): Promise<boolean> {
    const { apis, context } = participant;
    const hold = async (lock: Lease): Promise<void> => {
      this.#holders.taken(lock, participant);
      context.count(isInGrace ? 'an inner lock is taken during a grace' : 'an inner lock is taken');
      await pass(participant, context.isHealed() ? 0 : context.random.between(0, isInGrace ? 1_500 : 100));
    };
    const calledAt = context.clock.now();
    const outcome = await outcomeOf(apis.locks.using('grace/inner', hold));
    // A later refusal may follow the loss of the outer lock, which its holder no longer sees.
    const isRefused = 'error' in outcome && isPaxakosError(outcome.error, 'PAXAKOS_STOPPED');
    if (isInGrace && isRefused && context.clock.now() === calledAt)
      context.reportViolation('graces: a lock is refused at the start of a grace');
    return 'value' in outcome;
  }
}

/** Keeps members and clients in a lock's function, so that their stops have a grace. */
export const graces: Workload = {
  name: 'graces',
  // Few runs have a stop that reaches the inner lock, so a short campaign need not count one.
  branches: ['an inner lock is taken'],
  create: () => new Graces(),
};
