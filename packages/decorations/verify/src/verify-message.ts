import type { RoundNum } from '@paxakos/core/contracts';
import type { Digest } from './digest.ts';

/** The messages with which nodes compare their states. */
export type VerifyMessage =
  /** Carries the digest of the sender's state after `round`. If `asks` is true, the receiver answers with its own digest. */
  | { readonly type: 'digest'; readonly round: RoundNum; readonly digest: Digest; readonly asks: boolean }
  /** Like `digest`, but the sender's state came from a peer's snapshot, and has not been confirmed since. So the digest is no independent vote. */
  | { readonly type: 'copy'; readonly round: RoundNum; readonly digest: Digest; readonly asks: boolean }
  /** The sender has no digest for this round and will never have one, because it has no state or needs a new one. */
  | { readonly type: 'blank'; readonly round: RoundNum }
  /**
   * Follows a `blank` if its sender reaches a majority of the voters. The receiver may then serve its snapshot, because that majority may need it.
   */
  | { readonly type: 'connected'; readonly round: RoundNum }
  /** All nodes should compare their states after this round, which is in the future. */
  | { readonly type: 'checkAt'; readonly round: RoundNum }
  /** The leader should make a checkpoint soon. */
  | { readonly type: 'wanted' };

/** The highest version of the format. It has introduced `copy` and `connected`. All other messages have version 1. */
export const messageVersion = 2;
const types = ['digest', 'blank', 'checkAt', 'wanted', 'copy', 'connected'] as const;
const versionOf = (type: VerifyMessage['type'] | undefined): number =>
  type === 'copy' || type === 'connected' ? messageVersion : 1;
const length = 19;

export function encodeVerifyMessage(message: VerifyMessage): Uint8Array {
  const bytes = new Uint8Array(length);
  const view = new DataView(bytes.buffer);
  bytes[0] = versionOf(message.type);
  bytes[1] = types.indexOf(message.type);
  if (message.type !== 'wanted') view.setFloat64(2, message.round);
  if ('digest' in message) {
    view.setUint32(10, Number.parseInt(message.digest.slice(0, 8), 16));
    view.setUint32(14, Number.parseInt(message.digest.slice(8), 16));
    bytes[18] = message.asks ? 1 : 0;
  }
  return bytes;
}

/** Decodes a message. Throws a `RangeError` if the bytes are not a valid message of this version. */
export function decodeVerifyMessage(bytes: Uint8Array): VerifyMessage {
  const type = types[bytes[1] as number];
  if (bytes.length !== length || bytes[0] !== versionOf(type))
    throw new RangeError('the message has the wrong length or an unsupported format version');
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  if (type === 'wanted') return { type };
  const round = view.getFloat64(2);
  if (type === undefined || !Number.isSafeInteger(round) || round < 1)
    throw new RangeError('the message has an unknown type or an invalid round');
  if (type !== 'digest' && type !== 'copy') return { type, round };
  const digest = [10, 14].map((at) => view.getUint32(at).toString(16).padStart(8, '0')).join('');
  return { type, round, digest, asks: bytes[18] === 1 };
}
