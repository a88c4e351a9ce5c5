// Goal: a recipe is written once, and behaves alike on members and clients. Method: one member and its client on a virtual clock.
import { createNode, InvalidError } from '@paxakos/core';
import { memoryNetwork, volatileStorage } from '@paxakos/core/memory';
import { clients } from '@paxakos/link';
import { seeded, TestClock } from '@paxakos/testing';
import test from 'ava';
import { connectCoordinated } from '../src/connect/connect-coordinated.ts';
import { coordinated, defineRecipe, locks, maps } from '../src/index.ts';
import { pluginMap } from '../src/maps/plugin-map.ts';

const notes = defineRecipe({
  name: 'notes',
  locks: { prefix: 'acme/note/', accessOf: (name) => ({ operation: 'notes.edit', name }) },
  map: {
    name: 'acme/notes',
    accessOf: ({ operation, key }) => ({ operation: `notes.${operation}`, name: decodeURI(key) }),
  },
  services: ({ data }) => ({
    read: {
      async answer(key) {
        if (typeof key !== 'string') throw new InvalidError('note', key, 'pass a string');
        return (await data.map.get(key))?.value;
      },
    },
  }),
  create({ locks, data, link, stopping, beforeStop }) {
    const farewell: unknown[] = [];
    beforeStop(async () => {
      farewell.push(stopping.aborted, await data.map.increment('stops'));
      await new Promise(() => {});
    }, 500);
    return {
      farewell,
      write: (key: string, text: string) => locks.using(`acme/note/${key}`, () => data.map.set(key, text)),
      read: async (key: unknown) => (await link.query('notes/read', key, { mode: 'stale' })).value,
    };
  },
  inert: { farewell: [] },
});

function world(flags = {}) {
  const clock = new TestClock();
  const network = memoryNetwork({ clock: clock.view(), random: seeded(1) });
  const random = seeded(2);
  const common = (id: string) => ({
    id,
    members: [{ id: 'a' }],
    transport: network.transport(id),
    clock: clock.view(),
    random,
    flags,
  });
  const asked: string[] = [];
  const builder = createNode({ ...common('a'), state: coordinated(), storage: volatileStorage() })
    .with(clients({ authorize: ({ operation, name }) => asked.push(`${operation} ${name}`) > 0 && name !== 'secret' }))
    .with(locks())
    .with(maps({}))
    .with(notes);
  const connect = (options = {}) =>
    clock.run(connectCoordinated({ ...common('w'), decorations: [notes], ...options }, [notes]));
  return { clock, asked, builder, connect };
}

async function started(flags = {}) {
  const { clock, asked, builder, connect } = world(flags);
  return { clock, asked, member: await clock.run(builder.start()), client: await connect() };
}

for (const kind of ['member', 'client'] as const) {
  test(`a recipe has its locks, its map, its services and time to stop, on a ${kind}`, async (t) => {
    const { clock, asked, [kind]: user } = await started();
    await clock.run(user.notes.write('k', 'text'));
    t.is(await clock.run(user.notes.read('k')), 'text');
    t.deepEqual(asked, kind === 'member' ? [] : ['notes.edit k', 'notes.set k', 'query notes/read']);
    t.is(await clock.run(user.notes.read('absent')), undefined);
    await t.throwsAsync(clock.run(user.notes.read(1)), { code: 'PAXAKOS_INVALID', message: /pass a string/ });
    await clock.run<unknown>(user.stop());
    t.deepEqual(user.notes.farewell, [true, 1]);
  });

  test(`a flag switches a recipe off, on a ${kind}`, async (t) => {
    const { [kind]: user } = await started({ notes: false });
    await t.throwsAsync(user.notes.read('k'), { code: 'PAXAKOS_DECORATION_DISABLED' });
    t.deepEqual(user.notes.farewell, []);
  });
}

test('P14 authorize sees the operations of a recipe if a client bypasses it, or if the member lacks a built-in one', async (t) => {
  const { clock, client } = await started();
  const refused = (call: Promise<unknown>, message: RegExp) =>
    t.throwsAsync(clock.run(call), { code: 'PAXAKOS_FORBIDDEN', message });
  await refused(client.locks.take('acme/note/secret'), /notes.edit on "secret"/);
  await refused(pluginMap(client.maps, 'acme/notes').map.set('secret', 1), /notes.set on "secret"/);
  // `accessOf` throws for this key.
  await refused(pluginMap(client.maps, 'acme/notes').map.set('%', 1), /set key "%"/);
  await refused(client.locks.take('election/secret'), /the election "secret"/);
  await refused(client.locks.take('paxakos/schedule/0/secret'), /the schedule "secret"/);
  await refused(pluginMap(client.maps, 'paxakos/schedules').map.set('secret\ntrigger', 1), /trigger the schedule/);
});

const plain = { name: 'other', create: () => ({}) } as const;

test('P14 a member refuses two recipes that share locks or a map', async (t) => {
  for (const names of [
    { locks: { prefix: 'acme/' } },
    { locks: { prefix: 'acme/note/x/' } },
    { map: { name: 'acme/notes' } },
  ]) {
    const { clock, builder } = world();
    await t.throwsAsync(clock.run(builder.with(defineRecipe({ ...plain, ...names })).start()), {
      message: /notes and other both/,
    });
  }
});

test('defineRecipe and connect name an invalid field', async (t) => {
  const fields = [
    { name: 'a/b' },
    { name: 'stop' },
    { create: undefined },
    { lock: {} },
    { locks: { prefix: '' } },
    { locks: { prefix: 'election/x/' } },
    { map: { name: 'paxakos/schedules' } },
    { metrics: { 'a b': {} } },
    { metrics: { a: { type: 'gauge', help: 'a' } } },
  ];
  for (const field of fields)
    t.throws(() => defineRecipe({ ...plain, ...field } as never), {
      code: 'PAXAKOS_INVALID',
      message: new RegExp(Object.keys(field).join()),
    });
  const { connect } = world();
  await t.throwsAsync(connect({ decorations: [locks()] }), { message: /only on members/ });
  await t.throwsAsync(connect({ decorations: [notes, notes] }), { code: 'PAXAKOS_DECORATION_TWICE' });
  await t.throwsAsync(connect({ flags: { notes: 'no' } }), { message: /flags.notes/ });
  const careless = defineRecipe({ name: 'careless', create: ({ data }) => data.map as object });
  await t.throwsAsync(connect({ decorations: [careless] }), { message: /map of the recipe careless/ });
});
