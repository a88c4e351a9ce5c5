// Goal: a batch has the effect of the entries that it replaces, touches only its own session, and keeps its bytes.
import { readFileSync } from 'node:fs';
import test from 'ava';
import * as fc from 'fast-check';
import { type ClaimRequest, LeaseTable } from '../src/index.ts';
import { type BatchOutcome, batchEntry, decodeLeaseBatch, type LeaseBatch } from '../src/table/lease-batch.ts';
import { release, take } from './lease-entries.ts';

const request = (claim: string, others: Partial<ClaimRequest> = {}): ClaimRequest => ({
  names: ['x'],
  claim,
  limit: 1,
  queue: true,
  ...others,
});
const batchOf = (parts: Partial<LeaseBatch>): LeaseBatch => ({
  session: 's',
  holder: 'a',
  durationMs: 1_000,
  released: [],
  claims: [],
  ...parts,
});
const applyBytes = (table: LeaseTable, bytes: unknown): BatchOutcome =>
  table.apply({ id: 'e', type: 'lease/batch', bytes } as never);
const apply = (table: LeaseTable, parts: Partial<LeaseBatch>): BatchOutcome =>
  applyBytes(table, batchEntry('e', batchOf(parts)).bytes);

const value = {
  url: '\ud800é',
  port: 8_080,
  list: [null, true, false, -0.5, Uint8Array.of(0, 255)],
  ['__proto__']: {},
};
const sample = batchOf({
  session: 'a/life/1',
  durationMs: 333.5,
  released: ['a/life/2', 'other'],
  claims: [
    request('a/life/3'),
    request('a/life/4+', { names: ['y', '\udc00'], limit: Number.MAX_SAFE_INTEGER, queue: false, value }),
  ],
});

test('golden: the bytes of a batch, its outcome, and the frozen table before and after it', (t) => {
  const table = new LeaseTable();
  table.apply(take([{ claim: 'first' }]));
  const before = JSON.stringify(table.freeze());
  const { bytes } = batchEntry('e', sample);
  const outcome = JSON.stringify(applyBytes(table, bytes));
  const found = { batch: Buffer.from(bytes).toString('hex'), before, outcome, after: JSON.stringify(table.freeze()) };
  t.deepEqual(found, JSON.parse(readFileSync('test/golden/version-2.json', 'utf8')));
  t.deepEqual(decodeLeaseBatch(bytes), sample);
  t.is(new LeaseTable(table.freeze()).entryVersion, 2);
});

test('LeaseTable: a batch has the effect of a release and a take', async (t) => {
  const ids = fc.subarray(['1', '2', '3', '4']);
  const options = fc.record({
    names: fc.subarray(['x', 'y'], { minLength: 1 }),
    limit: fc.constantFrom(1, 2),
    queue: fc.boolean(),
  });
  const step = fc.record({ session: fc.constantFrom('s', 't'), gone: ids, made: ids, options });
  const property = fc.property(fc.array(step, { maxLength: 20 }), (steps) => {
    const [batched, plain] = [new LeaseTable(), new LeaseTable()];
    for (const { session, gone, made, options: given } of steps) {
      const released = gone.map((id) => session + id);
      const claims = made.map((id) => request(session + id, given));
      const previous = plain.session(session)?.renewal ?? 0;
      plain.apply(release(...released));
      const results = claims.length === 0 ? [] : plain.apply(take(claims, session));
      const numbers = results.map((result) => (typeof result === 'object' ? (result.token ?? 0) : result));
      const expected = [previous, plain.session(session)?.renewal ?? 0, plain.claimsOf(session).size, ...numbers];
      t.deepEqual(apply(batched, { session, released, claims }), expected);
      t.deepEqual({ ...batched.freeze(), entryVersion: 1 }, { ...plain.freeze(), entryVersion: 1 });
    }
  });
  await fc.assert(property, { numRuns: 200 });
});

test('H26: a batch neither releases nor takes over a claim of another session', (t) => {
  const table = new LeaseTable();
  table.apply(take([{ claim: 'theirs' }]));
  const theirs = table.find('theirs');
  t.deepEqual(apply(table, { session: 'own', holder: 'w', released: ['theirs'], claims: [request('theirs')] }), [
    0,
    0,
    0,
    'busy',
  ]);
  t.deepEqual(apply(table, { holder: 'w', released: ['theirs'] }), []);
  t.is(table.find('theirs'), theirs);
});

test('LeaseTable: ignores a malformed batch, and refuses one of a later version', (t) => {
  const table = new LeaseTable();
  const { bytes } = batchEntry('e', sample);
  const cut = Array.from(bytes, (_, length) => bytes.slice(0, length));
  const invalid: Partial<LeaseBatch>[] = [
    { durationMs: 0 },
    { claims: [request('c', { names: ['x', 'x'] })] },
    { claims: [request('c', { limit: 0 })] },
    { claims: [request('c', { value: Number.NaN })] },
    { claims: [request('c', { value: Array.from({ length: 40 }).reduce((inner) => [inner], 0) })] },
    { claims: Array.from({ length: 1_001 }, (_, at) => request(`c${at}`)) },
  ];
  for (const each of [undefined, 'text', [2], Uint8Array.of(...bytes, 0), ...cut])
    t.deepEqual(applyBytes(table, each), []);
  for (const parts of invalid) t.deepEqual(apply(table, parts), []);
  t.deepEqual(apply(table, { released: ['unknown'] }), [0, 0, 0]);
  t.deepEqual(table.freeze(), new LeaseTable().freeze());
  t.throws(() => applyBytes(table, Uint8Array.of(3)), { code: 'PAXAKOS_UNKNOWN_ENTRY', message: /version 3/ });
  for (const at of bytes.keys())
    for (const byte of at === 0 ? [] : [0, 7, 8, 0x7f, 0xff])
      t.notThrows(() => applyBytes(table, bytes.with(at, byte)));
});
