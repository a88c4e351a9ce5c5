// Turns: all nodes ask for one lock again and again. Those outside the majority stay behind, and must not keep the others from it (H119).
import type { Locks } from '@paxakos/coordination';
import type { PaxakosNode } from '@paxakos/core';
import type { CampaignOptions, DriveContext } from '@paxakos/simulator';
import { simulation as plain } from './majority-simulation.ts';

type LockingNode = PaxakosNode & { readonly locks: Locks };

const durationMs = 2_000;
const holdMs = 100;
/** The bound of `docs/liveness.md` for each node that is ahead in line, and the time to clear its session. */
const turnMsMax = 2 * durationMs + 1_000;

class Turns {
  readonly #node: LockingNode;
  readonly #context: DriveContext;
  /** The time of the last turn, or that at which this node of the majority had caught up. */
  #judgedFrom: number | undefined;

  constructor(node: LockingNode, context: DriveContext) {
    this.#node = node;
    this.#context = context;
  }

  async ask(): Promise<void> {
    const { count, isInMajority, random, signal, worldMs } = this.#context;
    // Some laggards give up and ask again at once, so each of their calls has a new session.
    const laggardsWaitMs = random.pick([0, 700, 5_000, Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY]);
    while (!signal.aborted) {
      const waitMs = isInMajority?.() ? Number.POSITIVE_INFINITY : laggardsWaitMs;
      const hold = (): Promise<void> => {
        if (this.#judgedFrom !== undefined) {
          this.#judgedFrom = worldMs();
          count('turns: a node of the majority gets the lock');
        }
        return this.#sleep(holdMs);
      };
      await this.#node.locks.using('turns', hold, { durationMs, waitMs }).catch(() => {});
      await this.#sleep(random.between(1, 400));
    }
  }

  async judge(): Promise<void> {
    const { isInMajority, reportViolation, signal, worldMs } = this.#context;
    const node = this.#node;
    while (!signal.aborted) {
      await this.#sleep(500);
      // A removed node may be needed for its votes, but it cannot append.
      if (!isInMajority?.() || !node.members.all.some(({ id }) => id === node.id)) this.#judgedFrom = undefined;
      else if (this.#judgedFrom === undefined)
        this.#judgedFrom = await node.read(worldMs, { consistency: 'linearizable' }).catch(() => undefined);
      else if (worldMs() - this.#judgedFrom > node.members.all.length * turnMsMax)
        reportViolation(`turns: this node has not got the lock for ${Math.round(worldMs() - this.#judgedFrom)} ms`);
    }
  }

  #sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.#context.clock.after(ms, resolve));
  }
}

/** The export that `paxakos simulate --majority --state` reads. */
export const simulation: CampaignOptions = {
  ...plain,
  laggards: true,
  drive(node, context) {
    plain.drive?.(node, context);
    const turns = new Turns(node as unknown as LockingNode, context);
    void turns.ask();
    void turns.judge();
  },
  requires: [
    'majority: another node hears late',
    'majority: another node hears slowly',
    'turns: a node of the majority gets the lock',
  ],
};
