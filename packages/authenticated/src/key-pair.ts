import { createPrivateKey, createPublicKey, diffieHellman, generateKeyPairSync, type KeyObject } from 'node:crypto';

/** The X25519 keys of one node. Each key consists of 32 bytes, encoded in base64. */
export interface KeyPair {
  /** The private key. It must not leave the node. */
  readonly privateKey: string;
  /** The public key. The other nodes list it in `publicKeys`. */
  readonly publicKey: string;
}

/** The DER encoding of an X25519 key (RFC 8410) consists of these bytes, followed by the 32 bytes of the key. */
const privateHead = Buffer.from('302e020100300506032b656e04220420', 'hex');
const publicHead = Buffer.from('302a300506032b656e032100', 'hex');

/** Generates a new random key pair for one node. */
export function newKeyPair(): KeyPair {
  const { privateKey, publicKey } = generateKeyPairSync('x25519');
  const secret = privateKey.export({ format: 'der', type: 'pkcs8' }).subarray(privateHead.length);
  return { privateKey: secret.toString('base64'), publicKey: rawPublicKey(publicKey).toString('base64') };
}

/** Makes a private key from its 32 bytes. */
export function privateKeyOf(bytes: Uint8Array): KeyObject {
  return createPrivateKey({ key: Buffer.concat([privateHead, bytes]), format: 'der', type: 'pkcs8' });
}

/** Returns the raw 32-byte public key, given either half of a key pair. */
export function rawPublicKey(key: KeyObject): Buffer {
  const publicKey = key.type === 'private' ? createPublicKey(key) : key;
  return publicKey.export({ format: 'der', type: 'spki' }).subarray(publicHead.length);
}

/**
 * Returns the secret that only the owners of the two keys can compute. Returns undefined if the public key is one of the few that yield no
 * shared secret.
 */
export function agreedSecret(privateKey: KeyObject, publicKey: Uint8Array): Buffer | undefined {
  try {
    const key = createPublicKey({ key: Buffer.concat([publicHead, publicKey]), format: 'der', type: 'spki' });
    return diffieHellman({ privateKey, publicKey: key });
  } catch {
    return undefined;
  }
}
