// Presence: a list shows each entry once, under its own process, with a value that this process has published. While a process has lost
// nothing, its entries are listed from the join to the leave, with their last values. After the faults, every watch shows exactly the
// entries of the running processes.
import assert from 'node:assert/strict';
import { type OwnPresence, type Presence, type PresenceEntry, presence } from '@paxakos/coordination';
import type { Participant, Workload, WorkloadRun } from '../workload.ts';
import { impatience, outcomeOf, pass, repeat } from './steps.ts';

type Apis = { readonly presence: Presence };
type Process = Participant<Apis>;
/** The number of the join in this run, and the number of the update. */
type Value = readonly [join: number, update: number];

/** What a process has done with one entry. */
interface Joined {
  readonly process: Process;
  phase: 'joining' | 'joined' | 'leaving';
  sent: number;
  confirmed: number;
  /** True if a list has lacked the entry while it was joined. */
  wasMissed: boolean;
}

const group = 'api';

class Groups implements WorkloadRun<Apis> {
  readonly #joins: Joined[] = [];
  readonly #losers = new WeakSet<Process>();
  readonly #watched = new WeakMap<Process, readonly Value[] | 'nothing yet'>();

  async run(process: Process): Promise<void> {
    const { client, context, node } = process;
    const onTrouble = ({ trouble }: { readonly trouble: { readonly type: string } }): unknown =>
      trouble.type === 'lost' && this.#losers.add(process);
    node?.on('trouble', onTrouble);
    client?.on('trouble', onTrouble);
    outcomeOf(this.#watch(process)).catch((error: unknown) => context.reportViolation(`presence: ${String(error)}`));
    // The sessions of the other processes must also end now and then.
    if (context.random.chance(0.5)) await this.#join(process);
    await repeat(process, 4_000, () => this.#visit(process));
  }

  unmetCondition(current: readonly Process[]): string | undefined {
    const live = [...this.#joins.entries()].filter(
      ([, { phase, process }]) => phase === 'joined' && current.includes(process),
    );
    const missed = live.find(([, { process, wasMissed }]) => wasMissed && !this.#losers.has(process));
    if (missed !== undefined) return `the entry ${missed[0]} of presence was missing, but was never reported as lost`;
    const expected = textOf(live.map(([at, { confirmed }]) => [at, confirmed]));
    // A removed node that still runs may follow the log, and then keeps its entries.
    const isJudged = ([at]: Value): boolean => {
      const { process } = this.#joins[at] as Joined;
      return current.includes(process) || process.context.signal.aborted;
    };
    for (const process of current) {
      const watched = this.#watched.get(process);
      const seen = typeof watched === 'object' ? textOf(watched.filter(isJudged)) : (watched ?? expected);
      if (seen !== expected) return `${process.context.id} sees [${seen}], not [${expected}]`;
    }
    return undefined;
  }

  async #join(process: Process): Promise<{ at: number; joined: Joined; entry: OwnPresence<Value> } | undefined> {
    const joined: Joined = { process, phase: 'joining', sent: 0, confirmed: 0, wasMissed: false };
    const at = this.#joins.push(joined) - 1;
    const outcome = await outcomeOf(process.apis.presence.join<Value>(group, [at, 0], impatience(process, 500)));
    if ('error' in outcome) return undefined;
    joined.phase = 'joined';
    process.context.count(process.client === undefined ? 'a member joins a group' : 'a client joins a group');
    return { at, joined, entry: outcome.value };
  }

  /** Joins, updates the value, and leaves. */
  async #visit(process: Process): Promise<boolean> {
    const { random } = process.context;
    const own = await this.#join(process);
    if (own === undefined) return false;
    const { at, joined, entry } = own;
    await pass(process, random.between(0, 300));
    joined.sent = 1;
    const update = outcomeOf(entry.update([at, 1]));
    if (random.chance(0.7) && 'value' in (await update)) {
      joined.confirmed = 1;
      await this.#list(process);
    }
    joined.phase = 'leaving';
    await Promise.all([update, entry.leave()]);
    return this.#list(process);
  }

  async #list(process: Process): Promise<boolean> {
    const before = this.#joins.map(({ phase, confirmed }) => ({ phase, confirmed }));
    const outcome = await outcomeOf(process.apis.presence.list<Value>(group));
    if ('error' in outcome) return false;
    const listed = new Map(this.#checked(outcome.value));
    for (const [at, { phase, confirmed }] of before.entries()) {
      const joined = this.#joins[at] as Joined;
      const update = listed.get(at);
      if (update === undefined) joined.wasMissed ||= phase === 'joined' && joined.phase === 'joined';
      // A stop ends the watch, and resolves an update that is not published.
      const isCalm = !this.#losers.has(process) && this.#watched.has(process) && phase === 'joined';
      if (update === undefined || joined.process !== process || !isCalm) continue;
      assert(update >= confirmed, `the entry ${at} is listed with its former value`);
    }
    return true;
  }

  #checked(entries: readonly PresenceEntry<Value>[]): readonly Value[] {
    for (const [place, { id, node, value }] of entries.entries()) {
      const joined = this.#joins[value[0]];
      assert(
        joined?.process.context.id === node && value[1] <= joined.sent,
        `${node} has not published ${value.join()}`,
      );
      assert((entries[place - 1]?.id ?? '') < id, `the entry ${id} is out of order`);
    }
    assert(new Set(entries.map(({ value }) => value[0])).size === entries.length, 'an entry is listed twice');
    return entries.map(({ value }) => value);
  }

  async #watch(process: Process): Promise<void> {
    this.#watched.set(process, 'nothing yet');
    try {
      for await (const entries of process.apis.presence.watch<Value>(group))
        this.#watched.set(process, this.#checked(entries));
    } finally {
      this.#watched.delete(process);
    }
  }
}

function textOf(values: readonly Value[]): string {
  return values
    .map((value) => value.join('='))
    .sort()
    .join(' ');
}

/** Lets members and clients join, update, leave, list and watch one group. */
export const presenceGroups: Workload<Apis> = {
  name: 'presence',
  decorations: [presence()],
  branches: ['a member joins a group', 'a client joins a group'],
  create: () => new Groups(),
};
