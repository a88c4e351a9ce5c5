import { isUtf8 } from 'node:buffer';
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { sourceNameOf, streamOf } from '../backup/backup-source.ts';
import { InputFile } from '../backup/input-file.ts';
import { UsageError } from '../command-error.ts';
import { LineSplitter, linesOf } from '../lines-of.ts';
import { sizeOf } from '../terminal/output.ts';
import { withProgress } from '../terminal/progress.ts';

/** The lines of an import that are sent in one request. `firstLine` is the number of the first of them in the file. */
export interface LineBatch {
  readonly firstLine: number;
  readonly lines: readonly string[];
}

/** The size limit of one line. A value has up to 1 MiB, but its JSON can be longer if another program has written it with more escapes. */
const lineBytesMax = 4 * 2 ** 20;
const pipeBytesMax = 16 * 2 ** 30;
/** The size limit of a batch. Express's body parser, which may sit in front of the member, refuses more than 100 kB. A longer line is sent alone. */
const batchBytesMax = 96_000;
const batchLinesMax = 1_024;

const tooLong = 'exceeds 4 MiB: write each key in a line of its own, with a value of up to 1 MiB';
const notUtf8 =
  'is not UTF-8: unpack the file if it is compressed, or save all of it as UTF-8, and write bytes as {"$bytes":"BASE64"}';

/** A zero byte is valid UTF-8, but never occurs in JSON, so it also points to another encoding. */
const textOf = (bytes: Buffer): string | { readonly problem: string } =>
  isUtf8(bytes) && !bytes.includes(0) ? bytes.toString() : { problem: notUtf8 };

/** The input of an import, which is read once for the check and once for the changes. */
export class MapFile extends InputFile {
  readonly name: string;

  constructor(path: string) {
    super(path, 'paxakos map export');
    this.name = sourceNameOf(path);
  }

  /** Copies a pipe to its end. Must be called once, before `batches`. */
  async receive(): Promise<void> {
    if (!this.isPipe) return;
    if (this.path === '-' && process.stdin.isTTY)
      throw new UsageError('standard input is a terminal: redirect it, or name a file');
    let bytes = 0;
    const copy = async (): Promise<void> => {
      for await (const chunk of streamOf(this.path)) {
        bytes += chunk.length;
        if (bytes > pipeBytesMax) throw new UsageError(`${this.name} exceeds 16 GiB, which no map can hold`);
        this.keep(chunk);
      }
    };
    await withProgress(() => `received ${sizeOf(bytes)}`, copy());
  }

  /** Yields at least one batch. Empty lines are included, so that the member reports correct line numbers. */
  async *batches(): AsyncGenerator<LineBatch> {
    const splitter = new LineSplitter(lineBytesMax, textOf);
    let [firstLine, bytes] = [1, 0];
    let lines: string[] = [];
    for await (const some of linesOf(this.#asUtf8(), splitter))
      for (const line of some) {
        if (typeof line !== 'string')
          throw new UsageError(`line ${firstLine + lines.length} ${line?.problem ?? tooLong}`);
        const lineBytes = Buffer.byteLength(JSON.stringify(line)) + 1;
        if (lines.length === batchLinesMax || (lines.length > 0 && bytes + lineBytes > batchBytesMax)) {
          yield { firstLine, lines };
          [firstLine, lines, bytes] = [firstLine + lines.length, [], 0];
        }
        lines.push(line);
        bytes += lineBytes;
      }
    yield { firstLine, lines };
  }

  /** Yields the input as UTF-8. Windows PowerShell redirects output as UTF-16, with a byte order mark. */
  async *#asUtf8(): AsyncGenerator<Uint8Array> {
    const [head = new Uint8Array()] = this.chunksAtOnce(2);
    const encoding = getBOMEncoding(head) ?? 'utf-8';
    const chunks = this.chunks(64 * 1_024);
    // UTF-8 stays as it is, so that the error for an invalid byte can name its line.
    if (encoding === 'utf-8') return yield* chunks;
    const decoder = new TextDecoder(encoding, { fatal: true });
    try {
      for await (const chunk of chunks) yield Buffer.from(decoder.decode(chunk, { stream: true }));
      yield Buffer.from(decoder.decode());
    } catch (cause) {
      if (!(cause instanceof TypeError)) throw cause;
      throw new UsageError('the file begins as UTF-16, but is not valid as that: save it as UTF-8', { cause });
    }
  }
}
