import type { CommunicatorTrouble } from '@paxakos/core';
import type { ClusterMaps, Elections, Locks, Presence } from '../src/index.ts';
import { type ClientCluster, startedCluster } from './client-cluster.ts';

export const kinds = ['member', 'client'] as const;

/** The process whose locks a test examines: the member a, or a client of it. */
export interface LockUser {
  readonly cluster: ClientCluster;
  readonly id: string;
  readonly locks: Locks;
  readonly elections: Elections;
  readonly presence: Presence;
  readonly maps: ClusterMaps<{ readonly config: unknown }>;
  /** The troubles of its locks and elections. */
  readonly troubles: readonly CommunicatorTrouble[];
  stop(this: void): Promise<unknown>;
  sleep(this: void, ms: number): Promise<void>;
}

export async function lockUser(kind: (typeof kinds)[number], cluster?: ClientCluster): Promise<LockUser> {
  cluster ??= await startedCluster();
  const user = kind === 'member' ? cluster.node('a') : await cluster.connect('w', 'a');
  const troubles: CommunicatorTrouble[] = [];
  const note = ({ trouble }: { readonly trouble: CommunicatorTrouble }): void => {
    if (['lost', 'deadlock', 'warning'].includes(trouble.type)) troubles.push(trouble);
  };
  if ('round' in user) user.on('trouble', note);
  else user.on('trouble', note);
  const clock = cluster.clock.view();
  const { id, locks, elections, maps, presence } = user;
  const sleep = (ms: number): Promise<void> => new Promise((resolve) => void clock.after(ms, resolve));
  return { cluster, id, locks, elections, maps, presence, troubles, stop: () => user.stop(), sleep };
}

export function aborted(signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => (signal.aborted ? resolve() : signal.addEventListener('abort', () => resolve())));
}
