import type { MemberContext } from '@paxakos/coordination';
import { currentMaps } from '@paxakos/coordination/internal/jobs';
import { type DecorationProblem, showText } from '@paxakos/core/contracts';
import { internalHost } from '@paxakos/core/internal';
import { shellCommand } from '@paxakos/settings/internal';
import type { JobQueue } from '../jobs/job-queue.ts';
import type { QueuedJob } from '../jobs/queued-job.ts';
import { hidesNames, listOf } from './problem-text.ts';

/** A key is reported once `plan` has aborted this many of its runs in a row, each within `replacedMs` of the previous one. */
const replacedMax = 5;
const replacedMs = 60_000;
/** The maximum number of keys for which a member counts aborted runs. */
const countedMax = 10_000;

const replacedRemedy = "plan less often, or pass replaced: 'finish' to handle()";

interface Replaced {
  readonly name: string;
  readonly count: number;
  /** The time of the last aborted run, on the member's monotonic clock. */
  readonly at: number;
}

/**
 * Reports three problems in the health of a member and its clients: permanently failed jobs, jobs that are always replaced before they finish,
 * and paused kinds.
 */
export class JobProblems {
  readonly #context: MemberContext;
  /** For each kind with failed jobs, their number, and the number of jobs that wait behind them in their groups. */
  readonly #failed = new Map<string, readonly [failed: number, blocked: number]>();
  #failedCount = 0;
  #blockedCount = 0;
  /** The jobs whose runs `plan` has aborted, by id. The most recently aborted job comes last. */
  readonly #replaced = new Map<string, Replaced>();

  constructor(context: MemberContext) {
    this.#context = context;
  }

  /** Registers the problems with the node's health. Each health check calls `catchUp` first. */
  addToHealth(catchUp: () => void): void {
    for (const find of [() => this.#failedProblem(), () => this.#replacedProblem(), () => this.#pausedProblem()])
      internalHost(this.#context.host).problems.add(() => {
        catchUp();
        return find();
      });
  }

  clear(): void {
    this.#failed.clear();
    this.#failedCount = 0;
    this.#blockedCount = 0;
    this.#replaced.clear();
  }

  /** Called after each change of a job. */
  note(
    kind: string,
    { failedCount, groups }: JobQueue,
    before: QueuedJob | undefined,
    after: QueuedJob | undefined,
  ): void {
    const [failed, blocked] = this.#failed.get(kind) ?? [0, 0];
    this.#failedCount += failedCount - failed;
    this.#blockedCount += groups.blockedCount - blocked;
    if (failedCount > 0) this.#failed.set(kind, [failedCount, groups.blockedCount]);
    else this.#failed.delete(kind);
    if (before === undefined) return;
    const isReplaced =
      before.isAbortable && after !== undefined && after.plan !== before.plan && after.by !== before.token;
    if (isReplaced) this.#noteReplaced(kind, before.id);
    // The job has changed without a run being aborted: it was deleted, or its run recorded a failure or enqueued its
    // key again. Reset the count of aborts.
    else if (
      this.#replaced.size > 0 &&
      (after === undefined || (before.token !== undefined && after.token === undefined))
    )
      this.#replaced.delete(before.id);
  }

  #noteReplaced(kind: string, id: string): void {
    const at = this.#context.clock.now();
    const last = this.#replaced.get(id);
    const count = last !== undefined && at < last.at + replacedMs ? last.count + 1 : 1;
    const name = last?.name ?? `the job ${showText(id.slice(kind.length + 1))} of the kind ${showText(kind)}`;
    this.#replaced.delete(id);
    this.#replaced.set(id, { name, count, at });
    if (this.#replaced.size > countedMax) this.#replaced.delete(this.#replaced.keys().next().value as string);
    if (count !== replacedMax) return;
    const reason = `new plans have aborted ${count} runs in a row of ${name}, so it may never end: ${replacedRemedy}`;
    internalHost(this.#context.host).reportTrouble({ type: 'warning', reason });
  }

  get #isRestricted(): boolean {
    return hidesNames(this.#context.host);
  }

  /** Returns a command of `paxakos jobs` for a remedy. It names the kind if there is only one, and if clients may see it. */
  #commandFor(verb: string, [kind = '', other]: Iterable<string>, options: readonly string[] = []): string {
    const head = `paxakos jobs ${verb}`;
    return !this.#isRestricted && other === undefined
      ? `"${shellCommand(head, [kind], options)}"`
      : `"${shellCommand(head, [], options)}" with a kind that "paxakos jobs list" shows`;
  }

  #failedProblem(): DecorationProblem | undefined {
    const count = this.#failedCount;
    if (count === 0) return undefined;
    const failed = this.#failed;
    function* kinds(): Iterable<string> {
      for (const [kind, [each]] of failed) yield `${each} of the kind ${showText(kind)}`;
    }
    const message = `${count} ${count === 1 ? 'job has' : 'jobs have'} failed permanently${this.#isRestricted ? '' : ` (${listOf(kinds())})`}`;
    const blocked = this.#blockedCount;
    const waiting =
      blocked === 1
        ? '1 job waits behind a failed job of its group'
        : `${blocked} jobs wait behind a failed job of their group`;
    return {
      code: 'jobsFailed',
      message: blocked === 0 ? message : `${message}, and ${waiting}`,
      remedy: `see ${this.#commandFor('list', failed.keys(), ['--state', 'failed'])}, and retry or cancel them`,
      isTolerated: true,
    };
  }

  #pausedProblem(): DecorationProblem | undefined {
    const kinds = [...(currentMaps(this.#context.host)?.jobs.kinds?.paused ?? [])];
    if (kinds.length === 0) return undefined;
    const names = this.#isRestricted ? '' : ` (${listOf(kinds.map((kind) => showText(kind)))})`;
    const message = `${kinds.length} ${kinds.length === 1 ? 'kind of job is' : 'kinds of jobs are'} paused${names}`;
    const remedy = `when the jobs may run again, call schedules.resumeKind(), or run ${this.#commandFor('resume', kinds)}`;
    return { code: 'jobsPaused', message, remedy, isTolerated: true };
  }

  #replacedProblem(): DecorationProblem | undefined {
    const since = this.#context.clock.now() - replacedMs;
    const names: string[] = [];
    for (const [id, { name, count, at }] of this.#replaced)
      if (at <= since) this.#replaced.delete(id);
      else if (count >= replacedMax) names.push(name);
    if (names.length === 0) return undefined;
    const message = `new plans abort each run of ${this.#isRestricted ? 'a job, which the log of each member names' : listOf(names)}`;
    return { code: 'jobsReplaced', message, remedy: replacedRemedy, isTolerated: true };
  }
}
