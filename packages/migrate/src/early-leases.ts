/** A claim of the early lease table. Each claim had its own duration, and a number for its last extension. */
interface EarlyClaim {
  readonly name: string;
  readonly claim: string;
  readonly holder: string;
  readonly durationMs: number;
  extension: number;
  token?: number;
}

/** The lease table as the early release stored it in a snapshot. */
export interface EarlyFrozenLeases {
  readonly last: number;
  readonly claims: readonly EarlyClaim[];
}

/** A claim, with the ids that it and its session have in today's table. */
interface Claim extends EarlyClaim {
  readonly id: string;
  readonly session: string;
}

/** Version 1 of `FrozenLeases`, which every release of `@paxakos/leaser` can restore. */
export interface FrozenLeases {
  readonly version: 1;
  readonly last: number;
  readonly sessions: readonly object[];
  readonly claims: readonly { readonly claim: string; readonly token?: number }[];
}

/** The fields of an early lease entry. They come from the log, so any of them may be missing or malformed. */
export interface EarlyLeaseEntry extends EarlyClaim {
  readonly type: string;
  readonly queue: boolean;
}

export const leaseTypes: readonly string[] = ['lease/take', 'lease/extend', 'lease/release', 'lease/clear'];

/** The fields that make a lease entry of any type a no-op on today's lease table. */
export const noEffect: object = { session: '', claims: [], renewal: 0 };

const claimsMax = 65_536;
const durationMsMax = 2 ** 31 - 1;
const isText = (value: unknown): boolean => typeof value === 'string' && value !== '' && value.length <= 1_024;

/**
 * The early lease table. It applies early entries, and translates them for today's table, in which each claim gets a session of its own.
 * Both tables then issue the same tokens, which matters because an application may compare tokens in its own entries.
 */
export class EarlyLeases {
  #last: number;
  readonly #queues = new Map<string, Claim[]>();
  readonly #claims = new Map<string, Claim>();

  constructor({ last, claims }: EarlyFrozenLeases = { last: 0, claims: [] }) {
    this.#last = last;
    for (const claim of claims) this.#add(claim);
  }

  get size(): number {
    return this.#claims.size;
  }

  /** Applies an early lease entry to this table. Returns the fields that an entry of the same type needs to have the same effect on today's table. */
  apply(entry: EarlyLeaseEntry): object {
    const leaseQueue = this.#queues.get(entry.name) ?? [];
    if (entry.type === 'lease/take') return this.#take(entry, leaseQueue);
    const found = leaseQueue.find((each, at) => {
      if (entry.type === 'lease/extend') return at === 0 && each.token === entry.token;
      return entry.type === 'lease/release' ? each.claim === entry.claim : each.extension === entry.extension;
    });
    if (found === undefined) return noEffect;
    const fields = { session: found.session, claims: [found.id], renewal: found.extension };
    if (entry.type === 'lease/extend') found.extension = this.#next();
    else this.#remove(found, leaseQueue);
    return fields;
  }

  /**
   * Returns this table in today's format. The new cluster counts the full duration of each lease from the cluster's start, so no lease ends early.
   */
  freeze(): FrozenLeases {
    const all = [...this.#claims.values()];
    const sessions = all.map(({ session, holder, durationMs, extension }) => ({
      session,
      holder,
      durationMs,
      renewal: extension,
    }));
    const claims = all.map(({ name, id, session, holder, token }) => ({
      names: [name],
      claim: id,
      session,
      holder,
      limit: 1,
      ...(token !== undefined && { token }),
    }));
    return { version: 1, last: this.#last, sessions, claims };
  }

  #take({ name, claim, holder, durationMs, queue }: EarlyLeaseEntry, leaseQueue: readonly Claim[]): object {
    const isDuration = typeof durationMs === 'number' && durationMs > 0 && durationMs <= durationMsMax;
    if (![name, claim, holder].every(isText) || !isDuration) return noEffect;
    const known = leaseQueue.find((each) => each.claim === claim);
    if (known !== undefined) {
      known.extension = this.#next();
      return { session: known.session, holder: known.holder, durationMs: known.durationMs, claims: [] };
    }
    if ((leaseQueue.length > 0 && queue !== true) || this.size >= claimsMax) return noEffect;
    const { id, session } = this.#add({ name, claim, holder, durationMs, extension: this.#next() });
    this.#grantFirst(name);
    return { session, claims: [{ names: [name], claim: id, limit: 1, queue: true }] };
  }

  #add(early: EarlyClaim): Claim {
    // The extension number makes a unique session id, because the table never uses a number twice. An early claim's id was unique only within its
    // lease, so if the id is taken, the claim uses the session id instead.
    const session = `early/${early.extension}`;
    const claim = { ...early, session, id: this.#claims.has(early.claim) ? session : early.claim };
    const leaseQueue = this.#queues.getOrInsert(claim.name, []);
    leaseQueue.push(claim);
    this.#claims.set(claim.id, claim);
    return claim;
  }

  #remove(claim: Claim, leaseQueue: Claim[]): void {
    leaseQueue.splice(leaseQueue.indexOf(claim), 1);
    this.#claims.delete(claim.id);
    if (leaseQueue.length === 0) this.#queues.delete(claim.name);
    this.#grantFirst(claim.name);
  }

  #grantFirst(name: string): void {
    const first = this.#queues.get(name)?.[0];
    if (first !== undefined) first.token ??= this.#next();
  }

  #next(): number {
    this.#last += 1;
    return this.#last;
  }
}
