import { setTimeout as sleep } from 'node:timers/promises';
import { Scope } from '../scope.ts';
import type { Case } from './cases.ts';
import type { CompareOptions } from './compare-options.ts';
import type { Profiles } from './profiles.ts';
import { type Sample, takeSample, warmUp } from './sample.ts';
import type { System } from './system.ts';
import { systems } from './systems.ts';

type Timing = Pick<CompareOptions, 'seconds' | 'repeats' | 'warmUpSeconds'>;

/** The cases with a crowd are many, and need only a median time. Each gets this share of the time of another case. */
const crowdShare = 0.25;
/** A cold case makes this many calls a second, for this multiple of the time of another case. */
const [coldPerSecond, coldShare] = [10, 4];
/** A step that takes this much longer than planned counts as stuck. */
const stuckMs = 180_000;

/** A system with its cases. If a step fails, the system ends, because its load may go on. The other systems continue. */
class Contender implements AsyncDisposable {
  readonly #cases: readonly Case[];
  readonly #options: Timing;
  readonly #share: number;
  readonly #scope = new Scope();
  #system: System | undefined;

  constructor(cases: readonly Case[], options: Timing) {
    this.#cases = cases;
    this.#options = options;
    this.#share = cases[0]?.crowd === undefined ? 1 : crowdShare;
  }

  /** Starts the system, makes it warm, and gathers its crowd. */
  async prepare(): Promise<void> {
    const [first] = this.#cases as [Case];
    const seconds = this.#options.warmUpSeconds * this.#share;
    const system = await this.#attempt(`starting ${first.name}`, 0, () =>
      systems[first.system].start(this.#scope, first.crowd),
    );
    this.#system = system;
    for (const each of this.#cases.filter(({ isCold }) => isCold !== true)) {
      const warming = each.isBurst ? { ...each, inFlight: 64 } : each;
      await this.#step(`warming ${each.name}`, 3 * seconds, (running) =>
        warmUp(running, warming, each.isBurst ? seconds / 3 : seconds),
      );
    }
    const { crowd, place } = first;
    if (crowd !== undefined)
      await this.#step(`gathering the crowd of ${first.name}`, 0, async (running) => running.gather?.(place, crowd));
  }

  /** Resolves to `undefined` if the system has failed. */
  measure(measured: Case, profiles: Profiles | undefined): Promise<Sample | undefined> {
    const { inFlight, isBurst, isCold } = measured;
    const seconds = this.#options.seconds * (isCold ? coldShare : this.#share);
    const timed = { inFlight, ms: seconds * 1_000, ...(isCold && { perSecond: coldPerSecond }) };
    const load = isBurst ? { inFlight, operations: inFlight, mayFail: true } : timed;
    return this.#step(`measuring ${measured.name}`, seconds, (system) => takeSample(system, measured, load, profiles));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#scope[Symbol.asyncDispose]();
  }

  async #step<Result>(
    step: string,
    seconds: number,
    run: (system: System) => Promise<Result>,
  ): Promise<Result | undefined> {
    const system = this.#system;
    return system && this.#attempt(step, seconds, () => run(system));
  }

  async #attempt<Result>(step: string, seconds: number, run: () => Promise<Result>): Promise<Result | undefined> {
    const ended = new AbortController();
    const ms = seconds * 1_000 + stuckMs;
    const stuck = sleep(ms, undefined, { signal: ended.signal }).then(() => {
      throw new Error(`it has not ended after ${Math.round(ms / 1_000)} s`);
    });
    try {
      return await Promise.race([run(), stuck]);
    } catch (error) {
      console.error(`${step} has failed: ${(error as Error).message}`);
      this.#system = undefined;
      await this[Symbol.asyncDispose]();
      return undefined;
    } finally {
      ended.abort();
    }
  }
}

/** Measures cases whose systems run at the same time. Resolves to the samples of each case that has never failed. */
export async function measureGroup(
  cases: readonly Case[],
  options: Timing,
  profiles: Profiles | undefined,
): Promise<Record<string, readonly Sample[]>> {
  const samples = new Map(cases.map((each): [Case, Sample[]] => [each, []]));
  const keyOf = ({ system, crowd }: Case): string => `${system} ${crowd?.size}`;
  const [lives, turns] = cases[0]?.isBurst || cases[0]?.isCold ? [options.repeats, 1] : [1, options.repeats];
  for (let life = 0; life < lives; life += 1) {
    await using scope = new Scope();
    const contenders = new Map<string, Contender>();
    for (const key of new Set(cases.map(keyOf))) {
      const contender = scope.own(
        new Contender(
          cases.filter((each) => keyOf(each) === key),
          options,
        ),
      );
      contenders.set(key, contender);
      await contender.prepare();
    }
    // The order alternates, so that a machine that is getting slower favours no case.
    for (let turn = 0; turn < turns; turn += 1)
      for (const each of turn % 2 === 0 ? cases : cases.toReversed()) {
        const sample = await contenders.get(keyOf(each))?.measure(each, profiles);
        if (sample !== undefined) samples.get(each)?.push(sample);
      }
  }
  const complete = [...samples].filter(([, all]) => all.length === options.repeats);
  return Object.fromEntries(complete.map(([{ name }, all]) => [name, all]));
}
