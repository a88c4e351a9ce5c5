/**
 * True in `.ci/run`, which runs only the first seeds of the longest campaigns. These cannot reach every branch, so such a run skips the
 * checks of coverage. The nightly workflow runs all seeds.
 */
export const hasFewSeeds: boolean = process.env['PAXAKOS_FEW_SEEDS'] === 'true';

/** Returns the number of seeds that a campaign runs. `SEEDS` overrides both numbers. */
export const seedCount = (all: number, few: number): number =>
  Number(process.env['SEEDS'] ?? (hasFewSeeds ? few : all));

/** Returns how often a campaign must have met a case, if all its seeds must meet it more than `all` times. A few need to meet it only once. */
export const coverageFloor = (all: number): number => (hasFewSeeds ? 0 : all);
