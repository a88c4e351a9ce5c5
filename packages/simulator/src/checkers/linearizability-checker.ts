// Linearizability: each operation seems to take effect at one moment between its call and its answer, and returns the result that
// it would return if only one thread used the object. If an operation has failed without effect, it never takes effect. If it has
// no answer, it may take effect at any moment after its call, or never (Herlihy and Wing 1990).
//
// The search follows Wing and Gong (1993), with Lowe's cache of visited states. If several operations can come next, it first
// tries the one with the lowest place in the log. This order does not change the verdict. But for a correct history, it usually
// leads directly to a solution.
import type { AnyLogEntry } from '@paxakos/core/contracts';
import type { InferredLog } from '../observe/inferred-log.ts';
import type { Checker, Observation, Operation, ReportViolation } from '../observe/observation.ts';
import type { SequentialModel } from '../testbed/sequential-model.ts';

/** An operation on one object, as its client saw it. */
export interface Call {
  readonly entry: AnyLogEntry;
  /** The times of the call and of the answer. Only their order matters. If there was no answer, `to` is `Infinity`. */
  readonly from: number;
  to: number;
  outcome: unknown;
  /** The operation's position in the ordering that the search tries first. Operations without a position come last. */
  place?: number;
}

/** If the search takes more than this many steps, the history is reported as undecided. */
const stepsMax = 200_000;

/** One step of the search. It yields each further step that it wants to try, and receives the verdict of that step. */
type Search = Generator<Search, boolean | undefined, boolean | undefined>;

/** Returns true if a history of calls to one object is linearizable. Returns `undefined` if the search takes too many steps. */
export function isLinearizable(model: SequentialModel, calls: readonly Call[]): boolean | undefined {
  const sorted = [...calls].sort((a, b) => a.from - b.from);
  const isDone = sorted.map(() => false);
  const places = sorted.map(({ place }) => place ?? Number.POSITIVE_INFINITY);
  const tried = new Set<string>();
  let left = sorted.filter(({ to }) => to !== Number.POSITIVE_INFINITY).length;
  let steps = 0;
  function* search(state: number | string | boolean, first: number, reached: number): Search {
    if (left === 0) return true;
    steps += 1;
    if (steps > stepsMax) return undefined;
    let start = first;
    while (isDone[start]) start += 1;
    const key = `${String(state)}|${start}|${doneAfter(isDone, start)}`;
    if (tried.has(key)) return false;
    tried.add(key);
    let soonest = Number.POSITIVE_INFINITY;
    for (let index = start; index < sorted.length; index += 1)
      if (!isDone[index]) soonest = Math.min(soonest, (sorted[index] as Call).to);
    const next: number[] = [];
    // Returns the order in which to try an operation: normally its `place` in the log. An unanswered operation comes last if the search has already
    // taken an operation with a later `place`.
    const rankOf = (index: number): number => {
      const place = places[index] as number;
      return place < reached && sorted[index]?.to === Number.POSITIVE_INFINITY ? Number.POSITIVE_INFINITY : place;
    };
    for (let index = start; index < sorted.length && (sorted[index] as Call).from <= soonest; index += 1)
      if (!isDone[index]) next.push(index);
    for (const index of next.sort((a, b) => orderOf(rankOf(a), rankOf(b)) || a - b)) {
      const call = sorted[index] as Call;
      const isAnswered = call.to !== Number.POSITIVE_INFINITY;
      const { state: after, outcome } = model.step(state, call.entry);
      // An operation without an answer need not have happened. If it would change nothing, the search skips it.
      if (isAnswered ? outcome !== call.outcome : after === state) continue;
      isDone[index] = true;
      if (isAnswered) left -= 1;
      const found = yield search(after, start, Math.max(reached, places[index] as number));
      if (found !== false) return found;
      isDone[index] = false;
      if (isAnswered) left += 1;
    }
    return false;
  }
  return verdictOf(search(model.initial, 0, 0));
}

/** Runs a search on a stack of its own. The search is as deep as the history is long, and the call stack has space for only about 6,000 steps. */
function verdictOf(root: Search): boolean | undefined {
  const stack = [root];
  let verdict: boolean | undefined;
  for (let top = stack.at(-1); top !== undefined; top = stack.at(-1)) {
    const result = top.next(verdict);
    if (result.done === true) {
      stack.pop();
      verdict = result.value;
    } else stack.push(result.value);
  }
  return verdict;
}

function orderOf(one: number, other: number): number {
  return one === other ? 0 : one - other;
}

function doneAfter(isDone: readonly boolean[], start: number): string {
  let text = '';
  for (let index = start; index < isDone.length; index += 1) if (isDone[index]) text += `${index},`;
  return text;
}

interface TrackedCall extends Call {
  /** The number of attempts that may have had an effect. */
  open: number;
  isVoid: boolean;
}

/** Checks the history of all clients against the models at the end of a run. */
export class LinearizabilityChecker implements Checker {
  readonly #log: Pick<InferredLog, 'model'>;
  readonly #models: readonly SequentialModel[];
  readonly #reportViolation: ReportViolation;
  readonly #calls = new Map<string, TrackedCall>();
  #moment = 0;
  /** The number of objects whose histories were too complex to check. */
  undecided = 0;

  constructor(log: Pick<InferredLog, 'model'>, models: readonly SequentialModel[], reportViolation: ReportViolation) {
    this.#log = log;
    this.#models = models;
    this.#reportViolation = reportViolation;
  }

  see(observation: Observation): void {
    this.#moment += 1;
    if (observation.type === 'invoked') this.#invoked(observation.operation);
    if (observation.type !== 'settled') return;
    const { operation, settled } = observation;
    const call = this.#calls.get(operation.entry.id);
    if (call === undefined) return;
    if (settled.kind === 'applied' && call.to === Number.POSITIVE_INFINITY) {
      call.to = this.#moment;
      call.outcome = settled.outcome;
      // A read takes effect after the entry of its round, and before the entry of the next round.
      call.place = settled.round + 0.5;
    }
    // If no attempt had an effect, the operation never happened.
    if (settled.kind === 'failed' && settled.effect === 'none') call.open -= 1;
    call.isVoid = call.open === 0;
  }

  #invoked({ entry }: Operation): void {
    const call = this.#calls.get(entry.id);
    if (call === undefined) {
      const to = Number.POSITIVE_INFINITY;
      this.#calls.set(entry.id, { entry, from: this.#moment, to, outcome: undefined, open: 1, isVoid: false });
      return;
    }
    call.open += 1;
    call.isVoid = false;
  }

  end(): void {
    this.#log.model?.entries.forEach((entry, round) => {
      const call = entry && this.#calls.get(entry.id);
      if (call !== undefined) call.place = round;
    });
    for (const model of this.#models) {
      const objects = new Map<string, TrackedCall[]>();
      for (const call of this.#calls.values()) {
        const object = call.isVoid ? undefined : model.objectOf(call.entry);
        if (object === undefined) continue;
        objects.getOrInsert(object, []).push(call);
      }
      for (const [object, calls] of objects) {
        const verdict = isLinearizable(model, calls);
        if (verdict === undefined) this.undecided += 1;
        if (verdict === false)
          this.#reportViolation(`the history of ${object} is not linearizable: ${historyOf(calls)}`);
      }
    }
  }
}

function historyOf(calls: readonly Call[]): string {
  return calls
    .map(({ entry, from, to, outcome }) => `${entry.id} ${entry.type} ${from}-${to} ${JSON.stringify(outcome)}`)
    .join('; ');
}
