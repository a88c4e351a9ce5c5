import type { AnyLogEntry } from '../contracts/index.ts';
import type { InternalHost } from '../contracts/internal-host.ts';
import type { Appends } from './append/appends.ts';
import type { NodeParts } from './runtime/node-parts.ts';
import type { SafeVoter } from './runtime/safe-voter.ts';

type Repair = Parameters<InternalHost['onLostWrites']>[0];

/** The note that outlasts a restart between a forced vote and the end of its repairs. Any other content than `repaired` means that they are due. */
const noteName = 'forced-vote';
const [due, repaired] = [1, 0];

/**
 * The node refuses other candidates for at most this many milliseconds. Without a limit, two nodes that are forced at the same time would block each
 * other.
 */
const leadFirstMsMax = 5_000;
const retryMs = 10;

/**
 * Lets the decorations repair what follows from lost entries, such as fencing tokens that would be issued again (H116).
 *
 * A repair must precede the appends that wait on other members, which know nothing of the loss. No majority exists without a forced node. So that node
 * refuses other candidates, and leads first, with the repair at the head of its queue.
 *
 * The decorations add their `repairs` during the installation. The node then calls `load`, `start`, and `afterForcedVote` whenever it is forced.
 */
export class LostWrites {
  readonly repairs: Repair[] = [];
  /** True if this node is the only member, and has started on a copy of its storage. */
  isOnCopy = false;
  /** True if an earlier run was forced to vote, and has ended before its repairs. */
  #wasForced = false;
  readonly #parts: NodeParts;
  readonly #appends: Appends;
  readonly #voter: SafeVoter<AnyLogEntry>;

  constructor(parts: NodeParts, appends: Appends, voter: SafeVoter<AnyLogEntry>) {
    this.#parts = parts;
    this.#appends = appends;
    this.#voter = voter;
  }

  async load(): Promise<void> {
    // If the note cannot be read now, it remains for the next start.
    const note = await this.#parts.options.storage.readNote?.(noteName).catch(() => undefined);
    this.#wasForced = note !== undefined && note[0] !== repaired;
  }

  /** Call it as soon as the node takes part, before it handles an append. */
  start(): void {
    if (this.isOnCopy) this.#repair(async () => await this.#parts.options.storage.acceptCopy?.());
    if (this.#wasForced) this.afterForcedVote();
  }

  /** Repairs what a forced vote may have lost. Call it before the node handles another input. */
  afterForcedVote(): void {
    const { storage } = this.#parts.options;
    // If the note cannot be written, only a restart within the next moments misses the repairs.
    storage.writeNote?.(noteName, Uint8Array.of(due)).catch(() => {});
    this.#repair(async () => await storage.writeNote?.(noteName, Uint8Array.of(repaired)));
  }

  #repair(recordEnd: () => Promise<void>): void {
    const { clock, view } = this.#parts;
    let leadsFirstUntil = this.repairs.length === 0 ? Number.NEGATIVE_INFINITY : clock.now() + leadFirstMsMax;
    this.#voter.wrap((next) => ({
      contemplateCandidate: (candidacy) =>
        candidacy.candidate !== view.self.id && clock.now() < leadsFirstUntil
          ? { vote: 'abstain' }
          : next.contemplateCandidate(candidacy),
    }));
    const run = async (): Promise<void> => {
      await Promise.all(this.repairs.map((repair) => repair((entry) => this.#append(entry))));
      leadsFirstUntil = Number.NEGATIVE_INFINITY;
      await recordEnd();
    };
    // The node has stopped, or its storage fails and reports that. The end is not recorded then, so the next start repeats the repairs.
    run().catch(() => {});
  }

  /** Appends without forwarding the entry to another member, which this node would refuse as a leader. */
  async #append(entry: AnyLogEntry): Promise<void> {
    const appends = this.#appends;
    const append = appends.over(appends.local, false);
    while (appends.refusal === undefined) {
      try {
        const commit = await append(entry, { retry: () => retryMs });
        return void (await commit.applied());
      } catch {
        // Some failures are not retried, as while the node has no state or is passive. A second copy of a repair does no harm.
        await new Promise<void>((resolve) => this.#parts.clock.after(retryMs * 10, resolve));
      }
    }
    throw appends.refusal('unknown');
  }
}
