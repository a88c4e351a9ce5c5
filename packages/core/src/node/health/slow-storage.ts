import type { HealthProblem } from '../../contracts/index.ts';
import { problem, remedies } from '../runtime/health-problem.ts';
import type { HealthParts } from './health-parts.ts';
import { shortageOf, type WriteDelay, writeDelayOf } from './slowness.ts';

/** Remembers why the writes of a node are slow. */
export class SlowStorage {
  /** What the writes were waiting for when the storage was last found slow. */
  writeDelay: WriteDelay = 'slowDisk';
  readonly #core: HealthParts;
  /** The shortage for which that write was waiting, and the time at which that write began. */
  #shortage: ReturnType<typeof shortageOf>;
  #slowWriteAt = 0;

  constructor(core: HealthParts) {
    this.#core = core;
  }

  /** Determines and records why the writes are slow, and returns the remedy. The cause is recorded now, because later writes no longer show it. */
  note(): string {
    const { from } = this.#core.pace.latestWrite;
    this.#shortage = shortageOf(this.#core) ?? (from === this.#slowWriteAt ? this.#shortage : undefined);
    this.#slowWriteAt = from;
    this.writeDelay = writeDelayOf(this.#core);
    return remedies[this.writeDelay];
  }

  problem(): HealthProblem | undefined {
    const { options, pace, protocol } = this.#core;
    if (!protocol.view.writes.isSlow) return undefined;
    // Determines the cause of the slow writes again. At first, it may have been a blocked event loop, but by now the disk itself may hang.
    const { from, to } = pace.latestWrite;
    if (to - from >= options.tuning.persistMsMax) this.note();
    const message =
      this.writeDelay === 'blockedLoop'
        ? 'the writes of this node are late, because its event loop is blocked'
        : 'the storage of this node is slow';
    return { ...problem('slowStorage', message), remedy: remedies[this.writeDelay], ...this.#shortage };
  }
}
