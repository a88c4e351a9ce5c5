import { Worker } from 'node:worker_threads';
import { codeOf } from '../storage-errors.ts';

/** A call of the synchronous variant of a function of `node:fs`. */
export interface FileCall {
  readonly name: string;
  /** The arguments of the function. For a write (with `source`) or a read (with `target`), they are only the descriptor and the position. */
  readonly args: readonly unknown[];
  /** The bytes to write. */
  readonly source?: readonly Uint8Array[];
  /** Syncs the file if all of `source` was written. */
  readonly syncs?: boolean;
  /** The buffer to read into. */
  readonly target?: Uint8Array;
}

interface Reply {
  readonly value?: unknown;
  readonly error?: { readonly message: string; readonly code?: string | undefined };
}

/** The size of the data buffer that a file thread shares with its parent. A longer read or write is partial, as a system call may also be. */
const sharedBytes = 2_097_152;

/**
 * A write with a sync can be passed to the thread through shared memory. These are the indexes of its arguments there. Index 0 holds the signal word,
 * an integer on which the thread blocks with `Atomics.wait`.
 */
const [descriptorAt, positionAt, lengthAt] = [1, 2, 3];
/** The values of the signal word: keep waiting, perform a synced write, or go back to receiving messages. */
const [idle, writes, listens] = [0, 1, 2];

/**
 * The source code of the thread. After a synced write, the thread waits on shared memory for the next one, which is 20 % faster than a message.
 *
 * The code is a string, because bundlers would lose a separate file, and because minifiers and coverage tools would rewrite a function.
 */
const program = `
const fs = require('node:fs');
const { parentPort, workerData } = require('node:worker_threads');
const [shared, writeArgs, word] = [new Uint8Array(workerData[0]), new Float64Array(workerData[1]), new Int32Array(workerData[1])];
const run = ({ name, args, length, syncs }) => {
  const call = fs[name + 'Sync'];
  const value = length === undefined ? call(...args) : call(args[0], shared, 0, length, args[1]);
  if (syncs && value === length) fs.fdatasyncSync(args[0]);
  if (name === 'statfs') return { ...value };
  if (!name.includes('stat')) return value;
  const { dev, ino, mode, uid, gid, size, birthtimeNs, ctimeNs, mtimeNs } = value;
  return { dev, ino, mode, uid, gid, size, birthtimeNs, ctimeNs, mtimeNs };
};
const answer = (call) => {
  try {
    const value = run(call);
    parentPort.postMessage(typeof value === 'number' ? value : { value });
  } catch (error) {
    parentPort.postMessage({ error: { ...error, message: error.message } });
  }
};
parentPort.on('message', (call) => {
  answer(call);
  while (call.syncs) {
    while (Atomics.load(word, 0) === ${idle}) Atomics.wait(word, 0, ${idle});
    if (Atomics.exchange(word, 0, ${idle}) === ${listens}) return;
    answer({ name: 'write', args: [writeArgs[${descriptorAt}], writeArgs[${positionAt}]], length: writeArgs[${lengthAt}], syncs: true });
  }
});
parentPort.postMessage({});
`;

/**
 * A worker thread that makes synchronous file system calls. The caller must wait for one `run` to settle before it starts the next.
 *
 * A call is normally sent as a message, with its data in a shared buffer. After a synced write, the thread blocks on a signal word in shared
 * memory instead, and receives no messages. `run` then either passes the next synced write through that memory, or first signals the thread to
 * receive messages again. The thread keeps the process alive only during its start and during a call.
 */
export class FileThread {
  readonly #shared = new Uint8Array(new SharedArrayBuffer(sharedBytes));
  readonly #writeArgs = new Float64Array(new SharedArrayBuffer(32));
  readonly #word = new Int32Array(this.#writeArgs.buffer);
  readonly #worker: Worker;
  /** True while the thread blocks on `#word` with `Atomics.wait`. Until it is signalled, it receives no messages. */
  #awaitsWord = false;
  #settle: ((reply: Reply) => void) | undefined;
  #hasEnded = false;

  private constructor() {
    this.#worker = new Worker(program, {
      eval: true,
      workerData: [this.#shared.buffer, this.#writeArgs.buffer],
      // The loaders and agents of the application must not run here.
      execArgv: [],
      env: {},
      stdout: true,
      stderr: true,
      // A file must stay open when the thread that opened it ends.
      trackUnmanagedFds: false,
      // By default, a thread reserves 512 MB of address space for code. If that exceeds `ulimit -v`, the whole process aborts.
      resourceLimits: { codeRangeSizeMb: 8 },
    });
    let end: NonNullable<Reply['error']> = { message: 'the thread for files has ended' };
    this.#worker.on('message', (reply: Reply | number) =>
      this.#settle?.(typeof reply === 'number' ? { value: reply } : reply),
    );
    this.#worker.on('error', (error) => {
      end = { message: String(error), code: codeOf(error) };
    });
    this.#worker.on('exit', () => {
      this.#hasEnded = true;
      this.#settle?.({ error: end });
    });
  }

  static async start(): Promise<FileThread> {
    const thread = new FileThread();
    await thread.#reply();
    return thread;
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  async run({ name, args, source, syncs, target }: FileCall): Promise<unknown> {
    const wanted = source === undefined ? target?.length : this.#share(source);
    const length = wanted === undefined ? undefined : Math.min(wanted, sharedBytes);
    const isSynced = syncs === true && length === wanted;
    if (isSynced && this.#awaitsWord) {
      this.#writeArgs.set([args[0], args[1], length] as number[], descriptorAt);
      this.#signal(writes);
    } else {
      if (this.#awaitsWord) this.#signal(listens);
      this.#worker.postMessage({ name, args, length, syncs: isSynced });
    }
    this.#awaitsWord = isSynced;
    const value = await this.#reply();
    target?.set(this.#shared.subarray(0, value as number));
    return value;
  }

  end(): void {
    this.#hasEnded = true;
    this.#signal(listens);
    void this.#worker.terminate();
  }

  #signal(value: number): void {
    Atomics.store(this.#word, 0, value);
    Atomics.notify(this.#word, 0);
  }

  /** Copies as many bytes of `buffers` as fit into the shared memory. Returns their total length, including the bytes that did not fit. */
  #share(buffers: readonly Uint8Array[]): number {
    let at = 0;
    for (const buffer of buffers) {
      if (at < sharedBytes) this.#shared.set(buffer.subarray(0, sharedBytes - at), at);
      at += buffer.length;
    }
    return at;
  }

  #reply(): Promise<unknown> {
    this.#worker.ref();
    return new Promise((resolve, reject) => {
      this.#settle = ({ value, error }) => {
        this.#settle = undefined;
        this.#worker.unref();
        if (error === undefined) resolve(value);
        else reject(Object.assign(new Error(error.message), error));
      };
    });
  }
}
