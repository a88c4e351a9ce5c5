import type { Fact } from './fact.ts';
import type { FactRegistry } from './fact-registry.ts';
import type { FactSetChecks } from './fact-set-checks.ts';
import type { ReachabilityGoal, TraceContext } from './reachability-goal.ts';

/** A goal that was reached, and the number of states that had been explored by then. */
export interface ReachedGoal {
  readonly name: string;
  readonly states: number;
}

/** Tracks which goals of a world have been reached. */
export class ReachedGoals {
  readonly #registry: FactRegistry;
  readonly #checks: FactSetChecks;
  readonly #reached: ReachedGoal[] = [];
  #unreached: readonly ReachabilityGoal[];

  constructor(goals: readonly ReachabilityGoal[], registry: FactRegistry, checks: FactSetChecks) {
    this.#unreached = goals;
    this.#registry = registry;
    this.#checks = checks;
  }

  /** The goals in the order in which they were reached. */
  get reached(): readonly ReachedGoal[] {
    return this.#reached;
  }

  get unreached(): readonly string[] {
    return this.#unreached.map(({ name }) => name);
  }

  /** Checks whether a new fact satisfies any remaining goals. `facts` are the earlier facts, and `states` is the state count so far. */
  check(added: Fact, facts: readonly number[], states: number): void {
    if (this.#unreached.length === 0) return;
    const context = this.#contextOf(facts);
    this.#unreached = this.#unreached.filter((goal) => {
      const isReached = goal.isReached(added, context);
      if (isReached) this.#reached.push({ name: goal.name, states });
      return !isReached;
    });
  }

  #contextOf(indexes: readonly number[]): TraceContext {
    const registry = this.#registry;
    const checks = this.#checks;
    let facts: readonly Fact[] | undefined;
    let voters: ReturnType<FactSetChecks['votersOf']> | undefined;
    return {
      get facts() {
        facts ??= indexes.map((index) => registry.at(index).fact);
        return facts;
      },
      votersIn(round) {
        voters ??= checks.votersOf(indexes);
        return voters[round] ?? new Map();
      },
    };
  }
}
