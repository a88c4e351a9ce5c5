/// <reference types="node" />
/** The rule that every bus follows: beyond loopback, it needs a key, a login, a certificate or `insecure`. This code needs Node.js. */
import { lookup } from 'node:dns';
import { readFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { InvalidError, showText } from '@paxakos/core/contracts';
import { isLoopback } from './host.ts';
import { plusRemedy, showPath } from './show-path.ts';

export const keyLengthMin = 32;

/** The parameters with which a bus address gives the key of its cluster: in a file, or literally. */
export const keyParameters = ['keyFile', 'sharedKey'] as const;

/** Does not say `npx`: where only a transport is installed, that command would fetch and run someone else's package. */
export const keyRemedy: string =
  'run "paxakos key bus.key", give that file to each member and client, and add ?keyFile=bus.key to the bus address. ' +
  'If the cluster already runs without a key, add ?keyFile=bus.key&insecure, and remove &insecure once every process has the key';

/** Returns the key that the parameters of a bus address give. Throws an `InvalidError` that names the file, and never shows the key. */
export function keyIn({ keyFile, sharedKey }: Readonly<Partial<Record<string, string>>>): string | undefined {
  if (keyFile === undefined) return sharedKey === undefined ? undefined : checkedKey('address: sharedKey', sharedKey);
  if (sharedKey !== undefined)
    throw new InvalidError('address: keyFile', undefined, 'remove one of them', 'and sharedKey are both set');
  return checkedKey('address: keyFile', readKeyFile(keyFile), `is ${showText(keyFile)}, which `);
}

/** Returns `key`, or throws an `InvalidError` if it is too short. `origin` begins the description of the problem. */
export function checkedKey(option: string, key: string, origin = ''): string {
  if (key.length >= keyLengthMin) return key;
  const problem = key === '' ? 'is empty' : `has fewer than ${keyLengthMin} characters`;
  throw new InvalidError(option, undefined, 'use a key that "paxakos key" has written', origin + problem);
}

function readKeyFile(path: string): string {
  try {
    return readFileSync(path, 'utf8').trim();
  } catch (error) {
    const folder = path.startsWith('/') ? '' : ` in ${showText(process.cwd())}`;
    const problem = `is ${showPath(path)}, which cannot be read (${(error as NodeJS.ErrnoException).code})${folder}`;
    const remedy = `pass the path of a file that contains the key, such as one from "paxakos key bus.key"${plusRemedy(path)}`;
    throw new InvalidError('address: keyFile', undefined, remedy, problem);
  }
}

/**
 * Rejects with an `InvalidError` unless all these hosts mean loopback. Call it for a transport that has no login. A name that does not resolve is
 * refused too, because it may lead to another machine a moment later.
 */
export async function checkLocalBroker(broker: string, hosts: readonly string[]): Promise<void> {
  for (const host of hosts) {
    // Sockets resolve a name with this function.
    const found = await promisify(lookup)(host, { all: true }).catch(() => []);
    if (found.length > 0 && found.every(({ address }) => isLoopback(address))) continue;
    const problem = `would use the ${broker} server at ${showText(host)} without a login, a client certificate or a key, so whoever reaches that server could read and change all data`;
    const remedy = `add a login, or ${keyRemedy}. A transport object takes the option insecure, or the wrapper authenticated()`;
    throw new InvalidError('transport', undefined, remedy, problem);
  }
}
