import type { InternalHost } from '@paxakos/core/internal';
import { backoff } from '@paxakos/core/plugin-kit';
import type { EndEntry, LeaseSession } from '../table/lease-entry.ts';
import type { LeaseTable } from '../table/lease-table.ts';

const checkEveryMs = 200;
/**
 * After this node has caught up, it searches the table this many times for sessions of its former run. A session that reaches the table even later
 * expires like any other.
 */
const checksMax = 300;
/**
 * The maximum length of a storage holder's id, which names the process that has opened the storage. A longer id does not fit into the id of a
 * session.
 */
const holderIdLengthMax = 256;
const retry = backoff({ elapsedMsMax: 1_000 });

/**
 * Ends the lease sessions of this node's former run without waiting for their expiry (H26).
 *
 * A *storage holder* is the process that has the node's storage open. The id of each session names the holder under which the session began. A
 * session is ended only if the storage proves that this very holder has ended. The node's id proves nothing: a process on a copy of the storage has
 * the same id as the original, which may still run.
 */
export class FormerSessions {
  /** The suffix of the ids of all sessions of this run. */
  readonly suffix: string;
  readonly #host: InternalHost;
  readonly #nextId: () => string;
  /** The suffix of the session ids of this node's former run; `undefined` unless the storage proves that this run has ended. */
  readonly #ended: string | undefined;
  readonly #ending = new Set<string>();

  constructor(host: InternalHost, table: () => LeaseTable | undefined, nextId: () => string) {
    const { current, ended } = host.storageHolders ?? {};
    this.#host = host;
    this.#nextId = nextId;
    this.suffix = suffixOf(current) ?? '';
    this.#ended = suffixOf(ended);
    if (this.#ended === undefined) return;
    let checks = 0;
    // The node may learn of the last entries of its former run only after it has caught up.
    host.poll(() => {
      for (const session of table()?.sessions() ?? []) this.endIfFormer(session);
      if (host.node.status === 'leading' || host.node.status === 'following') checks += 1;
      return checks < checksMax ? checkEveryMs : undefined;
    });
  }

  /** Returns true if the session belongs to the former run, and begins to end it. */
  endIfFormer({ session, holder }: Pick<LeaseSession, 'session' | 'holder'>): boolean {
    if (this.#ended === undefined || holder !== this.#host.node.id || !session.endsWith(this.#ended)) return false;
    if (!this.#ending.has(session)) void this.#end(session);
    return true;
  }

  async #end(session: string): Promise<void> {
    const entry: EndEntry = { id: this.#nextId(), type: 'lease/end', version: 1, session };
    this.#ending.add(session);
    try {
      const commit = await this.#host.node.append(entry, { retry });
      await commit.applied();
    } catch {
      // The next check tries again.
    }
    this.#ending.delete(session);
  }
}

/**
 * Returns the suffix that puts a storage holder's id into a session id; `undefined` if there is no holder, or its id is too long. The suffix includes
 * the length of the id, so that it never matches the end of another holder's suffix.
 */
function suffixOf(holder: string | undefined): string | undefined {
  return holder === undefined || holder.length > holderIdLengthMax ? undefined : `@${holder.length}:${holder}`;
}
