// Goal: the lease table follows its rules, whatever entries are applied. Method: random entries, and a simple model of the table.
import test from 'ava';
import * as fc from 'fast-check';
import { type ClaimRequest, type LeaseClaim, type LeaseEntry, LeaseTable } from '../src/index.ts';
import { entryOf, release, take } from './lease-entries.ts';
import { LeaseModel } from './lease-model.ts';

const names = ['x', 'y', 'z'];
const session = fc.constantFrom('s1', 's2', 's3');
const claim = fc.constantFrom('c1', 'c2', 'c3', 'c4', 'c5', 'c6', 'c7');
const request: fc.Arbitrary<ClaimRequest> = fc.record({
  claim,
  names: fc.subarray(names, { minLength: 1 }),
  limit: fc.constantFrom(1, 1, 2, 3, Number.MAX_SAFE_INTEGER),
  queue: fc.constantFrom(true, true, false),
});

/** An entry, or a `lease/clear` entry that names one of the last renewals. */
type Step = LeaseEntry | { readonly type: 'clear'; readonly session: string; readonly behind: number };
const step: fc.Arbitrary<Step> = fc.oneof(
  {
    weight: 4,
    arbitrary: fc.tuple(fc.array(request, { minLength: 1, maxLength: 3 }), session).map((of) => take(...of)),
  },
  { weight: 2, arbitrary: fc.array(claim, { minLength: 1, maxLength: 2 }).map((claims) => release(...claims)) },
  session.map((of) => entryOf({ type: 'lease/extend', session: of })),
  session.map((of) => entryOf({ type: 'lease/end', session: of })),
  fc.record({ type: fc.constant('clear' as const), session, behind: fc.constantFrom(0, 0, 1) }),
  // Malformed entries.
  fc.constant(entryOf({ type: 'lease/take', session: 's1' }) as never),
  fc.constant(entryOf({ type: 'lease/release', claims: ['c1', 5] }) as never),
);

const isMalformed = (entry: LeaseEntry): boolean =>
  (entry.type === 'lease/take' && entry.claims === undefined) ||
  (entry.type === 'lease/release' && entry.claims.some((id) => typeof id !== 'string'));

const heldBy = (claims: Iterable<LeaseClaim>): string[] =>
  [...claims].filter(({ token }) => token !== undefined).map((of) => of.claim);

/** Returns the different texts in a fixed order. */
const sorted = (texts: Iterable<string>): readonly string[] => [...new Set(texts)].sort();

/** Applies the same steps to a table and to a model, and calls `onEach` after each step. */
function run(
  steps: readonly Step[],
  onEach: (table: LeaseTable, model: LeaseModel, entry: LeaseEntry) => LeaseTable,
): void {
  let table = new LeaseTable();
  const model = new LeaseModel();
  for (const of of steps) {
    let [entry, modelled] = [of, of] as [LeaseEntry, LeaseEntry];
    if (of.type === 'clear') {
      const clear = (renewal: number) => entryOf({ type: 'lease/clear', session: of.session, renewal });
      entry = clear((table.session(of.session)?.renewal ?? 0) - of.behind);
      modelled = clear(model.renewalsOf(of.session) - of.behind);
    }
    table.apply(entry);
    if (!isMalformed(entry)) model.apply(modelled);
    table = onEach(table, model, entry);
  }
}

test('LeaseTable: has the same claims and holders as a simple model, so claims are served in order and never lost', async (t) => {
  const property = fc.property(fc.array(step, { maxLength: 50 }), (steps) => {
    run(steps, (table, model) => {
      t.deepEqual(
        Array.from(table.claims(), (of) => of.claim),
        model.claims.map((of) => of.claim),
      );
      t.deepEqual(
        heldBy(table.claims()),
        model.claims.filter(({ isHeld }) => isHeld).map((of) => of.claim),
      );
      for (const name of names) {
        const line = model.claims.filter((of) => of.names.includes(name));
        const ids = (isHeld: boolean): string[] => line.filter((of) => of.isHeld === isHeld).map((of) => of.claim);
        t.deepEqual(
          table.holdersOf(name).map((of) => of.claim),
          ids(true),
        );
        t.deepEqual(
          table.waitersFor(name).map((of) => of.claim),
          ids(false),
        );
        t.is(table.holderOf(name), table.holdersOf(name)[0]);
      }
      t.deepEqual(
        sorted(Array.from(table.sessions(), (of) => of.session)),
        sorted(model.claims.map((of) => of.session)),
      );
      return table;
    });
  });
  await t.notThrowsAsync(() => fc.assert(property, { numRuns: 1_000 }));
});

test('LeaseTable: an exclusive holder never shares its lease, and no lease has more holders than a limit permits', async (t) => {
  const property = fc.property(fc.array(step, { maxLength: 50 }), (steps) => {
    run(steps, (table) => {
      for (const name of names) {
        const holders = table.holdersOf(name);
        t.true(holders.every(({ limit }) => holders.length <= limit));
      }
      return table;
    });
  });
  await t.notThrowsAsync(() => fc.assert(property, { numRuns: 300 }));
});

test('H26: tokens strictly increase, whatever entries are applied, even if the table is frozen and thawed in between', async (t) => {
  const choices = fc.iterator(fc.boolean(), { minLength: Infinity });
  const property = fc.property(fc.array(step, { maxLength: 50 }), choices, (steps, thaws) => {
    const whole: LeaseTable[] = [];
    run(steps, (table) => {
      whole.push(new LeaseTable(table.freeze()));
      return table;
    });
    let greatest = 0;
    let at = 0;
    let before = new Map<string, LeaseClaim>();
    run(steps, (table) => {
      const after = new Map(Array.from(table.claims(), (of) => [of.claim, of]));
      for (const { token } of after.values()) {
        if (token === undefined || [...before.values()].some((of) => of.token === token)) continue;
        t.true(token > greatest);
      }
      greatest = Math.max(greatest, ...Array.from(after.values(), ({ token = 0 }) => token));
      // `changed` contains exactly the claims that differ from those before the entry.
      const differing = [...before.keys(), ...after.keys()].filter((id) => before.get(id) !== after.get(id));
      t.deepEqual(sorted(table.changed.map((of) => of.claim)), sorted(differing));
      // A table that is never thawed ends with the same content.
      t.deepEqual(table.freeze(), whole[at]?.freeze());
      at += 1;
      const next = thaws.next().value ? new LeaseTable(JSON.parse(JSON.stringify(table.freeze()))) : table;
      before = new Map(Array.from(next.claims(), (of) => [of.claim, of]));
      return next;
    });
  });
  await t.notThrowsAsync(() => fc.assert(property, { numRuns: 500 }));
});
