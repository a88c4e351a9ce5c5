// Client appends: the append of a client returns the round and the outcome of its one effect, whichever member completes it. If it fails
// without effect, no state applies its entry. The simulator's integrity checker finds an entry that takes effect twice.
import assert from 'node:assert/strict';
import type { DecoratedState } from '../decorated-state.ts';
import type { Participant, Workload, WorkloadRun } from '../workload.ts';
import { impatience, isWithoutEffect, outcomeOf, repeat } from './steps.ts';

class ClientAppends implements WorkloadRun {
  readonly #rounds = new Map<string, number>();
  readonly #denied = new Set<string>();
  #ids = 0;

  async run(participant: Participant): Promise<void> {
    const { client, context } = participant;
    if (client === undefined) return;
    client.on('memberChange', () => context.count('a client moves to another member'));
    await repeat(participant, 400, async () => {
      this.#ids += 1;
      const id = `note ${this.#ids}`;
      const outcome = await outcomeOf(client.append({ id, type: 'note' }, impatience(participant, 500)));
      const round = this.#rounds.get(id);
      if ('error' in outcome) {
        if (isWithoutEffect(outcome.error)) this.#denied.add(id);
        this.#checkDenial(id);
        return false;
      }
      const commit = outcome.value;
      const applied = await outcomeOf(commit.applied() as Promise<number>);
      if ('error' in applied) return false;
      const isRight = commit.round === round && applied.value === round;
      assert(isRight, `${id} is in round ${round}, but returns round ${commit.round} and outcome ${applied.value}`);
      return true;
    });
  }

  checkState({ own: { lastNote } }: DecoratedState): void {
    if (lastNote === null) return;
    this.#rounds.set(lastNote.id, lastNote.round);
    this.#checkDenial(lastNote.id);
  }

  #checkDenial(id: string): void {
    assert(!(this.#denied.has(id) && this.#rounds.has(id)), `${id} takes effect, but its append denies that`);
  }
}

/** Appends entries of the application on the clients. */
export const clientAppends: Workload = {
  name: 'client appends',
  branches: ['a client moves to another member'],
  create: () => new ClientAppends(),
};
