import { isUtf8 } from 'node:buffer';
import { sourceNameOf, streamOf } from '../backup/backup-source.ts';
import { InputFile } from '../backup/input-file.ts';
import { UsageError } from '../command-error.ts';
import { LineSplitter, linesOf } from '../lines-of.ts';
import { sizeOf } from '../terminal/output.ts';
import { withProgress } from '../terminal/progress.ts';

/** The lines of one request. */
export interface LineBatch {
  readonly firstLine: number;
  readonly lines: readonly string[];
}

/** A value has up to 1 MiB, and other programs may write it with more escapes. */
const lineBytesMax = 4 * 2 ** 20;
const pipeBytesMax = 16 * 2 ** 30;
/** A member inside Express may have its parser in front, which refuses more than 100 kB. A longer line travels alone. */
const batchBytesMax = 96_000;
const batchLinesMax = 1_024;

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

  /** Yields at least one batch. Empty lines are included, so that the member can number the others. */
  async *batches(): AsyncGenerator<LineBatch> {
    const splitter = new LineSplitter(lineBytesMax, (bytes) => (isUtf8(bytes) ? bytes.toString() : null));
    let [firstLine, bytes] = [1, 0];
    let lines: string[] = [];
    for await (const some of linesOf(this.#asUtf8(), splitter))
      for (const line of some) {
        if (typeof line !== 'string') throw this.#unreadable(firstLine + lines.length, line === undefined);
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

  #unreadable(line: number, isTooLong: boolean): UsageError {
    const problem = isTooLong
      ? 'exceeds 4 MiB: write each key in a line of its own, with a value of up to 1 MiB'
      : 'is not UTF-8: unpack the file if it is compressed, or save it as UTF-8, and write bytes as {"$bytes":"BASE64"}';
    return new UsageError(`line ${line} ${problem}`);
  }

  /** Windows PowerShell redirects output as UTF-16 with a byte order mark. */
  async *#asUtf8(): AsyncGenerator<Uint8Array> {
    let decoder: InstanceType<typeof TextDecoder> | false | undefined;
    const decode = (chunk?: Uint8Array): Uint8Array => {
      if (!decoder) return chunk ?? new Uint8Array();
      try {
        return Buffer.from(decoder.decode(chunk, { stream: chunk !== undefined }));
      } catch (cause) {
        throw new UsageError('the file begins as UTF-16, but is not valid as that: save it as UTF-8', { cause });
      }
    };
    for await (const chunk of this.chunks(64 * 1_024)) {
      const encoding = { fffe: 'utf-16le', feff: 'utf-16be' }[Buffer.from(chunk.subarray(0, 2)).toString('hex')];
      decoder ??= encoding !== undefined && new TextDecoder(encoding, { fatal: true });
      yield decode(chunk);
    }
    yield decode();
  }
}
