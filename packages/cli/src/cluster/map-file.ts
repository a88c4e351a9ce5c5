import { isUtf8 } from 'node:buffer';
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
/** The byte order marks, in hex. The mark of UTF-32LE begins like that of UTF-16LE, and must not match. */
const encodingsByMark = { 'utf-16le': /^fffe(?!0000)/, 'utf-16be': /^feff/ } as const;
/** Matches a UTF-8 line that was decoded as UTF-16: its opening `{"` becomes one of these characters, depending on the byte order. */
const utf8AsUtf16 = /^[\u227b\u7b22]/;

/**
 * Returns the error text for a line that is not UTF-8 text, with a guess of its encoding. An ASCII character has one zero byte in UTF-16, and three
 * in UTF-32. An empty line is recognized by its byte order mark or its CR.
 */
function encodingProblemOf(bytes: Buffer): string {
  const text = bytes.toString('latin1').replaceAll('\0', '\u2400');
  const remedy = 'save the whole file as UTF-8. In Windows PowerShell, > and >> write UTF-16';
  if (/(?:[ -~]\u2400{3}){3}|^\xff\xfe\u2400{2}|\r\u2400{3}$/.test(text)) return 'is UTF-32: save the file as UTF-8';
  if (/(?:[ -~]\u2400){4}|^(?:\xff\xfe|\xfe\xff)|^\u2400?(?:\r\u2400)?$/.test(text)) return `is UTF-16: ${remedy}`;
  if (isUtf8(bytes)) return 'has zero bytes, which JSON does not allow: use an intact copy of the file, in UTF-8';
  return 'is not UTF-8: unpack the file if it is compressed, or save it as UTF-8, and write bytes as {"$bytes":"BASE64"}';
}

/** The input of an import, which is read once for the check and once for the changes. */
export class MapFile extends InputFile {
  readonly name: string;
  #isUtf16 = false;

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
    const splitter = new LineSplitter(lineBytesMax, (bytes) => this.#textOf(bytes));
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

  #textOf(bytes: Buffer): string | { readonly problem: string } {
    // A zero byte is valid UTF-8, but never occurs in JSON, so it also points to another encoding.
    if (!isUtf8(bytes) || bytes.includes(0)) return { problem: encodingProblemOf(bytes) };
    const text = bytes.toString();
    if (!this.#isUtf16 || !utf8AsUtf16.test(text)) return text;
    return { problem: 'is UTF-8, but the file begins as UTF-16: save all its parts as UTF-8' };
  }

  /** Yields the input, converted to UTF-8 if it begins with the byte order mark of UTF-16. Windows PowerShell redirects output in that encoding. */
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
      const head = Buffer.from(chunk.subarray(0, 4)).toString('hex');
      const [encoding] = Object.entries(encodingsByMark).find(([, mark]) => mark.test(head)) ?? [];
      decoder ??= encoding !== undefined && new TextDecoder(encoding, { fatal: true });
      this.#isUtf16 = decoder !== false;
      yield decode(chunk);
    }
    yield decode();
  }
}
