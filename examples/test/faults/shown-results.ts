// Compares the results of the reference's examples with their comments, inside the program that `reference.test.ts` builds.
import assert from 'node:assert/strict';

export const any: symbol = Symbol('any value');
export const more: symbol = Symbol('further fields');

/** For each statement, the number of its results that have not come yet. A statement in a loop has several. */
const open = new Map<number, number>();
let failures = 0;

/** Returns the parts of a value that a comment shows. */
function partShown(actual: unknown, shown: unknown): unknown {
  if (shown === any) return actual === undefined ? actual : any;
  if (typeof actual !== 'object' || actual === null || typeof shown !== 'object' || shown === null) return actual;
  const partOf = (key: string | number): unknown => partShown(Reflect.get(actual, key), Reflect.get(shown, key));
  if (Array.isArray(actual)) return actual.map((_, at) => partOf(at));
  const part = Object.fromEntries(Object.keys(more in shown ? shown : actual).map((key) => [key, partOf(key)]));
  return more in shown ? { ...part, [more]: true } : part;
}

export function is(statement: string, actual: unknown, results: readonly unknown[], id: number): void {
  const left = open.get(id) ?? results.length;
  open.set(id, left - 1);
  try {
    assert.deepEqual(partShown(actual, results.at(-left)), results.at(-left));
  } catch (error) {
    // The library would catch an error in the function of a job.
    console.error(statement, error);
    process.exitCode = 1;
  }
}

export async function fails(statement: string, call: () => Promise<unknown>, code: string): Promise<void> {
  await assert.rejects(call, { code }, statement);
  failures += 1;
}

export function report(): void {
  console.log(`${failures + [...open.values()].filter((left) => left === 0).length} results are as shown`);
}
