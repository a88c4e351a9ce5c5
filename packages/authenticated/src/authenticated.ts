import { randomBytes } from 'node:crypto';
import { InvalidError, type Transport } from '@paxakos/core/contracts';
import { realTime } from '@paxakos/core/plugin-kit';
import { type AuthenticatedOptions, readOptions } from './authenticated-options.ts';
import type { AuthenticatedTransport } from './authenticated-transport.ts';
import { SealedTransport } from './sealed-transport.ts';

/** The number of frames after which a session ends. The counter in each frame has 48 bits, so it never overflows. */
const sessionFramesMax = 2 ** 40;

/**
 * Wraps a transport. Every frame is encrypted and authenticated. Each frame is delivered at most once, and only after the sending
 * process has proven that it is running.
 *
 * With `privateKey` and `publicKeys`, each node has its own key pair, and `deliver` receives the proven id of the sender. With
 * `key` or `keys`, every node that has the key can send under any name.
 *
 * The wrapper opens and closes the inner transport. Each frame becomes up to 108 bytes longer. Before two nodes exchange frames, they prove
 * in a handshake that they are running. Frames for a peer are queued until it answers the handshake. The queue holds up to 256 KiB, or a
 * single larger frame. A frame that has waited for more than 1 s is dropped.
 *
 * @param transport - The transport to wrap. Use only the wrapper from then on.
 * @param options - Either a key pair for each node, or a key for the whole cluster. All nodes must use the same kind of keys.
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is invalid. The message names the option and contains no key.
 * @example
 * ```ts
 * const [a, b] = [newKeyPair(), newKeyPair()];
 * const publicKeys = { a: a.publicKey, b: b.publicKey };
 * const transport = authenticated(natsTransport(), { privateKey: a.privateKey, publicKeys }); // on node a
 * ```
 */
export function authenticated(transport: Transport, options: AuthenticatedOptions): AuthenticatedTransport {
  const createKeyring = readOptions(options);
  const { insecure = false } = options;
  if (typeof insecure !== 'boolean') throw new InvalidError('insecure', insecure, 'pass true or false');
  return new SealedTransport(transport, createKeyring, {
    insecure,
    random: randomBytes,
    now: () => realTime.now(),
    sessionFramesMax,
  });
}
