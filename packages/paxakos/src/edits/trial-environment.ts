// Runs the application's code with a fake clock and fake random numbers. This reveals results that depend on the time or on chance. Such a result
// can differ from the recorded one without any edit of the code.

/** Runs synchronous work while some globals are replaced. */
export type TrialEnvironment = <Result>(work: () => Result) => Result;

type Replacement = readonly [owner: object, name: string, value: unknown];

/** Silences the console, so that a handler that logs its entries prints nothing during a trial. */
const muted: readonly Replacement[] = ['log', 'info', 'debug', 'warn', 'error'].map((name) => [
  console,
  name,
  () => {},
]);

function replacing<Result>(replacements: readonly Replacement[], work: () => Result): Result {
  const originals = replacements.map(([owner, name]): Replacement => [owner, name, Reflect.get(owner, name)]);
  for (const [owner, name, value] of replacements) Reflect.set(owner, name, value);
  try {
    return work();
  } finally {
    for (const [owner, name, value] of originals) Reflect.set(owner, name, value);
  }
}

function artificial(firstMs: number, stepMs: number, random: number): TrialEnvironment {
  return (work) => {
    let reads = 0;
    const now = (): number => firstMs + stepMs * reads++;
    const date = new Proxy(Date, {
      construct: (real, given, target) => Reflect.construct(real, given.length === 0 ? [now()] : given, target),
    });
    // The first random numbers are close to the extreme value `random`. Later ones vary, because a handler may loop until it gets an unused number.
    let draws = 0;
    const draw = (): number => Math.abs(random - (((draws++) ** 3 * 1e-6 * Math.SQRT2) % 1));
    const clocks: Replacement[] = [
      [Date, 'now', now],
      [globalThis, 'Date', date],
      [performance, 'now', now],
    ];
    return replacing([...muted, ...clocks, [Math, 'random', draw]], work);
  };
}

/** Keeps the real clock and random numbers, and only silences the console. */
export const present: TrialEnvironment = (work) => replacing(muted, work);
/** A clock that starts in 1970, and random numbers that start at 0. Each call gets the same sequence. */
export const past: TrialEnvironment = artificial(1, 1, 0);
/** A clock that starts in 2200 and jumps by over a day per reading, and random numbers that start near 1. Each call gets the same sequence. */
export const future: TrialEnvironment = artificial(Date.UTC(2200, 6, 19, 13, 37, 41), 90_061_001, 0.999_999);
