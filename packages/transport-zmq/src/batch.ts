// A ZeroMQ message has one or two parts. If it has one part, this part is a frame. If it has two, the first contains the lengths
// of several frames (32 bits each, little-endian), and the second contains the frames themselves. This format is several times
// faster than one part for each small frame. With CURVE, a proof of the sender's identity comes before these parts.

/** The maximum total size of the frames batched into one message, in bytes. A single frame can be larger. */
export const batchBytesMax: number = 256 * 1024;
/** The maximum number of frames in one message. */
export const batchFramesMax = 4096;

/** Returns the message that carries these frames. A single frame is not copied. */
export function pack(frames: Uint8Array[]): Uint8Array[] {
  if (frames.length === 1) return frames;
  let bytes = 0;
  for (const frame of frames) bytes += frame.byteLength;
  const lengths = Buffer.allocUnsafe(4 * frames.length);
  const body = Buffer.allocUnsafe(bytes);
  let at = 0;
  frames.forEach((frame, index) => {
    lengths.writeUInt32LE(frame.byteLength, 4 * index);
    body.set(frame, at);
    at += frame.byteLength;
  });
  return [lengths, body];
}

/**
 * Passes each frame of a message to `deliver`, and returns the number of frames. If the message is malformed, delivers nothing
 * and returns -1.
 */
export function unpack(parts: readonly Buffer[], deliver: (frame: Uint8Array) => void): number {
  const [lengths, body] = parts;
  if (lengths === undefined || parts.length > 2) return -1;
  if (body === undefined) {
    deliver(lengths);
    return 1;
  }
  if (lengths.byteLength % 4 !== 0) return -1;
  let bytes = 0;
  for (let at = 0; at < lengths.byteLength; at += 4) bytes += lengths.readUInt32LE(at);
  if (bytes !== body.byteLength) return -1;
  let from = 0;
  for (let at = 0; at < lengths.byteLength; at += 4) {
    const to = from + lengths.readUInt32LE(at);
    deliver(body.subarray(from, to));
    from = to;
  }
  return lengths.byteLength / 4;
}
