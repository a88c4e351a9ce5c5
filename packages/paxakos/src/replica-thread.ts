// The program of the thread on which a replica hosts its member. Applications use `startReplica`.
import { type MessagePort, parentPort } from 'node:worker_threads';
import { type HostContext, hostMember } from './replica/hosting/host-member.ts';
import type { TakeoverState } from './replica/hosting/takeover.ts';
import { boundGarbage } from './replica/thread/bound-garbage.ts';
import { portableOf } from './replica/thread/portable-error.ts';
import { remoteSchemas } from './replica/thread/remote-schemas.ts';
import { type ThreadMessage, threadVersion } from './replica/thread/thread-messages.ts';
import type { ThreadTask } from './replica/thread/thread-task.ts';

const post = (message: ThreadMessage): void => {
  parentPort?.postMessage(message);
};
const portable = (error: unknown) => (error === undefined ? undefined : portableOf(error));

/** Hosts the member until the parent asks for the stop. The thread never waits for its parent, whose event loop may be blocked. */
export async function runThread(version: number, task: unknown, functions?: object): Promise<void> {
  if (version !== threadVersion) throw new Error('it belongs to another release of paxakos');
  boundGarbage();
  const stopping = new AbortController();
  const connected = new AbortController();
  parentPort?.on('message', (message) => (message === 'stop' ? stopping : connected).abort());
  post({ type: 'loaded' });
  const log: HostContext['log'] = (level, message, { code, peer, err }) =>
    post({ type: 'log', level, message, details: { code, peer }, error: portable(err) });
  const report = ({ error, ...state }: TakeoverState & { readonly error?: Error }): void =>
    post({ type: 'state', state, error: portable(error) });
  const context = { log, signal: stopping.signal, connected: connected.signal, report };
  const { checkedMaps, member, ...location } = task as ThreadTask;
  const { definition, schemaPort } = functions as { readonly definition?: object; readonly schemaPort: MessagePort };
  const maps = { ...member.maps, ...remoteSchemas(schemaPort, checkedMaps) };
  const failure = await hostMember({ ...location, member: { ...member, maps, member: definition } }, context).catch(
    portable,
  );
  post({ type: 'ended', error: failure ?? undefined });
}
