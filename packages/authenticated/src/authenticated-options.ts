import { createSecretKey, type KeyObject } from 'node:crypto';
import { InvalidError, type NodeId } from '@paxakos/core/contracts';
import { type KeyMaterial, keyBytesOf, keyProblemOf, readKey } from './key-material.ts';
import { agreedSecret, privateKeyOf, rawPublicKey } from './key-pair.ts';
import { ClusterKeys, type KeyringFactory } from './keyring.ts';
import { NodeKeys, type PublicKeys } from './node-keys.ts';

/** The options of `authenticated`. */
export type AuthenticatedOptions = AuthenticatedKeys & {
  /**
   * Also talks to nodes without this wrapper, so that a running cluster can get its keys one node at a time. Anyone on the bus can then read and
   * change all data.
   * @defaultValue false
   */
  readonly insecure?: boolean;
};

/** Either keys that the whole cluster shares, or a key pair for each node. */
export type AuthenticatedKeys =
  | {
      /** The cluster key. */
      readonly key: KeyMaterial;
      readonly keys?: never;
      readonly privateKey?: never;
      readonly publicKeys?: never;
    }
  | {
      /**
       * Up to 16 keys, for use while you replace the cluster key. The first key encrypts frames, and all of the keys can decrypt
       * frames.
       */
      readonly keys: readonly KeyMaterial[];
      readonly key?: never;
      readonly privateKey?: never;
      readonly publicKeys?: never;
    }
  | {
      /** The private key of this node, from `newKeyPair()`. */
      readonly privateKey: KeyMaterial;
      /**
       * The public key of each node, by id. The transport reads this object on each use, so you can change it at run time. Add
       * the key of a new node before the node starts.
       */
      readonly publicKeys: PublicKeys;
      readonly key?: never;
      readonly keys?: never;
    };

const keysMax = 16;

/**
 * Checks the options, and returns a function that creates the keyring. Throws an `InvalidError` that names the invalid option but never
 * reveals a key.
 */
export function readOptions(options: AuthenticatedOptions): KeyringFactory {
  const { key, keys, privateKey, publicKeys } = (options ?? {}) as Partial<Record<string, unknown>>;
  if (privateKey !== undefined || publicKeys !== undefined) {
    if (key === undefined && keys === undefined) return readNodeKeys(privateKey, publicKeys);
    const remedy = 'pass either a cluster key (key or keys), or privateKey and publicKeys';
    const other = privateKey === undefined ? 'publicKeys' : 'privateKey';
    throw new InvalidError(key === undefined ? 'keys' : 'key', undefined, remedy, `cannot be combined with ${other}`);
  }
  if (key !== undefined && keys !== undefined)
    throw new InvalidError('keys', undefined, 'pass either key or keys', 'cannot be combined with key');
  const secrets = keys === undefined ? [createSecretKey(readKey('key', key, 'newKey'))] : readClusterKeys(keys);
  return (_self, cluster) => new ClusterKeys(secrets, cluster);
}

function readClusterKeys(keys: unknown): readonly KeyObject[] {
  if (!Array.isArray(keys) || keys.length === 0 || keys.length > keysMax) {
    const problem = Array.isArray(keys) ? `has ${keys.length} items` : 'is not an array';
    throw new InvalidError('keys', undefined, `pass 1 to ${keysMax} keys; the first one encrypts frames`, problem);
  }
  const read = keys.map((each, at) => createSecretKey(readKey(`keys[${at}]`, each, 'newKey')));
  for (const [at, each] of read.entries()) {
    const same = read.findIndex((other) => other.equals(each));
    if (same < at)
      throw new InvalidError(`keys[${at}]`, undefined, 'pass each key once', `is the same as keys[${same}]`);
  }
  return read;
}

function readNodeKeys(privateKey: unknown, publicKeys: unknown): KeyringFactory {
  const own = privateKeyOf(readKey('privateKey', privateKey, 'newKeyPair'));
  checkPublicKeys(own, publicKeys);
  return (self, cluster) => {
    const listed = Object.hasOwn(publicKeys, self) ? keyBytesOf(publicKeys[self]) : undefined;
    // If a node used the private key of another node, its peers would drop its frames, and no error would name the cause.
    if (listed !== undefined && !rawPublicKey(own).equals(listed)) {
      const remedy = `start node "${self}" with the privateKey that belongs to this public key`;
      throw new InvalidError(optionOf(self), undefined, remedy, 'does not match privateKey');
    }
    return new NodeKeys(own, publicKeys, self, cluster);
  };
}

function checkPublicKeys(own: KeyObject, publicKeys: unknown): asserts publicKeys is PublicKeys {
  if (typeof publicKeys !== 'object' || publicKeys === null) {
    const problem = publicKeys === undefined ? 'is undefined' : 'is not an object';
    throw new InvalidError('publicKeys', undefined, 'pass the public key of every node, by id', problem);
  }
  const owners = new Map<string, NodeId>();
  for (const [id, material] of Object.entries(publicKeys)) {
    const bytes = keyBytesOf(material);
    if (bytes === undefined || agreedSecret(own, bytes) === undefined) {
      const problem = bytes === undefined ? keyProblemOf(material) : 'is not a valid key';
      throw new InvalidError(optionOf(id), undefined, 'pass the publicKey that newKeyPair() returned', problem);
    }
    const text = Buffer.from(bytes).toString('hex');
    const owner = owners.get(text);
    if (owner !== undefined) {
      throw new InvalidError(
        optionOf(id),
        undefined,
        'create a key pair for each node',
        `is the same as ${optionOf(owner)}`,
      );
    }
    owners.set(text, id);
  }
}

const optionOf = (id: NodeId): string => `publicKeys[${JSON.stringify(id)}]`;
