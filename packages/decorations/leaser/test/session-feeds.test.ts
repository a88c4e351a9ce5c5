// Goal: places, feeds and mirrors show the table as it is, although they look only at changes. Method: random entries, compared with the
// whole table. Reports come from two members, and reports and outcomes arrive late, or never.
import type { DecorationHost } from '@paxakos/core/contracts';
import { seeded } from '@paxakos/testing';
import test from 'ava';
import { LeaseTable } from '../src/index.ts';
import { SessionFeeds } from '../src/remote/session-feeds.ts';
import { SessionMirror } from '../src/remote/session-mirror.ts';
import { PositionWatch } from '../src/session/position-watch.ts';
import type { BatchOutcome, LeaseBatch } from '../src/table/lease-batch.ts';
import { batchEntry } from '../src/table/lease-batch.ts';
import { entryOf, release } from './lease-entries.ts';

/** A table to which two sessions, s and t, send random entries. */
class RandomTable {
  readonly table = new LeaseTable();
  readonly listeners = new Set<(event: object) => void>();
  readonly random: () => number;
  round = 0;
  #claims = 0;

  constructor(seed: number) {
    this.random = seeded(seed);
  }

  pick<Item>(items: readonly Item[]): Item {
    return items[Math.floor(this.random() * items.length)] as Item;
  }

  /** Applies an entry. Returns it if it is a batch of s. */
  step(): { batch: LeaseBatch; outcome: BatchOutcome } | undefined {
    const session = this.pick(['s', 't']);
    const some = [...this.table.claimsOf(session)].filter(() => this.random() < 0.1);
    const kind = this.random();
    if (kind < 0.03) return void this.#apply(entryOf({ type: 'lease/end', session }));
    if (kind < 0.1) return void this.#apply(entryOf({ type: 'lease/extend', session }));
    if (kind < 0.2) return void this.#apply(release(...some));
    const claims = Array.from({ length: this.pick([0, 1, 3]) }, () => {
      // A late entry can make an earlier claim again.
      const number = this.random() < 0.1 ? this.#claims - 2 : ++this.#claims;
      const names = [['x'], ['y'], ['x', 'y']][Math.abs(number) % 3] as string[];
      return {
        claim: `${session}${number}${number % 2 ? '+' : ''}`,
        names,
        limit: this.pick([1, 2]),
        queue: this.random() < 0.9,
      };
    }).filter(({ claim }, at, all) => !some.includes(claim) && all.findIndex((each) => each.claim === claim) === at);
    const batch = { session, holder: 'a', durationMs: 1_000, released: some, claims };
    const outcome = this.#apply(batchEntry('e', batch)) as BatchOutcome;
    return session === 's' ? { batch, outcome } : undefined;
  }

  #apply(entry: object): unknown {
    this.round += 1;
    const outcome = this.table.apply(entry as never);
    for (const listener of this.listeners) listener({ entry });
    return outcome;
  }

  /** Returns the place of a claim, found by walking its lines. */
  placeOf(claim: string): number {
    const lines = this.table.find(claim)?.names.map((name) => this.table.waitersFor(name)) ?? [];
    return Math.max(0, ...lines.map((line) => line.findIndex((each) => each.claim === claim) + 1));
  }

  feeds(): SessionFeeds {
    const node = {
      read: async (fn: (state: unknown) => void) => fn(this.table),
      on: (_: string, listener: (event: object) => void) => {
        this.listeners.add(listener);
        return () => this.listeners.delete(listener);
      },
    };
    const host = { node, random: this.random, onEvent: () => {}, format: () => ({ readByAll: 1 }) };
    return new SessionFeeds(host as unknown as DecorationHost, (state) => state as LeaseTable);
  }
}

test('PositionWatch: reports the true place of each watched claim after every entry', (t) => {
  for (let seed = 0; seed < 10; seed += 1) {
    const world = new RandomTable(seed);
    const { table } = world;
    const watch = new PositionWatch();
    const places = new Map<string, number>();
    for (let step = 0; step < 200; step += 1) {
      world.step();
      const added = [...table.claims()].filter(({ claim }) => !places.has(claim) && world.random() < 0.2);
      for (const { claim } of added) {
        places.set(claim, 0);
        watch.watch(claim, (place) => places.set(claim, place));
      }
      if (step % 50 === 49) watch.updateAll(table);
      else watch.update(table, [...table.changed, ...added]);
      const waiting = [...places].filter(([claim]) => world.placeOf(claim) > 0);
      t.deepEqual(
        waiting,
        waiting.map(([claim]) => [claim, world.placeOf(claim)]),
        `seed ${seed}`,
      );
      for (const claim of places.keys()) if (world.random() < 0.02 && places.delete(claim)) watch.unwatch(claim);
    }
  }
});

test('H26: a mirror lists exactly the claims of its round, and no token that they lacked', (t) => {
  const counts = { advanced: 0, refused: 0, changes: 0 };
  for (let seed = 0; seed < 25; seed += 1) {
    const world = new RandomTable(seed);
    const { table } = world;
    const members = [world.feeds(), world.feeds()];
    const mirror = new SessionMirror();
    const inFlight: (() => void)[] = [];
    let mirrored = 0;
    const send = (deliver: () => boolean, isReport: boolean): void => {
      const { round } = world;
      const truth = Array.from(
        table.claimsOf('s'),
        (claim) => [claim, table.find(claim)?.token, world.placeOf(claim)] as const,
      );
      inFlight.push(() => {
        const before = [...mirror.claimsOf()];
        if (!deliver() || round < mirrored) return void t.deepEqual([...mirror.claimsOf()], before, `seed ${seed}`);
        mirrored = round;
        t.deepEqual([...mirror.claimsOf()].sort(), truth.map(([claim]) => claim).sort(), `seed ${seed}`);
        for (const [claim, token, place] of truth) {
          const found = mirror.find(claim);
          if (isReport || found?.token !== undefined) t.is(found?.token, token, `seed ${seed}`);
          if (isReport && claim.endsWith('+')) t.is(found?.place, place, `seed ${seed}`);
        }
      });
    };
    for (let step = 0; step < 200; step += 1) {
      const own = world.step();
      const { round } = world;
      const advance = (): boolean => {
        const isAdvanced = mirror.advance(round, own?.batch as LeaseBatch, own?.outcome as BatchOutcome);
        counts[isAdvanced ? 'advanced' : 'refused'] += 1;
        return isAdvanced;
      };
      if (own !== undefined) send(advance, false);
      if (world.random() < 0.4) {
        const report = members[world.random() < 0.9 ? 0 : 1]?.report(table, {
          session: 's',
          since: mirror.cursor,
        });
        if (report?.removed !== undefined) counts.changes += 1;
        send(() => report !== undefined && mirror.update(round, report) !== undefined, true);
      }
      if (world.random() < 0.1) {
        // Another reader makes the member forget changes that the mirror still lacks.
        const read = (since: string) => members[0]?.report(table, { session: 's', since });
        read(read('')?.cursor ?? '');
      }
      while (inFlight.length > 0 && world.random() < 0.8) {
        const [deliver] = inFlight.splice(world.random() < 0.2 ? -1 : 0, 1);
        if (world.random() < 0.9) deliver?.();
      }
    }
  }
  t.true(
    Object.values(counts).every((count) => count > 200),
    JSON.stringify(counts),
  );
});
