// Judges who can reach the address at which a node listens: too many, or too few.
import { lookup } from 'node:dns/promises';
import { isIP } from 'node:net';
import { InvalidError } from '@paxakos/core/contracts';
import { showText } from '@paxakos/settings';
import { isLoopback } from '@paxakos/settings/internal';
import { cannotListen } from './listen-at.ts';
import { type Endpoint, endpointText } from './parse-endpoint.ts';

// The remedy does not say `npx`: where only this package is installed, that command would fetch and run someone else's package.
const openRemedy = (address: string): string =>
  'run "paxakos key bus.key", give that file to each member and client, ' +
  `and add ?keyFile=bus.key to the bus address, which is ${address} if you have set none. ` +
  'If the cluster already runs without a key, add ?keyFile=bus.key&insecure, and remove &insecure once every process has the key. ' +
  'The options of tcpTransport() are key and insecure';

/** Rejects if other machines can reach the endpoint. Call it for a node that would admit anyone. */
export async function checkOnlyLocal(endpoint: Endpoint): Promise<void> {
  if ('path' in endpoint) return;
  // `listen` resolves a name with the same call.
  const { address } = await lookup(endpoint.host).catch(async (cause: unknown) => {
    throw await cannotListen(endpoint, cause);
  });
  if (isLoopback(address)) return;
  const problem = `would listen at ${endpointText(endpoint)} without a key or TLS, so other machines could read and change all data`;
  throw new InvalidError('transport', undefined, openRemedy(endpointText(endpoint)), problem);
}

/**
 * Explains that a node listens on loopback, although its address has the name of a machine. Debian maps a machine's own name to 127.0.1.1.
 * Returns `undefined` if the node listens elsewhere, or has asked for loopback.
 */
export function loopbackProblemOf(wanted: Endpoint, actual: Endpoint): string | undefined {
  if ('path' in wanted || 'path' in actual || !isLoopback(actual.host)) return undefined;
  if (isIP(wanted.host) !== 0 || /(^|\.)localhost\.?$/i.test(wanted.host)) return undefined;
  const cause = `this member listens only on loopback, because its name ${showText(wanted.host)} resolves to ${actual.host} here`;
  return `${cause}: write IP addresses in the bus address, or correct /etc/hosts on each machine`;
}
