// Goal: a revoked claim keeps its leases until it is removed, is hidden from its process, and outlasts a snapshot.
import { readFileSync } from 'node:fs';
import test from 'ava';
import { claimDetails, type LeaseClaim, LeaseTable } from '../src/index.ts';
import { release, take } from './lease-entries.ts';

const revoke = (table: LeaseTable, tokenMin: unknown, tokenMax: unknown = tokenMin): number =>
  table.apply({ id: 'e', type: 'lease/revoke', version: 3, name: 'x', tokenMin, tokenMax } as never);
const clear = (table: LeaseTable, session: string, renewal: number): boolean =>
  table.apply({ id: 'e', type: 'lease/clear', session, renewal });

/** The claim `held` of session s has the token 2, and is revoked under the number 5. */
function revokedTable(): LeaseTable {
  const table = new LeaseTable();
  const claims = [
    { claim: 'held', names: ['x'] },
    { claim: 'other', names: ['y'] },
  ];
  table.apply({ ...take(claims, 's'), version: 3, at: 1_000 });
  table.apply({ ...take([{ claim: 'next', names: ['x'] }], 't'), version: 3, at: 2_000 });
  revoke(table, 2);
  return table;
}

test('golden: a frozen table with times and a revocation', (t) => {
  const { frozen } = JSON.parse(readFileSync('test/golden/version-3.json', 'utf8'));
  t.is(JSON.stringify(revokedTable().freeze()), frozen);
  t.is(JSON.stringify(new LeaseTable(JSON.parse(frozen)).freeze()), frozen);
});

test('H26: a revoked claim blocks its lease, but is no longer among the claims of its session', (t) => {
  for (const table of [revokedTable(), new LeaseTable(revokedTable().freeze())]) {
    t.like(table.holdersOf('x'), [{ claim: 'held', revocation: 5 }]);
    t.deepEqual([...table.claimsOf('s')], ['other']);
    table.apply({ id: 'e', type: 'lease/extend', session: 's' });
    t.like([...table.expiring()].at(-1), { session: 'held', renewal: 5 }, 'a renewal does not reach it');
    t.deepEqual([clear(table, 'held', 4), clear(table, 'other', undefined as never)], [false, false]);
    t.true(clear(table, 'held', 5));
    t.deepEqual([table.holderOf('x')?.claim, table.holderOf('y')?.claim], ['next', 'other']);
  }
});

test('LeaseTable: a session lasts as long as its revoked claims, and takes them along when it ends', (t) => {
  const ends = [{ type: 'lease/end' }, { type: 'lease/clear', renewal: 1 }] as const;
  for (const end of ends) {
    const table = revokedTable();
    table.apply(release('other'));
    t.true(table.apply({ id: 'e', session: 's', version: 3, at: 3_000, ...end }));
    t.like([...table.claims()], [{ claim: 'next', since: 3_000, token: 6 }]);
    t.like([...table.expiring()], [{ session: 't' }]);
    t.is([...table.expiring()].length, 1);
  }
});

test('H26: a repeated or malformed revocation changes nothing, and spares a later holder', (t) => {
  const table = revokedTable();
  const before = table.freeze();
  t.is(revoke(table, 2), 0);
  t.deepEqual(table.freeze(), before);
  table.apply(release('held'));
  t.deepEqual([revoke(table, 2), revoke(table, 7, 9), revoke(table, null, '9')], [0, 0, 0]);
});

test('H41: an entry of version 1 records no time, so that the table equals that of the first release', (t) => {
  const table = new LeaseTable();
  table.apply({ ...take([{ claim: 'held' }]), at: 1_000 });
  t.is(claimDetails(table.find('held') as LeaseClaim).since, undefined);
  t.is(table.freeze().version, 1);
});

test('LeaseTable: the successors of revoked claims get the same tokens after a snapshot', (t) => {
  const live = new LeaseTable();
  for (const session of ['s', 't']) {
    const claims = ['y', 'x'].map((name) => ({ claim: `${session}${name}`, names: [name] }));
    live.apply(take(claims, session));
  }
  for (const name of ['x', 'y'])
    live.apply({ id: 'e', type: 'lease/revoke', version: 3, name, tokenMin: 0, tokenMax: 99 } as never);
  const restored = new LeaseTable(live.freeze());
  for (const table of [live, restored]) table.apply({ id: 'e', type: 'lease/end', session: 's' });
  t.is(live.holderOf('x')?.claim, 'tx');
  t.deepEqual(restored.freeze(), live.freeze());
});
