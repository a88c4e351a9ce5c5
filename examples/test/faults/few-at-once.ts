import test from 'ava';

/**
 * Lets only `count` tests of the calling file run at a time. AVA would begin all of them at once, and twenty programs that start together
 * starve each other, and those of other files.
 */
export function fewAtOnce(count: number): void {
  const waiting: (() => void)[] = [];
  let free = count;
  test.beforeEach(() => (free-- > 0 ? undefined : new Promise<void>((begin) => waiting.push(begin))));
  test.afterEach.always(() => {
    free += 1;
    waiting.shift()?.();
  });
}
