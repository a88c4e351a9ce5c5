import { isPaxakosError } from '@paxakos/core/contracts';
import type { ClientAccess } from '../contracts/client-service.ts';

/** The part of the policy that decides about the items of one listing. */
export interface ItemPolicy {
  /** Returns what an access means to the recipe that owns its lock or key. Throws a `ForbiddenError` if the recipe cannot tell. */
  meaningOf(access: ClientAccess): ClientAccess;
  allows(access: ClientAccess): Promise<boolean>;
}

/** A name that no application uses. The answer of `authorize` for it shows how that function treats unknown items. */
const unknownName = '\uffff';

const withSubject = (access: ClientAccess, subject: string): ClientAccess =>
  access.key === undefined ? { ...access, name: subject } : { ...access, key: subject };

/**
 * Decides which items of an allowed listing are hidden. An item is hidden if `authorize` refuses it, but allows the same
 * operation on an unknown name.
 *
 * A refusal of the item alone is not enough to hide it. An `authorize` function may allow exactly one request, such as `listLocks` with the prefix
 * `jobs/`, and refuse everything else. It has then granted the whole listing, which must not become empty.
 */
export class ListingScreen {
  readonly #policy: ItemPolicy;
  readonly #within: string;
  readonly #unknownResults = new Map<string, Promise<boolean>>();
  /**
   * True once an item was shown although `authorize` refused it, because `authorize` refuses unknown names too. The caller must then ask again
   * whether the listing itself is allowed, because the client may have lost all its rights meanwhile.
   */
  hasShownRefused = false;

  /** `within` is the prefix of the listing. */
  constructor(policy: ItemPolicy, within: string) {
    this.#policy = policy;
    this.#within = within;
  }

  async hides(item: ClientAccess): Promise<boolean> {
    const meaning = this.#meaningOf(item);
    if (meaning === undefined) return true;
    if (await this.#policy.allows(meaning)) return false;
    // Asks about two unknown names. The second one begins with the listing's prefix, for an `authorize` function that confines
    // the client to that prefix.
    const unknownItems = [
      withSubject(meaning, unknownName),
      this.#meaningOf(withSubject(item, this.#within + unknownName)),
    ];
    for (const each of unknownItems)
      if (each?.operation === meaning.operation && (await this.#allows(each))) return true;
    this.hasShownRefused = true;
    return false;
  }

  #meaningOf(item: ClientAccess): ClientAccess | undefined {
    const within = this.#within;
    try {
      return { within, ...this.#policy.meaningOf({ ...item, within }) };
    } catch (error) {
      if (isPaxakosError(error, 'PAXAKOS_FORBIDDEN')) return undefined;
      throw error;
    }
  }

  #allows(access: ClientAccess): Promise<boolean> {
    const id = JSON.stringify(access);
    return this.#unknownResults.getOrInsertComputed(id, () => this.#policy.allows(access));
  }
}
