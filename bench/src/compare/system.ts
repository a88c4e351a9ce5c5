import type { ServerProcess } from '@paxakos/servers';
import type { NodeStatus } from '../node-status.ts';
import type { Participant } from '../participant.ts';
import type { Remote } from '../remote.ts';
import type { Crowd } from './coordinator.ts';

/** The process in which a load runs. A `member` is the first leader, and stays the same process if the leader changes. */
export type Place = 'leader' | 'follower' | 'member' | 'client';
export type Driver = Participant | Remote<Participant>;
export type Roles = Readonly<Partial<Record<'leader' | 'follower' | 'follower2' | 'client', Driver>>>;

/** The running nodes of a system, and perhaps a client. */
export interface System {
  /** Returns the processes of Node.js by the role that each has now. */
  roles(): Promise<Roles>;
  /** The other processes. */
  readonly servers?: readonly ServerProcess[];
  /** Only a cluster of this library has statuses. */
  statuses?(): Promise<readonly NodeStatus[]>;
  readonly member?: Driver;
  gather?(place: Place, crowd: Crowd): Promise<void>;
}
