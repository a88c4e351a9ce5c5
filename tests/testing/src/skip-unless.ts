/** AVA's `test` and `test.serial` have this form. */
interface Declarer {
  skip(title: string, body: never): void;
}

/** Returns `declare` if this machine has what a test `needs`. Otherwise, the result declares a skipped test, whose title says why. */
export function skipUnless<D extends Declarer>(canRun: boolean, needs: string, declare: D): D['skip'] {
  return canRun ? (declare as unknown as D['skip']) : (title, body) => declare.skip(`${title} (needs ${needs})`, body);
}
