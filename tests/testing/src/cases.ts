/** True in `npm run verify`, which tests all combinations and seeds. Every other command tests each behaviour and each adapter once. */
export const isVerifying: boolean = process.env['PAXAKOS_VERIFY'] === 'true';

/** Returns the cases that always run, and in `npm run verify` also the further ones. */
export const cases = <const A, const B>(always: readonly A[], further: readonly B[]): readonly (A | B)[] =>
  isVerifying ? [...always, ...further] : always;

/** Does the same for the entries of a table, such as that of all buses. `always` names those that always run. */
export const casesOf = <T extends object>(table: T, ...always: readonly (keyof T)[]): readonly [string, T[keyof T]][] =>
  Object.entries(table).filter(([name]) => isVerifying || always.includes(name as keyof T));

/** Does the same for the transport suite over a variant of a bus, such as TLS. It must always deliver, and prove its senders if it can. */
export function variantCases<C extends { readonly title: string; readonly requires: readonly string[] }>(
  suite: readonly C[],
): readonly C[] {
  const delivery = suite.find(({ title }) => title.startsWith('frames of every size'));
  if (delivery === undefined) throw new Error('the suite has no case for frames of every size: choose another one');
  return suite.filter((each) => isVerifying || each === delivery || each.requires.includes('provesSenders'));
}

/** Returns the number of seeds that a campaign runs: `all` in `npm run verify`. `SEEDS` overrides both numbers. */
export const seedCount = (all: number, few: number): number =>
  Number(process.env['SEEDS'] ?? (isVerifying ? all : few));

/** Returns how often a campaign must have met a case, if all its seeds must meet it more than `all` times. A few need to meet it only once. */
export const coverageFloor = (all: number): number => (isVerifying ? all : 0);
