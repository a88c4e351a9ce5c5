/** A resource that only one owner may use at a time. */
export class LockResource {
  readonly #checksTokens: boolean;
  #greatest = 0;
  #owner: string | undefined;
  readonly #former = new Set<string>();
  /** The number of permitted uses. `refusals` counts the refused ones. */
  uses = 0;
  refusals = 0;
  /** The number of uses by an owner that a later owner had already replaced. */
  overlaps = 0;

  constructor(checksTokens: boolean) {
    this.#checksTokens = checksTokens;
  }

  /** Uses the resource. Returns `false` if it refuses the token. `overlaps` does not depend on tokens. */
  use(owner: string, token: number): boolean {
    if (this.#checksTokens && token < this.#greatest) {
      this.refusals += 1;
      return false;
    }
    this.#greatest = Math.max(this.#greatest, token);
    this.uses += 1;
    if (this.#former.has(owner)) this.overlaps += 1;
    if (this.#owner !== undefined && this.#owner !== owner) this.#former.add(this.#owner);
    this.#former.delete(owner);
    this.#owner = owner;
    return true;
  }
}
