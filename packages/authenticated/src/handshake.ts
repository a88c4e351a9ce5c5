import type { NodeId, NodeInfo } from '@paxakos/core/contracts';

/** The length of a challenge, in bytes. */
export const challengeBytes = 16;

/** The message with which two nodes prove to each other that they are running. */
export interface Handshake {
  readonly from: NodeInfo;
  readonly to: NodeId;
  /** A challenge. The receiver must send it back. */
  readonly challenge?: Uint8Array;
  /** The challenge that `from` has received, and now sends back. */
  readonly response?: Uint8Array;
  /** The newest version of the encrypted frame format that the node `from` can read. If the field is absent, that version is 1. */
  readonly newestVersion?: number;
}

const flags = { challenge: 1, response: 2, address: 4 };
const versionShift = 4;

/**
 * Encodes a handshake. The result begins with the flags, the challenge and the response. The sender, the receiver and the sender's address
 * follow, each prefixed with its 16-bit length. The flags show which optional fields exist.
 *
 * The upper four bits of the flags hold `newestVersion - 1`. Every release ignores flags that it does not know, so a node can announce a newer
 * version to any peer. A future version may add fields, but may send them only to a peer that has announced a newer version itself.
 */
export function encodeHandshake({ from, to, challenge, response, newestVersion = 1 }: Handshake): Uint8Array {
  const { id, address } = from;
  const has =
    (challenge ? flags.challenge : 0) |
    (response ? flags.response : 0) |
    (address === undefined ? 0 : flags.address) |
    ((newestVersion - 1) << versionShift);
  const texts = [id, to, ...(address === undefined ? [] : [address])].map((text) => Buffer.from(text));
  const parts = texts.flatMap((text) => [Uint8Array.of(text.length >>> 8, text.length), text]);
  return Buffer.concat([Uint8Array.of(has), challenge ?? new Uint8Array(), response ?? new Uint8Array(), ...parts]);
}

/** Decodes a handshake. Returns undefined if the bytes are not a handshake. */
export function decodeHandshake(bytes: Uint8Array): Handshake | undefined {
  const has = bytes[0] ?? 0;
  let at = 1;
  const take = (length: number): Buffer => {
    const taken = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).subarray(at, at + length);
    at += length;
    return taken;
  };
  const text = (): string => take(take(2).reduce((length, byte) => length * 256 + byte, 0)).toString();
  const challenge = (has & flags.challenge) === 0 ? {} : { challenge: take(challengeBytes) };
  const response = (has & flags.response) === 0 ? {} : { response: take(challengeBytes) };
  const from = { id: text() };
  const to = text();
  const address = (has & flags.address) === 0 ? {} : { address: text() };
  // If a part is missing, `at` points past the end of `bytes`.
  if (at !== bytes.byteLength) return undefined;
  return { from: { ...from, ...address }, to, ...challenge, ...response, newestVersion: (has >> versionShift) + 1 };
}
