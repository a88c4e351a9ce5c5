import type { NodeId } from '@paxakos/core/contracts';
import { unlessMalformed } from '@paxakos/core/internal';
import { ByteReader, ByteWriter } from '@paxakos/core/plugin-kit';
import { idBytesMax } from './canvass-message.ts';

/** The version of the message format `ensureLeadership` that adds probes. The messages in `canvass-message.ts` still carry their earlier version. */
export const probeVersion = 3;
/**
 * A receiver counts the losses among this many of a sender's last probes. It is 32, because the receiver records each probe as one bit of an integer.
 */
export const probesCounted = 32;

/** Measures packet loss: the receiver counts the gaps in the sequence numbers. Unlike a timeout, this does not mistake a delay for a loss. */
export interface Probe {
  /** The sequence number of the probe within the sender's process. */
  readonly number: number;
  /** True if the receivers should send probes too. */
  readonly isInviting: boolean;
  /** For each voter whose probes reach the sender, how many of that voter's last `probesCounted` probes the sender has missed. */
  readonly lost: ReadonlyMap<NodeId, number>;
}

export function encodeProbe({ isInviting, lost, number }: Probe): Uint8Array {
  const writer = new ByteWriter();
  writer.u8(probeVersion);
  writer.u8(isInviting ? 1 : 0);
  writer.varint(number);
  for (const [id, count] of lost) {
    writer.text(id, idBytesMax);
    writer.u8(count);
  }
  return writer.view();
}

const reader: ByteReader = /* @__PURE__ */ new ByteReader();
/** The maximum number of voters in a probe's `lost`. A probe that names more is malformed. */
const votersMax = 256;

/** Returns `undefined` if the bytes are malformed. */
export function decodeProbe(bytes: Uint8Array): Probe | undefined {
  return unlessMalformed(() => {
    reader.open(bytes);
    const [version, flag, number] = [reader.u8(), reader.u8(), reader.varint()];
    const lost = new Map<NodeId, number>();
    while (reader.remaining > 0 && lost.size < votersMax) lost.set(reader.text(idBytesMax), reader.u8());
    const isValid = version === probeVersion && flag <= 1 && [...lost.values()].every((count) => count < probesCounted);
    return isValid && reader.remaining === 0 ? { number, isInviting: flag === 1, lost } : undefined;
  });
}
