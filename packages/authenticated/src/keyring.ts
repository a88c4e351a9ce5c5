import type { KeyObject } from 'node:crypto';
import type { NodeId } from '@paxakos/core/contracts';
import { receiversMax } from './sealed-frame.ts';
import { SharedKey } from './shared-key.ts';

/** The keys that a node shares with others. To seal a frame is to encrypt and authenticate it. */
export interface Keyring {
  /** The maximum number of receivers of one sealed frame. */
  readonly receiversMax: number;
  /** Returns the key that seals frames to a node, or undefined if the two nodes share no key. */
  sealingKey(receiver: NodeId): SharedKey | undefined;
  /** Returns the key that matches a received frame's key id, or undefined if this node has no such key. */
  openingKey(keyId: number): SharedKey | undefined;
}

/** Creates the keyring for a node in a cluster. */
export type KeyringFactory = (self: NodeId, cluster: string) => Keyring;

/** The keys that all nodes of a cluster share. The first key encrypts outgoing frames, and any of the keys can decrypt incoming frames. */
export class ClusterKeys implements Keyring {
  readonly receiversMax: number = receiversMax;
  readonly #sealing: SharedKey | undefined;
  readonly #keys: ReadonlyMap<number, SharedKey>;

  constructor(secrets: readonly KeyObject[], cluster: string) {
    const keys = secrets.map((secret) => new SharedKey(secret, cluster));
    this.#sealing = keys[0];
    this.#keys = new Map(keys.map((key) => [key.id, key]));
  }

  sealingKey(): SharedKey | undefined {
    return this.#sealing;
  }

  openingKey(keyId: number): SharedKey | undefined {
    return this.#keys.get(keyId);
  }
}
