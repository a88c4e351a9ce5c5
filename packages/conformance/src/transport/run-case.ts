import { within } from './expect.ts';

/** The time limit of a whole case, in ms. It is much longer than `eventTimeout.ms`, the limit for each expected event. */
const caseMsMax = 600_000;

/** The title of each case, its steps, and the capabilities that it needs. */
export type CaseTable<Harness, Capability> = readonly (readonly [
  title: string,
  work: (harness: Harness) => Promise<void>,
  requires?: readonly Capability[],
])[];

interface Harness extends AsyncDisposable {
  /** Called after the steps of a case have passed. */
  checkTroubles?(): void;
}

/** Returns the cases of a table that need no more than `capabilities`. Each case runs with a new harness. */
export function casesOf<Own extends Harness, Capability>(
  table: CaseTable<Own, Capability>,
  capabilities: readonly Capability[],
  create: () => Promise<Own>,
): { title: string; requires: readonly Capability[]; run(): Promise<void> }[] {
  return table
    .map(([title, work, requires = []]) => ({ title, requires, run: async () => runCase(title, await create(), work) }))
    .filter(({ requires }) => requires.every((capability) => capabilities.includes(capability)));
}

/** Runs a test case, then disposes of its harness. If both steps fail, rejects with the test case's error. */
async function runCase<Own extends Harness>(
  title: string,
  harness: Own,
  work: (harness: Own) => Promise<void>,
): Promise<void> {
  try {
    await within(caseMsMax, title, work(harness));
    harness.checkTroubles?.();
  } catch (error) {
    await Promise.allSettled([harness[Symbol.asyncDispose]()]);
    throw error;
  }
  await harness[Symbol.asyncDispose]();
}
