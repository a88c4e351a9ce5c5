// Runs the application's code with another clock and other random numbers. A result that changes with them proves no edit.

/** Runs synchronous work. */
export type TrialEnvironment = <Result>(work: () => Result) => Result;

type Replacement = readonly [owner: object, name: string, value: unknown];

/** A handler that prints its entries must not print those of a trial. */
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
    // A handler may draw until it has a new number, so only the first draws are extreme.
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

export const present: TrialEnvironment = (work) => replacing(muted, work);
/** Each call sees the same early times and low numbers. */
export const past: TrialEnvironment = artificial(1, 1, 0);
/** Each call sees the same high numbers, and late times that are more than a day apart. */
export const future: TrialEnvironment = artificial(Date.UTC(2200, 6, 19, 13, 37, 41), 90_061_001, 0.999_999);
