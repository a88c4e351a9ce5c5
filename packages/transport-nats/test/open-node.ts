import { livenessMs, type OpenTransport, openTransport } from '@paxakos/testing';
import type { ExecutionContext } from 'ava';
import { type NatsTransport, type NatsTransportOptions, natsTransport } from '../src/index.ts';

export { assertSoon as until, reach } from '@paxakos/testing';

export type OpenNode = OpenTransport<NatsTransport>;

export async function openNode(
  t: ExecutionContext,
  id: string,
  options: NatsTransportOptions,
  cluster = 'main',
): Promise<OpenNode> {
  return await openTransport(t, id, natsTransport({ openMsMax: livenessMs, ...options }), cluster);
}
