import type { NodeId } from './numbers.ts';

/**
 * How fast the cluster is, as this node measures it. Default time limits follow these figures, and safety never depends on them. Each is in
 * milliseconds, and is 0 if nothing was measured in the last minute.
 */
export interface Pace {
  /** The time until a write of this node is durable. It grows while a write waits, up to twice `tuning.persistMsMax`. */
  readonly syncMs: number;
  /** The time until the leader answers a message that needs no write. On the leader, or without one, the time until a majority does. */
  readonly roundTripMs: number;
  /** The time from a proposal to its commit. It is at least `syncMs` plus `roundTripMs`. */
  readonly roundMs: number;
  /** Adds a measurement. The member must have answered at once, and the answer must identify the message. */
  noteRoundTrip(member: NodeId, ms: number): void;
}
