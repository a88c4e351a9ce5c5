// The three frames that open a connection.
//
//   challenge  "PXT" · oldest version 1 · nonce 11 · "next" · newest version 1
//   hello      proof 32 · nonce 16 · cluster · caller · listener · chosen version 1 · silenceMs 4 · [second proof 32]
//   verdict    0 · proof 32 · silenceMs 4, or the code of a refusal · what the listener has instead
//
// The caller chooses the newest version that both sides support. Both proofs cover the challenge, so an attacker cannot force an older version.
// A caller whose key is optional proves first that it has no key, and then, in the second proof, that it has the key.
// A reader ignores extra bytes at the end of a hello or a verdict.

import { randomBytes } from 'node:crypto';
import type { NodeId } from '@paxakos/core/contracts';
import { unlessMalformed } from '@paxakos/core/internal';
import { ByteReader, ByteWriter } from '@paxakos/core/plugin-kit';

/** The only version that this node reads and writes. */
export const greetingVersion = 2;
export const proofBytes = 32;

const magic: Buffer = Buffer.from('PXT');
const marker: Buffer = Buffer.from('next');
const nonceBytes = 16;
const challengeBytes = 20;
const challengeNonceBytes = 11;
const nameBytesMax = 255;

/** The content of a hello. */
export interface Hello {
  readonly version: number;
  /** The `silenceMs` of the caller. */
  readonly silenceMs: number;
  readonly cluster: string;
  readonly from: NodeId;
  readonly to: NodeId;
}

export function newChallenge(): Buffer {
  const version = Uint8Array.of(greetingVersion);
  return Buffer.concat([magic, version, randomBytes(challengeNonceBytes), marker, version]);
}

/** Returns the range of versions that a listener reads, or `undefined` if the frame is not a challenge. */
export function readChallenge(frame: Uint8Array): { readonly oldest: number; readonly newest: number } | undefined {
  const oldest = frame[magic.length];
  if (!oldest || !magic.equals(frame.subarray(0, magic.length))) return undefined;
  if (frame.length !== challengeBytes) return oldest > greetingVersion ? { oldest, newest: oldest } : undefined;
  const isMarked = marker.equals(frame.subarray(-1 - marker.length, -1));
  return { oldest, newest: Math.max(oldest, isMarked ? (frame.at(-1) as number) : 0) };
}

/** Returns a hello without its proof. */
export function writeHello({ cluster, from, to, version, silenceMs }: Hello): Uint8Array {
  const writer = new ByteWriter();
  writer.raw(randomBytes(nonceBytes));
  for (const name of [cluster, from, to]) writer.text(name, nameBytesMax);
  writer.raw(Buffer.concat([Uint8Array.of(version), writeSilence(silenceMs)]));
  return writer.copy();
}

/** Reads a hello without its proof. Returns `undefined` if it is malformed. */
export function readHello(bytes: Uint8Array): Hello | undefined {
  const reader = new ByteReader(bytes);
  return unlessMalformed(() => {
    reader.raw(nonceBytes);
    const names = {
      cluster: reader.text(nameBytesMax),
      from: reader.text(nameBytesMax),
      to: reader.text(nameBytesMax),
    };
    const version = reader.u8();
    const silenceMs = readSilence(reader.raw(reader.remaining));
    return silenceMs === undefined ? undefined : { ...names, version, silenceMs };
  });
}

export function writeSilence(silenceMs: number): Uint8Array {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(Math.floor(silenceMs));
  return bytes;
}

export function readSilence(bytes: Uint8Array): number | undefined {
  return bytes.length < 4 ? undefined : Buffer.from(bytes.subarray(0, 4)).readUInt32BE();
}
