// Revocations: a lock whose holders hang and are revoked has one holder at a time, which `HolderWatch` checks. Only the holder whose token
// was named is revoked, and `list` no longer shows it afterwards. `list` and `watch` show each call under its label, and never an earlier
// holder after a later one. After the faults, `holdMsMax` alone hands the lock from one hung job to the next.
import assert from 'node:assert/strict';
import type { LockStatus, Locks } from '@paxakos/coordination';
import type { Lock } from '@paxakos/coordination/internal';
import type { LeaseLostError } from '@paxakos/leaser';
import type { Participant, Workload, WorkloadRun } from '../workload.ts';
import { HolderWatch } from './holder-watch.ts';
import { impatience, outcomeOf, pass, repeat } from './steps.ts';

const name = 'hung/job';
const labelOf = (node: string): string => `job/${node}`;
const locksOf = ({ apis }: Participant): Locks => apis.locks as Locks;

/** Checks a status, and returns the token of its holder, or 0. */
function tokenIn(status: LockStatus | undefined): number {
  const { holders = [], waiters = [] } = status ?? {};
  assert(holders.length <= 1, `a status has ${holders.length} holders`);
  for (const { node, label } of [...holders, ...waiters]) assert.equal(label, labelOf(node));
  return holders[0]?.token ?? 0;
}

class Revocations implements WorkloadRun {
  /** A lock trusts the clock of its holder to within 1 %. */
  readonly #holders = new HolderWatch(0.99);
  /** The tokens that were passed to `revoke`. */
  readonly #named = new Set<number>();
  /** The greatest token for which `revoke` has resolved. */
  #gone = 0;
  /** The token that the watch of each participant has yielded last. */
  readonly #watched = new WeakMap<Participant, number>();

  async run(participant: Participant): Promise<void> {
    outcomeOf(this.#watch(participant)).catch((error: unknown) =>
      participant.context.reportViolation(`revocations: ${String(error)}`),
    );
    await Promise.all([
      repeat(participant, 3_000, () => this.#take(participant)),
      repeat(participant, 4_000, () => this.#revoke(participant)),
    ]);
  }

  look(member: Participant, all: readonly Participant[]): void {
    this.#holders.look(member, all);
  }

  unmetCondition(current: readonly Participant[]): string | undefined {
    const behind = current.find((participant) => (this.#watched.get(participant) ?? 0) > 0);
    return behind && `the watch of ${behind.context.id} still shows the holder ${this.#watched.get(behind)}`;
  }

  async #take(participant: Participant): Promise<boolean> {
    const { id, isHealed, random, signal } = participant.context;
    const holdMsMax = isHealed() ? 50 : random.pick([300, 2_500]);
    const options = { label: labelOf(id), holdMsMax, ...impatience(participant, 2_000) };
    const outcome = await outcomeOf(locksOf(participant).take(name, options));
    if ('value' in outcome && !signal.aborted) await this.#hang(participant, outcome.value);
    return 'value' in outcome;
  }

  /** Uses the resource until the lock ends, and never releases it. */
  async #hang(participant: Participant, lock: Lock): Promise<void> {
    const { count, signal } = participant.context;
    this.#holders.taken(lock, participant);
    while (!signal.aborted && lock.isHeld) {
      this.#holders.act(lock, participant);
      await pass(participant, 100);
    }
    const reason = (lock.signal.reason as LeaseLostError | undefined)?.reason;
    if (reason === 'overdue') count('a hold is overdue');
    if (reason !== 'revoked') return;
    assert(this.#named.has(lock.token), `the holder ${lock.token} is revoked instead of another one`);
    count(participant.client === undefined ? 'a member is revoked' : 'a client is revoked');
  }

  async #revoke(participant: Participant): Promise<boolean> {
    const locks = locksOf(participant);
    const gone = this.#gone;
    const listed = await outcomeOf(locks.list({ prefix: 'hung/', ...impatience(participant, 1_000) }));
    if ('error' in listed) return false;
    const token = tokenIn(listed.value[0]);
    assert(token === 0 || token > gone, `list shows the holder ${token} after the revocation of ${gone}`);
    if (token === 0 || participant.context.isHealed()) return true;
    this.#named.add(token);
    const revoked = await outcomeOf(locks.revoke(name, { token, ...impatience(participant, 2_000) }));
    if ('value' in revoked) this.#gone = Math.max(this.#gone, token);
    return true;
  }

  async #watch(participant: Participant): Promise<void> {
    let last = 0;
    try {
      for await (const status of locksOf(participant).watch(name)) {
        const token = tokenIn(status);
        this.#watched.set(participant, token);
        assert(token === 0 || token >= last, `a watch yields the holder ${token} after ${last}`);
        last = Math.max(last, token);
      }
    } finally {
      this.#watched.delete(participant);
    }
  }
}

/** Lets members and clients hang while they hold a lock, and revoke each other. */
export const revocations: Workload = {
  name: 'revocations',
  branches: ['a member is revoked', 'a client is revoked', 'a hold is overdue'],
  create: () => new Revocations(),
};
