import type { ClusterId, Member, NodeId, Participation, Status } from '@paxakos/core';
import { reasonOf } from '@paxakos/core/internal';
import type { DemoNode } from './demo-node.ts';

/** The response to `GET /status`. */
export interface NodeStatus {
  readonly id: string;
  readonly pid: number;
  readonly status: Status;
  readonly participation: Participation['type'];
  /** The last round that the node has applied. */
  readonly round: number;
  /** The node knows that all rounds up to this one are committed. */
  readonly committed: number;
  readonly leader?: string;
  /** The cluster id. Missing until the node knows it. */
  readonly clusterId?: ClusterId;
  /** The founders that this node has not met yet. Missing once the cluster is founded. */
  readonly waitingFor?: readonly NodeId[];
  /** The members of the cluster, according to the log. */
  readonly members: readonly Member[];
  /** The calculator's value, and the number of applied operations. Missing if the node has no state. */
  readonly value?: number;
  readonly applied?: number;
  /** The number of operations that this process has acknowledged. */
  readonly appended: number;
  readonly failure?: string;
}

export async function statusOf(node: DemoNode, appended: number): Promise<NodeStatus> {
  const { id, status, participation, round, committed, leader, members, failure, clusterId, waitingFor } = node;
  const read = ({ value, applied }: { value: number; applied: number }) => ({ value, applied });
  const state = await node.read(read, { consistency: 'stale' }).catch(() => ({}));
  return {
    id,
    pid: process.pid,
    status,
    participation: participation.type,
    round,
    committed,
    ...(leader === undefined ? {} : { leader }),
    ...(clusterId === undefined ? {} : { clusterId }),
    ...(waitingFor.length === 0 ? {} : { waitingFor }),
    members: members.all,
    ...state,
    appended,
    ...(failure === undefined ? {} : { failure: reasonOf(failure) }),
  };
}
