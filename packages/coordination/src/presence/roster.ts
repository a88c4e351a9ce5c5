import type { PresenceEntry } from './presence-api.ts';
import { entryOf, type GroupClaim } from './presence-claim.ts';

/** The claims of a group, or their changes since an earlier report. */
export interface GroupReport {
  /** Pass this text with the next request, and the next report contains only the changes since this one. */
  readonly cursor: string;
  readonly claims: readonly GroupClaim[];
  /** The tokens of the claims that have ended. If it is absent, `claims` is complete. */
  readonly removed?: readonly number[];
}

interface Version {
  readonly entry: PresenceEntry;
  readonly revision: number;
  readonly token: number;
}

/** Turns the claims of a group into its entries. The cost of an update is proportional to the size of the report. */
export class Roster {
  readonly #byToken = new Map<number, Version>();
  /**
   * The lock claims that publish each entry, by the entry's id. There are several during an update, and after an outage. The first has the greatest
   * revision, and counts.
   */
  readonly #byId = new Map<string, readonly Version[]>();
  #sorted: PresenceEntry[] = [];

  /** A new array of the entries, in the order of their ids. */
  get entries(): readonly PresenceEntry[] {
    return this.#sorted.slice();
  }

  /** Returns true if the report has changed the entries. */
  apply({ claims, removed }: Omit<GroupReport, 'cursor'>): boolean {
    const before = new Map<string, Version | undefined>();
    const change = (id: string, changed: (versions: readonly Version[]) => Version[]): void => {
      const versions = this.#byId.get(id) ?? [];
      before.getOrInsert(id, versions[0]);
      const next = changed(versions).sort((one, other) => other.revision - one.revision || one.token - other.token);
      if (next.length === 0) this.#byId.delete(id);
      else this.#byId.set(id, next);
    };
    for (const token of removed ?? this.#missingIn(claims)) {
      const version = this.#byToken.get(token);
      if (version === undefined) continue;
      this.#byToken.delete(token);
      change(version.entry.id, (versions) => versions.filter((each) => each !== version));
    }
    for (const claim of claims) {
      const published = this.#byToken.has(claim.token) ? undefined : entryOf(claim);
      if (published === undefined) continue;
      const version = { ...published, token: claim.token };
      this.#byToken.set(claim.token, version);
      change(version.entry.id, (versions) => [...versions, version]);
    }
    const changed = [...before.keys()].filter((id) => this.#byId.get(id)?.[0] !== before.get(id));
    if (removed === undefined) this.#sortAll();
    else for (const id of changed) this.#place(id);
    return changed.length > 0;
  }

  #missingIn(claims: readonly GroupClaim[]): readonly number[] {
    const tokens = new Set(claims.map(({ token }) => token));
    return [...this.#byToken.keys()].filter((token) => !tokens.has(token));
  }

  #sortAll(): void {
    const entries = Array.from(this.#byId.values(), ([first]) => (first as Version).entry);
    this.#sorted = entries.sort((one, other) => (one.id < other.id ? -1 : 1));
  }

  #place(id: string): void {
    let at = 0;
    for (let end = this.#sorted.length; at < end;) {
      const middle = (at + end) >>> 1;
      if ((this.#sorted[middle] as PresenceEntry).id < id) at = middle + 1;
      else end = middle;
    }
    const entry = this.#byId.get(id)?.[0]?.entry;
    this.#sorted.splice(at, Number(this.#sorted[at]?.id === id), ...(entry === undefined ? [] : [entry]));
  }
}
