import { isPaxakosError } from '@paxakos/core';
import { reasonOf } from '@paxakos/core/internal';
import { escapeText } from '@paxakos/settings';
import { UsageError } from '../../command-error.ts';
import type { BusSetting } from '../bus-setting.ts';
import { type DemoNodeOptions, startDemoNode } from './demo-node.ts';
import { NodeServer } from './node-server.ts';

/** A message from a node's process to its parent. */
export type NodeReport =
  | { readonly type: 'ready'; readonly url: string; readonly page?: string | undefined }
  | { readonly type: 'event'; readonly text: string }
  | { readonly type: 'refused'; readonly code: string; readonly reason: string };

/** The options of `runNode`. */
export interface RunNodeOptions extends Omit<DemoNodeOptions, 'bus'> {
  readonly bus: BusSetting;
}

/** A message from the parent to a node's process. */
export interface NodeRequest {
  readonly type: 'stop';
}

/**
 * Runs one node in this process until its parent or a signal stops it. Resolves to the exit code.
 *
 * If the parent dies, the process exits immediately. That is safe, because the node has already written its Paxos promises to disk.
 */
export async function runNode(id: string, { directory, bus, ...options }: RunNodeOptions): Promise<number> {
  const stopped = Promise.withResolvers<number>();
  const stop = (): void => stopped.resolve(0);
  process.on('SIGTERM', stop);
  // In a terminal, Ctrl-C reaches this process and its parent. This process ignores it, because the parent then stops all nodes
  // cleanly.
  process.on('SIGINT', process.send === undefined ? stop : () => {});
  process.on('disconnect', () => process.exit(1));
  endIfOrphaned();
  process.on('message', (request: NodeRequest) => request.type === 'stop' && stop());
  try {
    await bus.check(directory);
    const node = await startDemoNode(id, { ...options, directory, bus: bus.addressIn(directory) });
    endIfOrphaned();
    node.on('failure', ({ error }) => {
      report({ type: 'event', text: `failed: ${reasonOf(error)}` });
      stopped.resolve(1);
    });
    node.on('hookError', ({ hook, error }) => report({ type: 'event', text: `${hook} failed: ${reasonOf(error)}` }));
    node.on('eject', ({ reason }) => report({ type: 'event', text: `ejected its state: ${reasonOf(reason)}` }));
    node.on('founding', ({ waitingFor }) => {
      if (waitingFor.length > 0) report({ type: 'event', text: `waiting for the founders ${waitingFor.join(', ')}` });
    });
    node.on('statusChange', ({ from, to }) => report({ type: 'event', text: `${from} → ${to}` }));
    node.on('trouble', ({ trouble: { type, peer, reason = 'no reason given' } }) => {
      if (type === 'slow' || type === 'recovered') return report({ type: 'event', text: reason });
      // Only bus-wide problems are reported. If a single node goes down, the demonstration already sees that node's process exit.
      if (peer !== undefined || (type !== 'disconnected' && type !== 'reconnected')) return;
      report({ type: 'event', text: type === 'reconnected' ? 'the bus is back' : `the bus is gone: ${reason}` });
    });
    node.on('install', ({ round }) => {
      report({ type: 'event', text: `installed a snapshot of round ${round.toLocaleString('en')}` });
    });
    const server = new NodeServer(node);
    const url = await server.listen();
    await directory.writeUrl(id, url);
    report({ type: 'ready', url, page: node.admin?.url });
    if (process.send === undefined) console.error(`node ${id} serves ${url}`);
    const code = await stopped.promise;
    await server.close();
    await node.stop();
    return code;
  } catch (error) {
    const code = isPaxakosError(error) ? error.code : 'FAILED';
    const reason = reasonOf(error);
    report({ type: 'refused', code, reason });
    const isOfBus = code === 'PAXAKOS_TRANSPORT' || code === 'PAXAKOS_INVALID';
    if (process.send === undefined)
      console.error(`paxakos node: ${escapeText(isOfBus ? bus.error(reason).message : reason)}`);
    return error instanceof UsageError ? 2 : 1;
  }
}

/**
 * Exits if the parent died before the `disconnect` listener was added. `process.connected` is `undefined` if the process was
 * started from a shell. In that case, the process does not depend on its parent.
 */
function endIfOrphaned(): void {
  if (process.connected === false) process.exit(1);
}

function report(message: NodeReport): void {
  if (process.send === undefined && message.type === 'event') console.error(escapeText(message.text));
  if (process.connected) process.send?.(message);
}
