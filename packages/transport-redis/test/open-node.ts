import { livenessMs, type OpenTransport, openTransport } from '@paxakos/testing';
import type { ExecutionContext } from 'ava';
import { type RedisTransport, type RedisTransportOptions, redisTransport } from '../src/index.ts';

export { assertSoon as until, livenessMs, reach } from '@paxakos/testing';

export type OpenNode = OpenTransport<RedisTransport>;

export async function openNode(
  t: ExecutionContext,
  id: string,
  options: RedisTransportOptions,
  cluster = 'main',
): Promise<OpenNode> {
  return await openTransport(t, id, redisTransport({ openMsMax: livenessMs, ...options }), cluster);
}
