import type { DecorationHost } from '@paxakos/core/contracts';
import { randomId } from '@paxakos/core/plugin-kit';
import { PositionWatch } from '../session/position-watch.ts';
import { checkedTable, withState } from '../table/checked-table.ts';
import { LeaseFormat } from '../table/lease-format.ts';
import type { LeaseTable } from '../table/lease-table.ts';
import { placeMark, reportedClaim, type SessionReport, type SessionRequest } from './session-report.ts';

/**
 * A session's list of changes (its feed) is dropped once the changes outnumber the session's claims by this many. A report of all claims is then
 * shorter than a report of the changes.
 */
const spareChanges = 2_048;

/** The recent changes to the claims of one session. The changes are numbered from 1, and `last` is the number of the newest one. */
interface Feed {
  /** No other feed of any member has this id. */
  readonly id: string;
  last: number;
  /** The changes up to this number were acknowledged by the client, and have been deleted. */
  forgotten: number;
  /** The number of the last change of each claim, in ascending order. */
  readonly changes: Map<string, number>;
  /** The claims whose queue positions are watched. */
  readonly watched: Set<string>;
}

/**
 * Reports the claims of sessions to processes that have no table. A feed for each session records which claims have changed, so that a report lists
 * only those. The feeds are local, and not part of the replicated state. If a feed is lost, the next report lists all claims.
 */
export class SessionFeeds {
  readonly format: LeaseFormat;
  readonly #host: DecorationHost;
  readonly #tableOf: (state: unknown) => LeaseTable;
  /** Only sessions in the table have a feed. */
  readonly #feeds = new Map<string, Feed>();
  readonly #listeners = new Map<string, Set<() => void>>();
  readonly #positions = new PositionWatch();
  #unlisten: (() => void) | undefined;

  /** Must be called from the `install` function of a decoration. */
  constructor(host: DecorationHost, table: (state: unknown) => LeaseTable) {
    this.format = new LeaseFormat(host);
    this.#host = host;
    this.#tableOf = table;
    for (const type of ['install', 'eject'] as const)
      host.onEvent(type, () => {
        for (const session of this.#feeds.keys()) this.#end(session);
      });
  }

  /** Calls `listener` when the session changes, so that a waiting request can be tried again. Returns a function that removes the listener. */
  onChange(session: string, listener: () => void): () => void {
    const listeners = this.#listeners.getOrInsertComputed(session, () => new Set());
    listeners.add(listener);
    return () => {
      if (listeners.delete(listener) && listeners.size === 0) this.#listeners.delete(session);
    };
  }

  /**
   * Returns the changes of a session after the cursor `since`, or all its claims if these changes are unknown. Returns `undefined` if the request
   * must wait for a change. `table` must be the current table.
   */
  report(table: LeaseTable, { session, seen, since = '' }: SessionRequest): SessionReport | undefined {
    const renewal = table.session(session)?.renewal ?? 0;
    const revoked = table.revokedOf(session);
    const allowsBatches = this.format.allowsBatches(table);
    const head = { summary: '' as const, renewal, allowsBatches, ...(revoked && { revoked: [...revoked] }) };
    if (renewal === 0) return { ...head, claims: [] };
    const feed = this.#feeds.get(session) ?? this.#begin(table, session);
    const cursor = `${feed.id}/${feed.last}`;
    const reported = (claim: string): SessionReport['claims'][number] => reportedClaim(table, claim);
    const after = since.startsWith(`${feed.id}/`) ? Number(since.slice(feed.id.length + 1)) : Number.NaN;
    if (!(after >= feed.forgotten && after <= feed.last))
      return { ...head, cursor, claims: Array.from(table.claimsOf(session), reported) };
    feed.forgotten = after;
    for (const [claim, number] of feed.changes) {
      if (number > after) break;
      feed.changes.delete(claim);
    }
    if (feed.changes.size === 0 && seen !== undefined) return undefined;
    const changed = [...feed.changes.keys()];
    const isPresent = (claim: string): boolean => table.claimsOf(session).has(claim);
    return {
      ...head,
      cursor,
      claims: changed.filter(isPresent).map(reported),
      removed: changed.filter((claim) => !isPresent(claim)),
    };
  }

  #begin(table: LeaseTable, session: string): Feed {
    const feed: Feed = {
      id: randomId(this.#host.random),
      last: 0,
      forgotten: 0,
      changes: new Map(),
      watched: new Set(),
    };
    this.#feeds.set(session, feed);
    const marked = [...table.claimsOf(session)].filter((claim) => claim.endsWith(placeMark));
    for (const claim of marked) this.#watchPosition(table, session, feed, claim);
    this.#positions.update(
      table,
      marked.flatMap((claim) => table.find(claim) ?? []),
    );
    this.#unlisten ??= this.#host.node.on('apply', ({ entry }) => {
      if (entry?.type.startsWith('lease/'))
        withState(this.#host, (state) => this.#onEntry(checkedTable('leaser', this.#tableOf, state)));
    });
    return feed;
  }

  #onEntry(table: LeaseTable): void {
    for (const { session, claim } of table.changed) {
      const feed = this.#feeds.get(session);
      if (feed === undefined) continue;
      this.#note(session, feed, claim);
      if (claim.endsWith(placeMark)) this.#watchPosition(table, session, feed, claim);
      const { size } = table.claimsOf(session);
      if (size === 0 || feed.changes.size > size + spareChanges) this.#end(session);
    }
    this.#positions.update(table, table.changed);
  }

  /** Watches the queue position of a waiting claim. Stops watching a claim that no longer waits. */
  #watchPosition(table: LeaseTable, session: string, feed: Feed, claim: string): void {
    const found = table.find(claim);
    if (found === undefined || found.token !== undefined) {
      if (feed.watched.delete(claim)) this.#positions.unwatch(claim);
    } else if (!feed.watched.has(claim)) {
      feed.watched.add(claim);
      this.#positions.watch(claim, () => this.#note(session, feed, claim));
    }
  }

  #note(session: string, feed: Feed, claim: string): void {
    feed.last += 1;
    feed.changes.delete(claim);
    feed.changes.set(claim, feed.last);
    for (const listener of this.#listeners.get(session) ?? []) listener();
  }

  #end(session: string): void {
    for (const claim of this.#feeds.get(session)?.watched ?? []) this.#positions.unwatch(claim);
    this.#feeds.delete(session);
    if (this.#feeds.size > 0) return;
    this.#unlisten?.();
    this.#unlisten = undefined;
  }
}
