import { createSecretKey, type KeyObject } from 'node:crypto';
import type { NodeId } from '@paxakos/core/contracts';
import { type KeyMaterial, keyBytesOf } from './key-material.ts';
import { agreedSecret } from './key-pair.ts';
import type { Keyring } from './keyring.ts';
import { SharedKey } from './shared-key.ts';

/** The public key of each node, by id. */
export type PublicKeys = Readonly<Record<NodeId, KeyMaterial>>;

interface Agreed {
  readonly material: KeyMaterial;
  /** The key that this node shares with the peer; undefined if `material` is not a valid public key. */
  readonly key: SharedKey | undefined;
}

/**
 * The keys that a node shares with its peers, one for each peer. Only the two nodes that share a key can compute it, so no third node can
 * pose as either of them. A frame for several nodes is sealed once per receiver.
 *
 * `publicKeys` is read on each use, so keys can be added, removed and replaced at any time.
 */
export class NodeKeys implements Keyring {
  readonly receiversMax = 1;
  readonly #privateKey: KeyObject;
  readonly #publicKeys: PublicKeys;
  readonly #self: NodeId;
  readonly #cluster: string;
  readonly #agreed = new Map<NodeId, Agreed>();
  readonly #keys = new Map<number, SharedKey>();

  constructor(privateKey: KeyObject, publicKeys: PublicKeys, self: NodeId, cluster: string) {
    this.#privateKey = privateKey;
    this.#publicKeys = publicKeys;
    this.#self = self;
    this.#cluster = cluster;
  }

  sealingKey(receiver: NodeId): SharedKey | undefined {
    const isListed = receiver !== this.#self && Object.hasOwn(this.#publicKeys, receiver);
    const material = isListed ? this.#publicKeys[receiver] : undefined;
    const known = this.#agreed.get(receiver);
    if (known?.material === material) return known?.key;
    if (known?.key !== undefined) this.#keys.delete(known.key.id);
    this.#agreed.delete(receiver);
    if (material === undefined) return undefined;
    const key = this.#agree(receiver, material);
    this.#agreed.set(receiver, { material, key });
    if (key !== undefined) this.#keys.set(key.id, key);
    return key;
  }

  openingKey(keyId: number): SharedKey | undefined {
    // An unknown key id may belong to a public key that was added recently.
    if (!this.#keys.has(keyId)) for (const id of Object.keys(this.#publicKeys)) this.sealingKey(id);
    const key = this.#keys.get(keyId);
    // The public key may have been removed or replaced after this key was derived from it.
    return key?.owner !== undefined && this.sealingKey(key.owner) === key ? key : undefined;
  }

  #agree(peer: NodeId, material: KeyMaterial): SharedKey | undefined {
    const publicKey = keyBytesOf(material);
    const secret = publicKey && agreedSecret(this.#privateKey, publicKey);
    if (secret === undefined) return undefined;
    // The scope contains both ids. So even if the same public key is listed under two ids, frames for these ids are sealed with
    // different keys.
    const scope = JSON.stringify([this.#cluster, ...[this.#self, peer].sort()]);
    const key = new SharedKey(createSecretKey(secret), scope, peer);
    secret.fill(0);
    return key;
  }
}
