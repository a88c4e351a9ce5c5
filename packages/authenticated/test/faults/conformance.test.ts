// Runs the transport suite over the in-memory network: with frames that all receivers share, and with frames that are overwritten
// after delivery.
import { type TransportCapability, type TransportFixture, transportCases } from '@paxakos/conformance/transport';
import { memoryNetwork } from '@paxakos/core/memory';
import test from 'ava';
import { type AuthenticatedOptions, authenticated, type KeyPair, newKey, newKeyPair } from '../../src/index.ts';

/** With `hasNodeKeys`, each node has its own key pair. Otherwise, all nodes share the same keys. */
function memoryFixture(scribbles: boolean, hasNodeKeys: boolean): TransportFixture {
  const network = memoryNetwork({ scribbles });
  const keys = [newKey(), newKey()];
  const pairs = new Map<string, KeyPair>();
  const publicKeys: Record<string, string> = {};
  const optionsOf = (id: string): AuthenticatedOptions => {
    if (!hasNodeKeys) return { keys };
    const { privateKey, publicKey } = pairs.get(id) ?? newKeyPair();
    pairs.set(id, { privateKey, publicKey });
    publicKeys[id] = publicKey;
    return { privateKey, publicKeys };
  };
  return {
    node: (id) => ({ info: { id }, transport: authenticated(network.transport(id), optionsOf(id)) }),
    resources: () => process.getActiveResourcesInfo(),
    async [Symbol.asyncDispose]() {},
  };
}

// Each receiver decrypts into its own copy, whatever the inner transport does.
const capabilities: readonly TransportCapability[] = ['ordered', 'multiCluster', 'resources', 'privateFrames'];

for (const [name, scribbles, hasNodeKeys] of [
  ['shared frames', false, false] as const,
  ['overwritten frames', true, false] as const,
  ['overwritten frames, a key for each node', true, true] as const,
]) {
  const senders = hasNodeKeys ? (['provesSenders'] as const) : [];
  for (const each of transportCases(() => memoryFixture(scribbles, hasNodeKeys), [...capabilities, ...senders])) {
    test.serial(`memory, ${name}: ${each.title}`, (t) => t.notThrowsAsync(each.run()));
  }
}
