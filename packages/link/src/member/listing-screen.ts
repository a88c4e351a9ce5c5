import { isPaxakosError } from '@paxakos/core/contracts';
import type { ClientAccess } from '../contracts/client-service.ts';

/** The part of the policy that decides about the items of one listing. */
export interface ItemPolicy {
  /** Returns what an access means to the recipe that owns its lock or key. Throws a `ForbiddenError` if the recipe cannot tell. */
  meaningOf(access: ClientAccess): ClientAccess;
  allows(access: ClientAccess): Promise<boolean>;
}

/** No application gives this name to an item, so `authorize` treats it like any item that it does not know. */
const stranger = '\uffff';

const withSubject = (access: ClientAccess, subject: string): ClientAccess =>
  access.key === undefined ? { ...access, name: subject } : { ...access, key: subject };

/**
 * Finds the items of an allowed listing that `authorize` singles out: it refuses the item, but allows the same operation on an unknown one.
 *
 * A refusal alone is not enough. A function may allow exactly one request, such as `listLocks` with the prefix `jobs/`, and refuse all that
 * it does not know. It has granted the whole listing, which must not become empty.
 */
export class ListingScreen {
  readonly #policy: ItemPolicy;
  readonly #within: string;
  readonly #strangers = new Map<string, Promise<boolean>>();
  /** True once an item counts as shown although it was refused. The client may also have lost all its rights meanwhile. */
  hasDoubt = false;

  /** `within` is the prefix of the listing. */
  constructor(policy: ItemPolicy, within: string) {
    this.#policy = policy;
    this.#within = within;
  }

  async hides(item: ClientAccess): Promise<boolean> {
    const meaning = this.#meaningOf(item);
    if (meaning === undefined) return true;
    if (await this.#policy.allows(meaning)) return false;
    // The second stranger is for a function that confines the client to the prefix.
    const strangers = [withSubject(meaning, stranger), this.#meaningOf(withSubject(item, this.#within + stranger))];
    for (const each of strangers) if (each?.operation === meaning.operation && (await this.#allows(each))) return true;
    this.hasDoubt = true;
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
    const verdict = this.#strangers.get(id) ?? this.#policy.allows(access);
    this.#strangers.set(id, verdict);
    return verdict;
  }
}
