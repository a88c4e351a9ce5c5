import { pause, until } from './expect.ts';

function count(names: readonly string[]): Map<string, number> {
  const numbers = new Map<string, number>();
  for (const name of names) numbers.set(name, (numbers.get(name) ?? 0) + 1);
  return numbers;
}

/**
 * Fails if `work` leaves a resource that keeps the process alive. `warmUp` runs first, because a first use may create resources that the
 * process keeps. The test runner may do the same, for example with a pipe for its report.
 */
export async function expectNoLeak(
  fixture: { resources?(): readonly string[] },
  warmUp: () => Promise<void>,
  work: () => Promise<void>,
): Promise<void> {
  const resources = (): Map<string, number> => count(fixture.resources?.() ?? []);
  await warmUp();
  // Both counts follow a pause, so both include the timer of that pause.
  await pause(200);
  const before = resources();
  await work();
  const more = (): [string, number][] => [...resources()].filter(([name, number]) => number > (before.get(name) ?? 0));
  await until(
    () => more().length === 0,
    () => `nothing is left open after close; still open: ${more().join(' ')}`,
  );
}
