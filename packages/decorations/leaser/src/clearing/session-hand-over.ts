import type { Channel, DueTimer, NodeId } from '@paxakos/core/contracts';
import { type InternalHost, markedVersionOf } from '@paxakos/core/internal';
import { backoff, never } from '@paxakos/core/plugin-kit';
import type { EndEntry } from '../table/lease-entry.ts';
import type { LeaseTable } from '../table/lease-table.ts';

/** The delay between different nodes' attempts to end a session, in milliseconds. */
const staggerMs = 100;
/** The maximum length of a session id, in bytes. */
const sessionBytesMax = 4_096;
const retry = backoff({ elapsedMsMax: 1_000 });

/**
 * Frees the leases of a node that stops. That node can no longer append anything, so it sends its session ids to the other members. The
 * leader then ends those sessions. Failing that, the other members try in turn. If all messages are lost, the sessions are cleared
 * after they have expired.
 */
export class SessionHandOver {
  readonly #host: InternalHost;
  readonly #table: () => LeaseTable | undefined;
  readonly #nextId: () => string;
  readonly #channel: Channel;
  /** The sessions that stopping nodes have announced as ended. Each maps to the time at which this node removes it, if it is still in the table. */
  readonly #ended = new Map<string, number>();
  readonly #timer: DueTimer;
  /** The running attempt of this node to replace the stopped leader. All sessions that wait for it share this promise. */
  #bid: Promise<unknown> | undefined;

  constructor(host: InternalHost, table: () => LeaseTable | undefined, nextId: () => string) {
    this.#host = host;
    this.#table = table;
    this.#nextId = nextId;
    this.#channel = host.channel('ended');
    const format = host.format('leaseHandOver');
    this.#channel.onMessage((sender, bytes) => {
      if (format.accepts(sender.id, markedVersionOf(bytes))) this.#receive(sender.id, bytes);
    });
    const dueAt = (): number => Math.min(Number.POSITIVE_INFINITY, ...this.#ended.values());
    this.#timer = host.dueTimer(dueAt, () => this.#endDue());
  }

  /** Tells the other members that a session of this node has ended. */
  announce(session: string): void {
    this.#channel.send(this.#host.node.members.all, new TextEncoder().encode(session));
  }

  #receive(sender: NodeId, bytes: Uint8Array): void {
    if (bytes.length > sessionBytesMax) return;
    const session = new TextDecoder().decode(bytes);
    // A node may only end its own sessions.
    if (this.#table()?.session(session)?.holder !== sender || this.#ended.has(session)) return;
    const { clock, node } = this.#host;
    const voters = node.members.all.filter(({ id, votes }) => votes !== false && id !== sender).map(({ id }) => id);
    const index = voters.indexOf(node.id);
    if (index < 0) return;
    // If the sender was the leader, the first of the remaining voters acts immediately.
    const rank = node.status === 'leading' ? 0 : index + (node.leader === sender ? 0 : 1);
    this.#ended.set(session, clock.now() + rank * staggerMs);
    this.#endDue();
    this.#timer.arm();
  }

  #endDue(): void {
    const now = this.#host.clock.now();
    for (const [session, at] of this.#ended) {
      if (at > now) continue;
      this.#ended.delete(session);
      const holder = this.#table()?.session(session)?.holder;
      if (holder !== undefined) void this.#end(session, holder);
    }
  }

  async #end(session: string, holder: NodeId): Promise<void> {
    const { appendNoop, node } = this.#host;
    const isLeading = node.status === 'leading';
    const entry: EndEntry = { id: this.#nextId(), type: 'lease/end', version: 1, session };
    try {
      if (!isLeading && node.leader === holder) {
        // This node must lead before it appends the entry. Otherwise, `delegation` would send the entry to the stopped leader.
        this.#bid ??= appendNoop({ retry }).finally(() => {
          this.#bid = undefined;
        });
        await this.#bid;
      }
      await node.append(entry, isLeading ? { leadership: 'require', retry: never } : { retry });
    } catch {
      // Another member ends the session, or the session expires.
    }
  }
}
