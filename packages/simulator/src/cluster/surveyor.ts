import { backoff } from '@paxakos/core';
import { progressWithinMs } from '../checkers/progress-checker.ts';
import type { SeededRandom } from '../engine/seeded-random.ts';
import { HealthyMajority } from './healthy-majority.ts';
import type { World } from './world.ts';

/** The interval between two checks, in ms. */
const lookEveryMs = 200;

/** The time without progress, in ms, after which the surveyor itself appends an entry on a healthy node. */
const promptAfterMs = 1_000;

/**
 * Checks the cluster while faults are being injected: if a majority is healthy, the log must advance. That requires an append on a healthy
 * node, so the surveyor makes one itself if the log has stalled for a while.
 */
export class Surveyor {
  readonly #world: World;
  readonly #majority: HealthyMajority;
  readonly #random: SeededRandom;
  #round = 0;
  #advancedAt = 0;
  /** The total time, in ms, during which a majority was healthy and the log was therefore required to advance. */
  judgedMs = 0;

  constructor(world: World) {
    this.#world = world;
    this.#majority = new HealthyMajority(world);
    this.#random = world.random.fork('surveyor');
  }

  begin(): void {
    this.#world.scheduler.after(lookEveryMs, () => {
      if (this.#world.isHealed) return;
      this.#look();
      this.begin();
    });
  }

  #look(): void {
    const { clients, log, scheduler } = this.#world;
    const { applied } = log.model ?? { applied: 0 };
    if (applied > this.#round) this.#advancedAt = scheduler.now;
    this.#round = applied;
    this.#majority.look();
    const stillMs = scheduler.now - this.#advancedAt;
    const majority = this.#majority.find(progressWithinMs);
    if (majority !== undefined) this.judgedMs += lookEveryMs;
    this.#world.observe({ type: 'surveyed', majority, stillMs });
    const able = stillMs < promptAfterMs ? undefined : this.#majority.find(0);
    if (able === undefined) return;
    const retry = backoff({ elapsedMsMax: progressWithinMs });
    void clients.append(this.#world.host(this.#random.pick(able)), this.#world.nextEntry(), { retry });
  }
}
