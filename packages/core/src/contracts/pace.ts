import type { NodeId } from './numbers.ts';

/**
 * The latencies of the cluster, as this node measures them. Default timeouts grow with these values, but safety never depends on them. Each is
 * in milliseconds, and is 0 if nothing was measured in the last minute.
 */
export interface Pace {
  /**
   * The time until a write of this node is durable. While a slow write is pending, the value grows with its age, up to twice `tuning.persistMsMax`.
   */
  readonly syncMs: number;
  /** The time until the leader answers a message that needs no write. On the leader, or if there is no leader, the time until a majority answers. */
  readonly roundTripMs: number;
  /** The time from a proposal to its commit. It is at least `syncMs` plus `roundTripMs`. */
  readonly roundMs: number;
  /** Records a round trip to a member. The member must have answered immediately, and its answer must identify the request. */
  noteRoundTrip(member: NodeId, ms: number): void;
}
