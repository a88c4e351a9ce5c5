// Judges who can reach the address at which a node listens: too many, or too few.
import { lookup } from 'node:dns/promises';
import { isIP } from 'node:net';
import { InvalidError } from '@paxakos/core/contracts';
import { showText } from '@paxakos/settings';
import { isLoopback } from '@paxakos/settings/internal';
import { keyRemedy } from '@paxakos/settings/internal/bus-access';
import { cannotListen } from './listen-at.ts';
import { type Endpoint, endpointText } from './parse-endpoint.ts';

/** Rejects if other machines can reach the endpoint. Call it for a node that would admit anyone. */
export async function checkOnlyLocal(endpoint: Endpoint): Promise<void> {
  if ('path' in endpoint) return;
  // `listen` resolves a name with the same call.
  const { address } = await lookup(endpoint.host).catch(async (cause: unknown) => {
    throw await cannotListen(endpoint, cause);
  });
  if (isLoopback(address)) return;
  const problem = `would listen at ${endpointText(endpoint)} without a key or TLS, so other machines could read and change all data`;
  const remedy = `${keyRemedy}. If you have set no bus address, it is ${endpointText(endpoint)}. The options of tcpTransport() are key and insecure`;
  throw new InvalidError('transport', undefined, remedy, problem);
}

/** Explains that a node listens on loopback, perhaps against its intention: Debian maps a machine's own name to 127.0.1.1. */
export function loopbackProblemOf(wanted: Endpoint, actual: Endpoint): string | undefined {
  if ('path' in wanted || 'path' in actual || !isLoopback(actual.host)) return undefined;
  const start = 'this member listens only on loopback';
  if (isIP(wanted.host) !== 0)
    return `${start}, at ${actual.host}: write the IP address of its machine in the bus address`;
  const cause = `its name ${showText(wanted.host)} resolves to ${actual.host} here`;
  return `${start}, because ${cause}: write IP addresses in the bus address, or correct /etc/hosts on each machine`;
}
