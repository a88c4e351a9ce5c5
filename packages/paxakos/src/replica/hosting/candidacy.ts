import { fileURLToPath } from 'node:url';
import { isPaxakosError } from '@paxakos/core';
import { fakeTime, pause, whenAborted } from '@paxakos/core/plugin-kit';
import type { ProblemLog } from '@paxakos/logging';
import { files } from '@paxakos/storage-fs/shared';
import { ofProcess } from '../../preset/of-process.ts';
import { realTimers } from '../../preset/real-timers.ts';
import { HeirLine } from '../folder/heir-line.ts';
import { hostOnThread } from '../thread/member-thread.ts';
import { threadVersion } from '../thread/thread-messages.ts';
import { type ThreadTask, threadTask } from '../thread/thread-task.ts';
import { type HostContext, type HostState, type HostTask, hostMember } from './host-member.ts';

/** A replica that lets its process host the member. */
export interface Candidate {
  readonly log: ProblemLog;
  /** True once the replica hands its locks over. Its member runs until then. */
  readonly isStopping: boolean;
  onState(state: HostState): void;
  /** Resolves to true if no process has the directory. */
  isVacant(): Promise<boolean>;
}

/** A reserve that cannot load the member tries again after this many milliseconds. */
const reloadMs = 10_000;

const candidacies = (): Map<string, Candidacy> => ofProcess(`candidacies.${threadVersion}`, () => new Map());

/**
 * The readiness of a process to host a member. The replicas of a process share it if their options are equal, because a development server
 * starts another replica after each edit, and a thread takes much memory.
 */
export class Candidacy {
  state: HostState | undefined;
  /** See `HostContext.connected`. */
  readonly connected: AbortController = new AbortController();
  readonly #key: string | undefined;
  /** The oldest one counts as the host, and receives the log. */
  readonly #candidates: Candidate[];
  readonly #stopping = new AbortController();
  readonly #ended: Promise<void>;

  private constructor(task: HostTask, forThread: ThreadTask | string, key: string | undefined, first: Candidate) {
    this.#key = key;
    this.#candidates = [first];
    this.#ended = this.#run(task, forThread, first);
    // `leave` passes the error on.
    this.#ended.catch(() => {});
  }

  static join(task: HostTask, candidate: Candidate): Candidacy {
    const forThread = threadTask(task);
    const key = typeof forThread === 'string' ? undefined : JSON.stringify(forThread);
    const known = key === undefined ? undefined : candidacies().get(key);
    if (known !== undefined) return known.add(candidate);
    const candidacy = new Candidacy(task, forThread, key, candidate);
    if (key !== undefined) candidacies().set(key, candidacy);
    return candidacy;
  }

  add(candidate: Candidate): this {
    this.#candidates.push(candidate);
    if (this.state !== undefined) candidate.onState(this.state);
    return this;
  }

  isHost(candidate: Candidate): boolean {
    return this.#candidates[0] === candidate && (this.state?.type === 'starting' || this.state?.type === 'hosting');
  }

  /** If no candidate is left, resolves once the member has stopped and the directory is free. */
  async leave(candidate: Candidate): Promise<void> {
    const at = this.#candidates.indexOf(candidate);
    if (at >= 0) this.#candidates.splice(at, 1);
    if (this.#candidates.length > 0) return;
    this.#unlist();
    this.#stopping.abort();
    await this.#ended;
  }

  #unlist(): void {
    if (this.#key !== undefined && candidacies().get(this.#key) === this) candidacies().delete(this.#key);
  }

  async #run(task: HostTask, forThread: ThreadTask | string, first: Candidate): Promise<void> {
    const context: HostContext = {
      signal: this.#stopping.signal,
      connected: this.connected.signal,
      log: (level, message, details) => {
        // The other machines may stop at the same time. A member that knows of its stop is silent about that, too.
        if (details.code === 'noMajority' && this.#candidates.every(({ isStopping }) => isStopping)) return;
        (this.#candidates[0] ?? first).log.always(level, message, details);
      },
      report: (state) => {
        this.state = state;
        if (state.type === 'failed' || state.type === 'unfit') this.#unlist();
        for (const candidate of this.#candidates.slice()) candidate.onState(state);
      },
    };
    if (this.#key === undefined) return await host(task, forThread, context);
    const line = new HeirLine(task.directory, this.#key + (await versionOf(task.moduleUrl)));
    while (!context.signal.aborted) {
      if (await this.#standBy(line, context, (inner) => host(task, forThread, inner))) return;
      await pause(realTimers, reloadMs, context.signal);
    }
  }

  /** Waits for a place in the line, and then hosts. Resolves to false if this process must enter the line again. */
  async #standBy(line: HeirLine, context: HostContext, run: (context: HostContext) => Promise<void>): Promise<boolean> {
    const { signal, report } = context;
    const onCovered = (): void => (this.state === undefined ? report({ type: 'reserve' }) : undefined);
    const isVacant = async (): Promise<boolean> => (await this.#candidates[0]?.isVacant()) ?? false;
    await line.enter({ signal, onCovered, isVacant });
    // The application of a reserve already runs. It must outlive a deployment that replaces or deletes the files of its member.
    let isLoadingLate = this.state !== undefined;
    let isFinal = true;
    const onState = (state: HostState): void => {
      line.tell(state);
      if (state.type === 'failed' && isLoadingLate && !isOfDirectory(state.error)) isFinal = false;
      isLoadingLate = false;
      report(state.type === 'failed' && !isFinal ? { type: 'retrying', error: state.error } : state);
    };
    const unwatch = whenAborted(signal, () => line.leave());
    try {
      if (!signal.aborted) await run({ ...context, report: onState });
      return isFinal;
    } finally {
      unwatch();
      line.leave();
    }
  }
}

const isOfDirectory = (error: Error): boolean => isPaxakosError(error) && error.code.startsWith('PAXAKOS_STORAGE_');

/** After a deployment, the processes with the new member module need heirs of their own, because the old ones may not read the log. */
async function versionOf(moduleUrl: string | undefined): Promise<string> {
  if (!moduleUrl?.startsWith('file:')) return '';
  const stats = await files.stat(fileURLToPath(moduleUrl)).catch(() => undefined);
  return `${stats?.size} ${stats?.mtimeNs}`;
}

async function host(task: HostTask, forThread: ThreadTask | string, context: HostContext): Promise<void> {
  const cause =
    typeof forThread === 'string' ? forThread : await hostOnThread(forThread, task.member.maps ?? {}, context);
  if (cause === undefined) return;
  const effect =
    'if this process hosts the member, it does so on the main thread, where a blocked event loop delays all processes';
  if (fakeTime.clock() === undefined) context.log('warn', `${effect}: ${cause}`, { code: 'mainThread' });
  await hostMember(task, context);
}
