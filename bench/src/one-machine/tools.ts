import type { RedisServer } from '@paxakos/servers';
import type { Participant, Scheduler } from '../participant.ts';
import { startSyncedRedis } from '../peers/servers.ts';
import { type Remote, startRemote } from '../remote.ts';
import type { Scope } from '../scope.ts';

export const toolNames = ['replica', 'Redis with syncs', 'proper-lockfile', 'BullMQ'] as const;
export type ToolName = (typeof toolNames)[number];

/** A row of the comparison. It has no cell for a tool that lacks the feature, or is not installed. */
export interface Row {
  readonly title: string;
  readonly cells: Partial<Record<ToolName, string>>;
}

/** A tool with its data in one directory. */
export interface Installation<Process = Participant> {
  readonly server?: RedisServer;
  /** Starts a further process. Resolves when it has taken a lock, or when its worker is ready. */
  readonly join: () => Promise<Remote<Process>>;
}

type Install<Process = Participant> = (scope: Scope, directory: string) => Promise<Installation<Process>>;

async function afterLock<Process extends Remote<Participant>>(starting: Promise<Process>): Promise<Process> {
  const started = await starting;
  await started.run('lock', { inFlight: 1, operations: 1 });
  return started;
}

export const schedulers: Readonly<Record<'replica' | 'BullMQ', Install<Participant & Scheduler>>> = {
  replica: async (scope, directory) => ({ join: () => afterLock(startRemote(scope, 'replica', directory)) }),
  async BullMQ(scope, directory) {
    const server = await startSyncedRedis(scope, directory);
    return { server, join: () => startRemote(scope, 'bullmq', server.url) };
  },
};

export const tools: Readonly<Record<ToolName, Install>> = {
  ...schedulers,
  async 'Redis with syncs'(scope, directory) {
    const server = await startSyncedRedis(scope, directory);
    return { server, join: () => afterLock(startRemote(scope, 'redlock', [server.url])) };
  },
  'proper-lockfile': async (scope, directory) => ({ join: () => afterLock(startRemote(scope, 'lockfile', directory)) }),
};
