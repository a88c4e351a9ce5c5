// Order of appends: if two appends of one node or client take effect, the earlier call has the earlier round (H123). The calls overlap, have
// all sizes, and some are aborted. Some are unordered, and only take effect at most once.
import assert from 'node:assert/strict';
import type { DecoratedState } from '../decorated-state.ts';
import type { Participant, Workload, WorkloadRun } from '../workload.ts';
import { impatience, isWithoutEffect, outcomeOf, pass, repeat } from './steps.ts';

/** Besides small entries: one that waits in the gate of its member, a message of its own, a block, and an entry that is offered first. */
const largerBytes = [5_000, 70_000, 140_000, 300_000];

interface Call {
  /** All ordered calls of the same node or client, in their order. It is empty for an unordered call. */
  readonly line: readonly Call[];
  readonly id: string;
  round?: number;
  isDenied?: boolean;
}

class AppendOrder implements WorkloadRun {
  readonly #calls = new Map<string, Call>();

  async run(participant: Participant): Promise<void> {
    const { count, isHealed, random } = participant.context;
    const line: Call[] = [];
    await repeat(participant, 1_500, async () => {
      const appends: Promise<boolean>[] = [];
      for (let left = 2 + random.below(8); left > 0; left -= 1) {
        appends.push(this.#append(participant, line));
        if (random.chance(0.4)) await pass(participant, random.below(60));
      }
      const all = Promise.all(appends);
      // During the faults, the next burst need not wait for this one.
      if (!isHealed() && random.chance(0.5)) return await Promise.race([all, pass(participant, 300)]).then(() => false);
      const results = await all;
      if (results.lastIndexOf(true) > results.indexOf(false) && results.includes(false))
        count('an append succeeds after an earlier one has failed');
      return !results.includes(false);
    });
  }

  async #append(participant: Participant, line: Call[]): Promise<boolean> {
    const { client, context, node } = participant;
    const ordered = context.random.chance(0.75);
    const call: Call = { line: ordered ? line : [], id: `ordered ${this.#calls.size}` };
    this.#calls.set(call.id, call);
    if (ordered) line.push(call);
    const earlier = line.at(-1);
    const bytes = context.random.chance(0.06) ? context.random.pick(largerBytes) : 0;
    const entry = { id: call.id, type: 'note', text: 'x'.repeat(bytes) };
    const caller = (client ?? node) as NonNullable<typeof client>;
    const outcome = await outcomeOf(caller.append(entry, { ...impatience(participant, 1_000), ordered }));
    if ('error' in outcome) {
      assert(outcome.error.code !== 'PAXAKOS_OUT_OF_TURN', `${call.id} has failed, because it came out of turn`);
      call.isDenied = isWithoutEffect(outcome.error);
      this.#check(call);
      return false;
    }
    if (ordered && bytes > 100_000 && line.at(-1) !== call) context.count('an append follows a large one');
    if (!ordered && earlier?.round !== undefined && earlier.round < outcome.value.round)
      context.count('an unordered append succeeds among ordered ones');
    // A follower may not have applied the entry yet.
    this.#note(call, outcome.value.round);
    return true;
  }

  checkState({ own: { lastNote } }: DecoratedState): void {
    const call = this.#calls.get(lastNote?.id ?? '');
    if (call !== undefined && lastNote !== null) this.#note(call, lastNote.round);
  }

  #note(call: Call, round: number): void {
    if (call.round === round) return;
    assert(call.round === undefined, `${call.id} is in the rounds ${call.round} and ${round}`);
    call.round = round;
    this.#check(call);
  }

  #check({ id, isDenied, line, round }: Call): void {
    if (round === undefined) return;
    assert(isDenied !== true, `${id} takes effect, but its append denies that`);
    const rounds = line.filter((call) => call.round !== undefined);
    for (const [at, later] of rounds.entries()) {
      const earlier = rounds[at - 1] ?? later;
      assert(Number(earlier.round) <= Number(later.round), `${later.id} has overtaken ${earlier.id}`);
    }
  }
}

/** Appends bursts of entries on the members and the clients. */
export const appendOrder: Workload = {
  name: 'append order',
  branches: [
    'an append follows a large one',
    'an unordered append succeeds among ordered ones',
    'an append succeeds after an earlier one has failed',
  ],
  create: () => new AppendOrder(),
};
