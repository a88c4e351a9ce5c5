/** One position in the log; an integer from 1 to `Number.MAX_SAFE_INTEGER`. Also known as a slot or an instance. */
export type RoundNum = number;

/** Consecutive rounds, both ends included. */
export interface RoundRange {
  readonly from: RoundNum;
  readonly to: RoundNum;
}

/** Identifies a node within its cluster: 1 to 85 characters. */
export type NodeId = string;

/**
 * Identifies an incarnation, which is a node together with the promises that it remembers: 32 lower-case hexadecimal digits.
 *
 * A node with durable storage keeps its incarnation across restarts. A node that loses its storage gets a new one (rule P10).
 */
export type IncarnationId = string;

/** Identifies a life, which is one run of a node's process: 32 lower-case hexadecimal digits. */
export type LifeId = string;

/**
 * Identifies a cluster: 32 lower-case hexadecimal digits, derived from its founding (rule P13).
 *
 * Two clusters never share an id, even if they have the same name and members, because each founding has new incarnations.
 */
export type ClusterId = string;

/**
 * Decides who may propose. Also known as a ballot or a proposal number. Numbers are ordered by `counter`, then by `node`, then by `life`.
 * Each number contains its proposer's life id, so no other process ever uses the number, not even one with a copy of the proposer's storage
 * (rule P4; Paxos Made Live, section 4.1).
 */
export interface CoordNum {
  readonly counter: number;
  readonly node: NodeId;
  readonly life: LifeId;
}
