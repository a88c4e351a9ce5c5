interface Override {
  readonly value: unknown;
}

/**
 * Temporary overrides of named settings. If overrides of one setting overlap, the newest wins. When it expires, the newest remaining
 * override takes over.
 */
export class TemporaryOverrides {
  readonly #overrides = new Map<string, Override[]>();

  /** True if no override is active. */
  get isEmpty(): boolean {
    return [...this.#overrides.values()].every((overrides) => overrides.length === 0);
  }

  /** Adds an override for `name`, and returns a function that removes it. `apply` receives the value in effect, or `undefined`. */
  add<T>(name: string, value: T, apply: (value: T | undefined) => void): () => void {
    const override = { value };
    const overrides = this.#overrides.getOrInsert(name, []);
    overrides.push(override);
    apply(value);
    return () => {
      overrides.splice(overrides.indexOf(override), 1);
      apply(overrides.at(-1)?.value as T | undefined);
    };
  }
}
