// Goal: no member drops or ignores a field that its sender knows, although the definition has no new version. Method: nodes and clients
// on a virtual clock have different schemas, and the outcome of an entry is its fields.
import test from 'ava';
import { type AnyLogEntry, defineMember, type FieldsSchema } from '../src/index.ts';
import { MemberCluster } from './member-cluster.ts';
import { edited, keeping, outcomeOf } from './seat-versions.ts';

const echo = () => ({ apply: ({ id: _id, type: _type, ...fields }: AnyLogEntry) => fields, freeze: () => 0 });
const memberWith = (book: FieldsSchema<never>) =>
  defineMember({ state: { create: echo, thaw: echo }, schemas: { book } });
const newSchema = keeping({ count: true, note: true, guests: [{ name: true, diet: true }] });
const older = memberWith(keeping({ count: true, guests: [{ name: true }] }));
const newer = memberWith(newSchema);
const refusal = { code: 'PAXAKOS_UPGRADE', effect: 'none' };
const entries = {
  note: { count: 1, note: 'aisle' },
  'guests[].diet': { count: 1, guests: [{ name: 'ada' }, { name: 'bob', diet: 'vegan' }] },
};

for (const [path, fields] of Object.entries(entries)) {
  test(`H109 fields: ${path} waits while the host is old, also if it takes over during the call`, async (t) => {
    const cluster = await new MemberCluster(['a']).startAll(older);
    const { clock } = cluster;
    const error = await clock.failure(outcomeOf(await cluster.connect(newer), fields));
    t.like(error, refusal);
    t.true(String(error).includes(`the field "${path}"`));
    // A client whose wait has expired would no longer hold its later appends up.
    const client = await cluster.connect(newer);
    const waiting = outcomeOf(client, fields);
    const later = outcomeOf(client, { count: 3 });
    t.deepEqual(await clock.run(outcomeOf(await cluster.connect(newer), { count: 2 })), { count: 2 });
    await cluster.restart('a', newer);
    t.deepEqual(await clock.run(Promise.all([waiting, later])), [fields, { count: 3 }]);
    await cluster.stop('a');
    const interrupted = outcomeOf(client, fields);
    await cluster.start('a', older);
    t.like(await clock.failure(interrupted), { code: 'PAXAKOS_UPGRADE' });
  });

  test(`H109 fields: ${path} is refused while another member is old, down since then, or rolled back`, async (t) => {
    const cluster = await new MemberCluster().startAll(older);
    const { clock } = cluster;
    for (const id of ['a', 'b']) await cluster.restart(id, newer);
    const a = cluster.node('a');
    await clock.run(outcomeOf(a, { count: 1, guests: [{ name: 'ada' }] }));
    t.like(await clock.failure(outcomeOf(a, fields)), refusal);
    await cluster.stop('c');
    t.like(await clock.failure(outcomeOf(a, fields)), refusal);
    await cluster.start('c', newer);
    await clock.pass(1_000);
    t.deepEqual(await clock.run(outcomeOf(a, fields)), fields);
    await cluster.restart('c', older);
    t.like(await clock.failure(outcomeOf(a, fields)), refusal);
  });
}

test('H109 fields: an older host gets no new field, also if it takes over during the call', async (t) => {
  const cluster = await new MemberCluster(['a']).startAll(older);
  const client = await cluster.connect(edited(newer, { version: 2, previous: older }));
  await cluster.stop('a');
  const interrupted = outcomeOf(client, entries.note);
  await cluster.start('a', older);
  t.like(await cluster.clock.failure(interrupted), refusal);
  t.deepEqual(await cluster.clock.run(outcomeOf(client, { count: 2 })), { count: 2 });
});

test('fields: members with the same schema accept a value that the codec changes', async (t) => {
  const validate = (value: unknown) =>
    Object(value).at instanceof Date ? { value: { at: 0 } as never } : { issues: [{ message: 'no date' }] };
  const codec = {
    encode: (value: unknown) => Buffer.from(JSON.stringify(value)),
    decode: (bytes: Uint8Array): unknown => JSON.parse(Buffer.from(bytes).toString()),
  };
  const member = memberWith({ '~standard': { version: 1, validate } });
  const cluster = await new MemberCluster().startAll(member, { codec, locks: false });
  t.deepEqual(await cluster.clock.run(outcomeOf(cluster.node('a'), { at: new Date(0) })), { at: 0 });
});

test('fields: a schema still drops what its caller does not know, or what a new version has given up', async (t) => {
  const cluster = await new MemberCluster(['a']).startAll(edited(older, { version: 2, previous: newer }));
  for (const caller of [
    cluster.node('a'),
    await cluster.connect(edited(older, { version: 2 })),
    await cluster.connect(),
    await cluster.connect(newer),
  ])
    t.deepEqual(await cluster.clock.run(outcomeOf(caller, entries.note)), { count: 1 });
});

test('fields: a member that is down delays only the first new field', async (t) => {
  const cluster = await new MemberCluster().startAll(newer);
  const { clock } = cluster;
  await cluster.stop('c');
  await clock.run(outcomeOf(cluster.node('a'), entries.note));
  const startedAt = clock.now;
  for (const key of ['x', 'y', 'z']) await clock.run(outcomeOf(cluster.node('a'), { note: { [key]: 1 } }));
  t.true(clock.now - startedAt < 500);
});

test('fields: entries keep their order and their content while a schema takes its time', async (t) => {
  const cluster = new MemberCluster(['a']);
  const validate = (value: unknown) =>
    new Promise<{ value: never }>((resolve) =>
      cluster.clock.view().after(Object(value).count, () => resolve({ value: value as never })),
    );
  const slow = memberWith({ '~standard': { version: 1, validate } });
  const client = await (await cluster.startAll(slow)).connect(slow);
  const entry = { id: '', type: 'book', count: 0 };
  const commits = await cluster.clock.run(
    Promise.all([30, 1].map((count) => client.append(Object.assign(entry, { id: `${count}`, count })))),
  );
  const outcomes: unknown[] = await Promise.all(
    commits.sort((x, y) => x.round - y.round).map((commit) => commit.applied()),
  );
  t.deepEqual(outcomes, [{ count: 30 }, { count: 1 }]);
});
