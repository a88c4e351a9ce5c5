export { authenticated } from './authenticated.ts';
export type { AuthenticatedKeys, AuthenticatedOptions } from './authenticated-options.ts';
export type { AuthenticatedTransport, RejectedFrames } from './authenticated-transport.ts';
export { type KeyMaterial, newKey } from './key-material.ts';
export { type KeyPair, newKeyPair } from './key-pair.ts';
export type { PublicKeys } from './node-keys.ts';
