import { type AuthenticatedTransport, authenticated, newKey, newKeyPair } from '@paxakos/authenticated';
import { memoryNetwork } from '@paxakos/core/memory';

// `authenticated` wraps any transport, here one in memory. Pass the wrapped transport to `createNode`.
const network = memoryNetwork();

// Each node has its own key pair. The private key stays with its node, and every node lists all public keys.
const [a, b, c] = [newKeyPair(), newKeyPair(), newKeyPair()];
const publicKeys: Record<string, string> = { a: a.publicKey, b: b.publicKey, c: c.publicKey };
export const transport: AuthenticatedTransport = authenticated(network.transport('a'), {
  privateKey: a.privateKey,
  publicKeys,
});

// Before node d starts, add its public key on every running node. The transport reads this object on each use.
publicKeys.d = newKeyPair().publicKey;

// Alternatively, all nodes share one secret key. To change it, list the old and the new key for a while: the first one encrypts,
// and both decrypt.
const [key, next] = [newKey(), newKey()];
export const shared: AuthenticatedTransport = authenticated(network.transport('b'), { key });
export const changing: AuthenticatedTransport = authenticated(network.transport('c'), { keys: [key, next] });
