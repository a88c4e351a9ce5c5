import type { RoundNum } from '@paxakos/core/contracts';
import { type DividedPart, type InternalHost, WorkPauses, WorkSlices } from '@paxakos/core/internal';
import { type Digest, DigestBuilder } from './digest.ts';

const firstWorkMsMax = 200;

/** The `digest` option, which replaces the digest of the frozen state. */
type OwnDigest = ((state: never) => string | Uint8Array) | undefined;

/** A digest that is not complete yet. */
interface Job {
  readonly round: RoundNum;
  readonly builder: DigestBuilder;
  /** Each step adds more of the frozen state to `builder`, and yields the number of bytes. */
  readonly steps: Iterator<number>;
  /**
   * Does one step of the preparation that the frozen state needs before its first part can be read. Returns true once the preparation is complete.
   */
  readonly prepare: () => boolean;
  readonly done: (digest: Digest | undefined) => void;
}

function* adding(parts: Iterable<Uint8Array | DividedPart>, builder: DigestBuilder): Generator<number> {
  for (const part of parts) {
    builder.beginPart(part.length);
    for (const piece of 'pieces' in part ? part.pieces : [part]) {
      builder.addPiece(piece);
      yield piece.length;
    }
  }
}

/**
 * Computes digests of the state. The digest of a small state is ready immediately. A large state is encoded in slices, with pauses for other work.
 * Each node delays that work by a different time, so that not all nodes are busy at once.
 */
export class Digester {
  readonly #host: InternalHost;
  readonly #own: OwnDigest;
  readonly #pauses: WorkPauses;
  #isActive = false;
  #running: Job | undefined;
  /** The digest to compute after the current one. If another digest is requested in the meantime, it replaces this one. */
  #next: Job | undefined;
  /** The time that this node spent on the last digest of a large state, excluding pauses, in milliseconds. */
  workMs = 0;
  /**
   * The time that the last digest of a large state really took. `workMs` accepts a long time only if it occurs twice in a row, because the process
   * may have been paused.
   */
  #measuredMs = 0;

  constructor(host: InternalHost, own: OwnDigest) {
    this.#host = host;
    this.#own = own;
    this.#pauses = new WorkPauses(host.clock);
    host.signal.addEventListener('abort', () => this.end(), { once: true });
  }

  /** True while a digest is being computed. */
  get isBusy(): boolean {
    return this.#running !== undefined;
  }

  /** Cancels all work, because the node now has a different state or is stopping. */
  end(): void {
    const jobs = [this.#running, this.#next];
    this.#running = undefined;
    this.#next = undefined;
    for (const job of jobs) job?.done(undefined);
    if (this.#host.signal.aborted) this.#pauses.end();
  }

  /**
   * Computes the digest of the current state, after `round`, and passes it to `done`. Passes `undefined` instead if the state is
   * at a different round, if the digest fails or was already requested, or if a later digest replaces it. With `skipsLarge`, also
   * passes `undefined` for a large state.
   */
  begin(round: RoundNum, done: (digest: Digest | undefined) => void, skipsLarge = false): void {
    const { freezeState, node, reportError } = this.#host;
    if (this.#own !== undefined) return done(this.#ownDigest(this.#own, round, reportError));
    const isKnown = this.#running?.round === round || this.#next?.round === round;
    if (node.round !== round || isKnown) return done(undefined);
    const builder = new DigestBuilder();
    try {
      const frozen = freezeState();
      if (frozen === undefined) return done(undefined);
      const steps = adding(frozen, builder);
      const prepare = (): boolean => frozen.prepare?.() ?? true;
      // A small state has a single part, so its digest is complete here.
      for (let count = 0; count < 2 && prepare(); count += 1) if (steps.next().done) return done(builder.digest);
      if (skipsLarge) {
        frozen.discard?.();
        return done(undefined);
      }
      this.#next?.done(undefined);
      this.#next = { round, builder, steps, prepare, done };
    } catch (error) {
      reportError('state.freeze', error);
      return done(undefined);
    }
    if (!this.#isActive) void this.#run();
  }

  /** Returns the digest of the first state without a pause, because the node has not started yet. Only a checkpoint reports a failure. */
  firstDigest(parts: Iterable<Uint8Array | DividedPart>): Digest | undefined {
    // The application's digest may also cover the locks and maps, so it counts only in round 0.
    if (this.#own !== undefined) return this.#ownDigest(this.#own, 0, () => {});
    const builder = new DigestBuilder();
    try {
      Array.from(adding(parts, builder));
      return builder.digest;
    } catch {
      return undefined;
    }
  }

  #ownDigest(
    own: NonNullable<OwnDigest>,
    round: RoundNum,
    reportError: InternalHost['reportError'],
  ): Digest | undefined {
    let digest: Digest | undefined;
    const look = (state: unknown, at: RoundNum): void => {
      if (at !== round) return;
      try {
        digest = new DigestBuilder().add(own(state as never)).digest;
      } catch (error) {
        reportError('digest', error);
      }
    };
    // A stale read calls its function before it returns.
    this.#host.node.read(look, { consistency: 'stale' }).catch(() => {});
    return digest;
  }

  async #run(): Promise<void> {
    this.#isActive = true;
    for (let job = this.#next; job !== undefined; job = this.#next) {
      this.#running = job;
      this.#next = undefined;
      const digest = await this.#digestOf(job);
      // If this job is no longer running, `end` has cancelled it and has already called `done`.
      if (this.#running !== job) continue;
      this.#running = undefined;
      job.done(digest);
    }
    this.#isActive = false;
  }

  async #digestOf(job: Job): Promise<Digest | undefined> {
    const { clock, reportError } = this.#host;
    const begunAt = clock.now();
    while (this.#running === job && !job.prepare()) await this.#pauses.pause(0);
    // No entry could be applied during the preparation, so all of its time counts as work.
    let workMs = clock.now() - begunAt;
    await this.#pauses.pause(this.#staggerMs());
    const slices = new WorkSlices(this.#pauses);
    try {
      while (this.#running === job) {
        const before = clock.now();
        const { done = false, value } = job.steps.next();
        workMs += clock.now() - before;
        if (done) {
          this.workMs = Math.min(workMs, Math.max(this.#measuredMs, firstWorkMsMax));
          this.#measuredMs = workMs;
          return job.builder.digest;
        }
        await slices.next(value as number);
      }
    } catch (error) {
      reportError('state.freeze', error);
    }
    return undefined;
  }

  /** Returns this node's delay before it encodes a large state. The delays are staggered, so that the nodes do not all work at the same time. */
  #staggerMs(): number {
    const { members, id } = this.#host.node;
    const rank = members.all
      .map((member) => member.id)
      .sort()
      .indexOf(id);
    return Math.max(0, rank) * this.workMs * 2;
  }
}
