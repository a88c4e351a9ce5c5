/** The default of the maximum length of a line, in bytes. */
export const lineBytesMax: number = 64 * 1024;

/** A line without its line feed, or `undefined` if the line is too long. */
export type Line<Text = string> = Text | undefined;

const lineFeed = 0x0a;

/** Splits bytes into lines. After each chunk, yields the newly completed lines. Buffers at most one line. */
export async function* linesOf<Text = string>(
  chunks: AsyncIterable<Uint8Array>,
  splitter: LineSplitter<Text> = new LineSplitter(),
): AsyncGenerator<readonly Line<Text>[]> {
  for await (const chunk of chunks) {
    const lines = splitter.push(chunk);
    if (lines.length > 0) yield lines;
  }
  const last = splitter.end();
  if (last.length > 0) yield last;
}

/** Splits bytes into lines. `push` takes a chunk and returns the newly completed lines. */
export class LineSplitter<Text = string> {
  readonly #bytesMax: number;
  readonly #decode: (bytes: Buffer) => Text;
  #rest: Uint8Array[] = [];
  #restBytes = 0;
  #isTooLong = false;

  constructor(bytesMax: number = lineBytesMax, decode: (bytes: Buffer) => Text = (bytes) => bytes.toString() as Text) {
    this.#bytesMax = bytesMax;
    this.#decode = decode;
  }

  push(chunk: Uint8Array): Line<Text>[] {
    const lines: Line<Text>[] = [];
    let from = 0;
    for (;;) {
      const end = chunk.indexOf(lineFeed, from);
      if (end < 0) break;
      lines.push(this.#finish(chunk.subarray(from, end)));
      from = end + 1;
    }
    this.#keep(chunk.subarray(from));
    return lines;
  }

  /** Returns the text after the last line feed, if there is any. */
  end(): Line<Text>[] {
    return this.#restBytes > 0 || this.#isTooLong ? [this.#finish(new Uint8Array(0))] : [];
  }

  #keep(bytes: Uint8Array): void {
    if (bytes.length === 0) return;
    this.#restBytes += bytes.length;
    if (this.#restBytes > this.#bytesMax) {
      this.#isTooLong = true;
      this.#rest = [];
    } else if (!this.#isTooLong) {
      this.#rest.push(bytes);
    }
  }

  #finish(bytes: Uint8Array): Line<Text> {
    const isTooLong = this.#isTooLong || this.#restBytes + bytes.length > this.#bytesMax;
    const whole = this.#rest.length === 0 ? bytes : Buffer.concat([...this.#rest, bytes]);
    this.#rest = [];
    this.#restBytes = 0;
    this.#isTooLong = false;
    return isTooLong ? undefined : this.#decode(Buffer.from(whole.buffer, whole.byteOffset, whole.length));
  }
}
