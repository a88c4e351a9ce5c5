import type { MemberContext, RecipeContext } from '@paxakos/coordination';
import { type DecorationProblem, showText } from '@paxakos/core/contracts';
import { internalHost } from '@paxakos/core/internal';
import type { ClaimedRun } from '../record/schedule-record.ts';
import type { Task } from '../runs/run-arguments.ts';
import { hidesNames, listOf } from './problem-text.ts';
import { nameOfRun } from './schedule-reports.ts';

/** The health report remembers the names of at most this many abandoned runs, because such a run may never end. Further runs are only counted. */
const keptMax = 1_000;
const remedy =
  'pass signal to each slow call of the handler, and send token with each write. To end such a run now, restart its process';

/** Reports abandoned runs in the health of this process. Their handlers are still running, although the cluster has given them up. */
export class AbandonedRuns {
  readonly #id: string;
  readonly #host: MemberContext['host'] | undefined;
  readonly #runs = new Set<{ readonly name: string }>();
  #count = 0;

  constructor(context: RecipeContext) {
    this.#id = context.id;
    this.#host = (context as Partial<MemberContext>).host;
    const { problems } = this.#host === undefined ? context.link : internalHost(this.#host);
    problems?.add(() => this.#problem());
  }

  /** Registers an abandoned run. Returns the function to call once its handler has ended. */
  add(task: Task, run: ClaimedRun): () => void {
    const owner = task.call === 'run' ? 'schedule' : 'kind';
    const entry = { name: `${nameOfRun(task, run)} of the ${owner} ${showText(task.name)}` };
    this.#count += 1;
    if (this.#runs.size < keptMax) this.#runs.add(entry);
    return () => {
      this.#count -= 1;
      this.#runs.delete(entry);
    };
  }

  #problem(): DecorationProblem | undefined {
    const count = this.#count;
    if (count === 0) return undefined;
    const names = hidesNames(this.#host) ? '' : listOf(Array.from(this.#runs, ({ name }) => name));
    const subject = count === 1 ? '1 abandoned run is' : `${count} abandoned runs are`;
    const message = `${subject} still running on ${showText(this.#id)}, and may overlap with later runs${names && `: ${names}`}`;
    return { code: 'runsAbandoned', message, remedy, isTolerated: true };
  }
}
