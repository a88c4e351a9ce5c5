import type { Clock, DecorationHost } from '@paxakos/core/contracts';
import { logging } from '@paxakos/logging';
import type { LogMethod } from '@paxakos/logging/internal';
import type { RecentProblem } from '../answers.ts';

/** The number of problems that are kept. Older ones are dropped. */
const problemsMax = 50;

/** Keeps the last warnings and errors of a node. It installs its own instance of `logging`, so the application's logger does not matter. */
export class RecentProblems {
  readonly #clock: Clock;
  #kept: readonly (Omit<RecentProblem, 'agoMs'> & { readonly at: number })[] = [];

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  async install(host: DecorationHost): Promise<void> {
    const keep =
      (level: RecentProblem['level']): LogMethod =>
      (fields, message) => {
        const { code } = fields as { readonly code: string };
        this.#kept = [{ at: this.#clock.now(), level, code, message }, ...this.#kept].slice(0, problemsMax);
      };
    await logging({ logger: { warn: keep('warn'), error: keep('error') } }).install(host as never);
  }

  /** The latest first. */
  get all(): readonly RecentProblem[] {
    return this.#kept.map(({ at, ...problem }) => ({ ...problem, agoMs: Math.round(this.#clock.now() - at) }));
  }
}
