// Terms: an election has one job at a time, also while a withdrawn job ends within its grace. `HolderWatch` checks this rule and the tokens.
// An elected process finds no earlier leader. A watch yields each leader at most once. After the faults, every candidate is elected.
import assert from 'node:assert/strict';
import type { LockHolder } from '@paxakos/coordination';
import type { Lock } from '@paxakos/coordination/internal';
import { isPaxakosError } from '@paxakos/core';
import type { Participant, Workload, WorkloadRun } from '../workload.ts';
import { HolderWatch } from './holder-watch.ts';
import { impatience, outcomeOf, pass, repeat } from './steps.ts';

const name = 'job';
const graceMs = 300;

class Terms implements WorkloadRun {
  /** A lock trusts the clock of its holder to within 1 %. */
  readonly #holders = new HolderWatch(0.99);
  /** The leader that the watch of each participant has yielded last. */
  readonly #watched = new WeakMap<Participant, LockHolder | undefined>();

  run(participant: Participant): Promise<void> {
    const { apis, context } = participant;
    outcomeOf(this.#watch(participant)).catch((error: unknown) => context.reportViolation(`terms: ${String(error)}`));
    return repeat(participant, 3_000, async () => {
      let wasElected = false;
      const job = async (term: unknown): Promise<void> => {
        wasElected = true;
        // `run` would only log an error at the end of a term.
        await this.#serve(participant, term as Lock).catch((error: unknown) =>
          context.reportViolation(`terms: ${String(error)}`),
        );
      };
      await outcomeOf(apis.elections.run(name, job, { value: context.id, graceMs, ...impatience(participant, 2_000) }));
      return wasElected;
    });
  }

  look(member: Participant, all: readonly Participant[]): void {
    this.#holders.look(member, all);
  }

  unmetCondition(current: readonly Participant[]): string | undefined {
    const behind = current.find((participant) => this.#watched.get(participant) !== undefined);
    return behind && `the watch of ${behind.context.id} still names ${this.#watched.get(behind)?.node} as elected`;
  }

  async #serve(participant: Participant, term: Lock): Promise<void> {
    const { apis, client, context } = participant;
    const { clock, count, isHealed, random } = context;
    const { names, token, value, signal } = term;
    const ending = new AbortController();
    let graceEndsAt = Number.POSITIVE_INFINITY;
    signal.addEventListener('abort', () => {
      graceEndsAt = Math.min(clock.now() + graceMs, term.expiresAt);
      if (!isPaxakosError(signal.reason, 'PAXAKOS_LEASE_LOST') || signal.reason.reason === 'lost') ending.abort();
    });
    const held = {
      names,
      token,
      value,
      signal: ending.signal,
      get expiresAt() {
        return Math.min(term.expiresAt, graceEndsAt);
      },
    };
    this.#holders.taken(held, participant);
    count(client === undefined ? 'a member is elected' : 'a client is elected');
    const leader = await outcomeOf(apis.elections.leaderOf(name, { signal }));
    const found = 'value' in leader ? leader.value : undefined;
    assert((found?.token ?? token) >= token, `the term ${token} finds the leader of term ${found?.token}`);
    const until = clock.now() + (isHealed() ? 0 : random.between(0, random.chance(0.1) ? 3_000 : 400));
    while (term.isHeld && clock.now() < until) {
      this.#holders.act(held, participant);
      await pass(participant, 60);
    }
    if (signal.aborted) await pass(participant, random.between(0, graceMs));
    ending.abort();
  }

  async #watch(participant: Participant): Promise<void> {
    let last = 0;
    try {
      for await (const leader of participant.apis.elections.watch(name)) {
        this.#watched.set(participant, leader);
        if (leader === undefined) continue;
        assert(leader.value === leader.node, `the leader ${leader.node} has the value ${String(leader.value)}`);
        assert(leader.token > last, `a watch yields term ${leader.token} after term ${last}`);
        last = leader.token;
      }
    } finally {
      this.#watched.delete(participant);
    }
  }
}

/** Lets members and clients compete in one election, and so for one lock. */
export const terms: Workload = {
  name: 'terms',
  branches: ['a member is elected', 'a client is elected'],
  create: () => new Terms(),
};
