interface Override {
  readonly value: unknown;
}

/**
 * Values that apply for a limited time, and can overlap. For each name, the latest value applies. When that value expires, the latest
 * remaining one takes over.
 */
export class TemporaryOverrides {
  readonly #overrides = new Map<string, Override[]>();

  /** True if no value applies now. */
  get isEmpty(): boolean {
    return [...this.#overrides.values()].every((overrides) => overrides.length === 0);
  }

  /** Adds a value under a name. Returns a function that removes it. `apply` gets the value that applies now, or `undefined`. */
  add<T>(name: string, value: T, apply: (value: T | undefined) => void): () => void {
    const override = { value };
    const overrides = this.#overrides.get(name) ?? [];
    this.#overrides.set(name, overrides);
    overrides.push(override);
    apply(value);
    return () => {
      overrides.splice(overrides.indexOf(override), 1);
      apply(overrides.at(-1)?.value as T | undefined);
    };
  }
}
