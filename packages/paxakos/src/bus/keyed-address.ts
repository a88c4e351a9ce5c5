// TCP proves the key of a bus address in its handshake. Every other bus has no key of its own, so `authenticated` seals its frames with it.
import { createHash } from 'node:crypto';
import type { Transport } from '@paxakos/core';
import { cleanSetting, readSwitch } from '@paxakos/settings';
import { keyIn, keyParameters } from '@paxakos/settings/internal/bus-access';

/** A transport that seals its frames with the key of its address. */
export interface KeyedTransport extends Transport {
  readonly inner: Transport;
}

/** Matches the keys that `authenticated` takes as they are, such as those of `paxakos key`. */
const keyOf32Bytes = /^([\da-f]{64}|[\w+/-]{43}=?)$/i;

/** Returns the query of a bus address, with the names of a key in their usual spelling. */
export function queryOf(address: string): URLSearchParams {
  const spelled = (given: string): string =>
    [...keyParameters, 'insecure'].find((name) => name.toLowerCase() === given.trim().toLowerCase()) ?? given;
  const given = new URLSearchParams(/\?(.*)/s.exec(address)?.[1]);
  return new URLSearchParams(
    Array.from(given, ([name, value]): [string, string] => [spelled(name), cleanSetting(value)]),
  );
}

/** Creates the transport for an address with `create`, and seals it if the address has a key. */
export async function withKey(address: string, create: (address: string) => Promise<Transport>): Promise<Transport> {
  const query = queryOf(address);
  const parameters = Object.fromEntries(query);
  // The bus of a third party may have a `keyFile` of its own.
  const isSealed = /^(nats|rediss?|zmq)[+:]/.test(address) || (query.has('sharedKey') && !/^tcp[+:]/.test(address));
  const text = isSealed ? keyIn(parameters) : undefined;
  if (text === undefined) return await create(address);
  for (const name of keyParameters) query.delete(name);
  const inner = await create(address.replace(/\?.*/s, () => (query.size === 0 ? '' : `?${query.toString()}`)));
  const { authenticated } = await import('@paxakos/authenticated');
  const key = keyOf32Bytes.test(cleanSetting(text)) ? text : createHash('sha256').update(cleanSetting(text)).digest();
  return Object.assign(authenticated(inner, { key, insecure: readSwitch({ parameters }, 'insecure') }), { inner });
}
