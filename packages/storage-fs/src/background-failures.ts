import type { StorageTrouble } from '@paxakos/core/contracts';
import { pause } from '@paxakos/core/plugin-kit';
import { escapeText } from '@paxakos/settings';
import type { FileSystem } from './files/file-system.ts';
import { isFull, isShortage, isShortageOrFull, reasonOf, remedyOf } from './storage-errors.ts';

/** Work whose failure loses no data, so that it can be tried again. */
export type BackgroundWork =
  | 'continue the log'
  | 'delete an old file'
  | 'prepare the next log file'
  | 'read a file'
  | 'record the length of the log'
  | 'store a snapshot'
  | 'write a note';

/** The work that is also repeated while the disk is full. Other work could take the space that the log needs. */
const waitsForSpace: ReadonlySet<BackgroundWork> = new Set([
  'continue the log',
  'delete an old file',
  'prepare the next log file',
]);

/** The pause between two attempts, in milliseconds. The log begins with `firstPauseMs`, and doubles that, because appends wait for it. */
const pauseMs = 500;
const firstPauseMs = 10;

interface Retry {
  readonly work: BackgroundWork;
  readonly key: string;
  readonly task: () => Promise<void>;
}

/**
 * Reports the first failure in a row of each kind of work, and reports a recovery once all kinds succeed again. Repeats the work that has failed
 * for a shortage of file descriptors or memory, until it succeeds (H126).
 *
 * `attempt` repeats its task in the background, and `waitFor` makes its caller wait. To close, call `endWaits`, let all callers finish, and then
 * await `close`. Each task gets one last attempt. A file system without timers gets no further attempts at all.
 */
export class BackgroundFailures {
  readonly #files: FileSystem;
  readonly #directory: string;
  readonly #report: (trouble: StorageTrouble) => void;
  readonly #failed = new Set<BackgroundWork>();
  /** At most one task for each kind of work and each key. */
  #retries: readonly Retry[] = [];
  /** Defined from the moment at which a round of retries is scheduled until that round has ended. */
  #cancel: (() => void) | undefined;
  #retrying: Promise<void> = Promise.resolve();
  readonly #closing = new AbortController();

  constructor(files: FileSystem, directory: string, report: (trouble: StorageTrouble) => void) {
    this.#files = files;
    this.#directory = directory;
    this.#report = report;
  }

  failed(work: BackgroundWork, cause: unknown): void {
    if (this.#failed.has(work)) return;
    this.#failed.add(work);
    const reason = `${this.#directory}: could not ${work} (${reasonOf(cause)}), and will try again: ${remedyOf(cause)}`;
    this.#report({ type: isFull(cause) ? 'full' : 'failing', reason: escapeText(reason) });
  }

  succeeded(work: BackgroundWork): void {
    if (this.#retries.some((retry) => retry.work === work) || !this.#failed.delete(work) || this.#failed.size > 0)
      return;
    this.#report({ type: 'recovered', reason: escapeText(`${this.#directory}: the disk works again`) });
  }

  /** Returns true if work that has failed with this error is repeated. */
  repeats(work: BackgroundWork, error: unknown): boolean {
    return this.#files.after !== undefined && (waitsForSpace.has(work) ? isShortageOrFull : isShortage)(error);
  }

  /**
   * Runs `task`, and settles as it does. After a shortage, also repeats it in the background, instead of any earlier task with the same `work` and
   * `key`. A repetition can come after a later call, so `task` must look up what is left to do when it runs.
   */
  async attempt(work: BackgroundWork, task: () => Promise<void>, key = ''): Promise<void> {
    try {
      await task();
    } catch (error) {
      if (this.repeats(work, error)) this.retryLater(work, error, task, key);
      else this.#forget(work, key);
      throw error;
    }
    this.#forget(work, key);
    this.succeeded(work);
  }

  /** Reports a failure, and runs `task` in the background until it succeeds. */
  retryLater(work: BackgroundWork, cause: unknown, task: () => Promise<void>, key = ''): void {
    this.#forget(work, key);
    this.#retries = [...this.#retries, { work, key, task }];
    this.failed(work, cause);
    this.#schedule();
  }

  /** Repeats `task` until it succeeds, fails for another reason than a shortage, or the storage closes. Calls `onWait` before each pause. */
  async waitFor<Result>(
    work: BackgroundWork,
    task: () => Promise<Result>,
    onWait: (cause: unknown) => void,
  ): Promise<Result> {
    const { signal } = this.#closing;
    const after = (ms: number, call: () => void): (() => void) => this.#files.after?.(ms, call, true) as () => void;
    for (let ms = firstPauseMs; ; ms = Math.min(2 * ms, pauseMs)) {
      const isLast = signal.aborted;
      try {
        const result = await task();
        this.succeeded(work);
        return result;
      } catch (error) {
        if (isLast || !this.repeats(work, error)) throw error;
        this.failed(work, error);
        onWait(error);
      }
      await pause({ after }, ms, signal);
    }
  }

  endWaits(): void {
    this.#closing.abort();
    this.#cancel?.();
  }

  async close(): Promise<void> {
    await this.#retrying;
    await this.#retryAll();
  }

  #forget(work: BackgroundWork, key: string): void {
    this.#retries = this.#retries.filter((retry) => retry.work !== work || retry.key !== key);
  }

  #schedule(): void {
    if (this.#cancel !== undefined || this.#retries.length === 0 || this.#closing.signal.aborted) return;
    this.#cancel = this.#files.after?.(pauseMs, () => {
      this.#retrying = this.#retryAll().then(() => {
        this.#cancel = undefined;
        this.#schedule();
      });
    });
  }

  async #retryAll(): Promise<void> {
    for (const { work, task, key } of this.#retries) await this.attempt(work, task, key).catch(() => {});
  }
}
