// The three frames that open a connection. Brackets mark what version 2 adds.
//
//   challenge  "PXT" · oldest version 1 · nonce 16, which ends with ["next" · newest version 1]
//   hello      proof 32 · nonce 16 · cluster · caller · listener · [chosen version 1 · silenceMs]
//   verdict    0 · proof 32 · [silenceMs], or the code of a refusal · [what the listener has instead]
//
// A caller of version 1 treats the whole nonce as random bytes. Both proofs cover the nonce, so an attacker cannot force an older version. The
// caller chooses the newest version that both sides support. From version 2 on, a reader ignores extra bytes at the end of a hello or a verdict.
import { randomBytes } from 'node:crypto';
import type { NodeId } from '@paxakos/core/contracts';
import { ByteReader, ByteWriter, MalformedError } from '@paxakos/core/plugin-kit';

/** The newest version that this node reads and writes. It also reads and writes all older ones. */
export const newestVersion = 2;
export const proofBytes = 32;

const magic: Buffer = Buffer.from('PXT');
const marker: Buffer = Buffer.from('next');
const nonceBytes = 16;
const challengeBytes = magic.length + 1 + nonceBytes;
const nameBytesMax = 255;

/** What the two sides of a connection have agreed on. */
export interface Terms {
  readonly version: number;
  /** The `silenceMs` of the other side; `undefined` in version 1. */
  readonly silenceMs: number | undefined;
}

/** The content of a hello. */
export interface Hello extends Terms {
  readonly cluster: string;
  readonly from: NodeId;
  readonly to: NodeId;
}

export function newChallenge(): Buffer {
  const random = randomBytes(nonceBytes - marker.length - 1);
  return Buffer.concat([magic, Uint8Array.of(1), random, marker, Uint8Array.of(newestVersion)]);
}

/** Returns the range of versions that a listener reads, or `undefined` if the frame is not a challenge. */
export function readChallenge(frame: Uint8Array): { readonly oldest: number; readonly newest: number } | undefined {
  const oldest = frame[magic.length];
  if (!oldest || !magic.equals(frame.subarray(0, magic.length))) return undefined;
  if (frame.length !== challengeBytes) return oldest > newestVersion ? { oldest, newest: oldest } : undefined;
  const isMarked = marker.equals(frame.subarray(-1 - marker.length, -1));
  return { oldest, newest: Math.max(oldest, isMarked ? (frame.at(-1) as number) : 0) };
}

/** Returns a hello without its proof. */
export function writeHello({ cluster, from, to, version, silenceMs = 0 }: Hello): Uint8Array {
  const writer = new ByteWriter();
  writer.raw(randomBytes(nonceBytes));
  for (const name of [cluster, from, to]) writer.text(name, nameBytesMax);
  if (version > 1) writer.raw(Buffer.concat([Uint8Array.of(version), writeSilence(silenceMs)]));
  return writer.copy();
}

/** Reads a hello without its proof. Returns `undefined` if it is malformed. */
export function readHello(bytes: Uint8Array): Hello | undefined {
  const reader = new ByteReader(bytes);
  try {
    reader.raw(nonceBytes);
    const names = {
      cluster: reader.text(nameBytesMax),
      from: reader.text(nameBytesMax),
      to: reader.text(nameBytesMax),
    };
    const version = reader.remaining === 0 ? 1 : reader.u8();
    return { ...names, version, silenceMs: readSilence(reader.raw(reader.remaining)) };
  } catch (error) {
    if (error instanceof MalformedError) return undefined;
    throw error;
  }
}

export function writeSilence(silenceMs: number): Uint8Array {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(Math.floor(silenceMs));
  return bytes;
}

export function readSilence(bytes: Uint8Array): number | undefined {
  return bytes.length < 4 ? undefined : Buffer.from(bytes.subarray(0, 4)).readUInt32BE();
}
