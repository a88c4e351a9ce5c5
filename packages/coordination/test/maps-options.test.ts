// Goal: a schema checks and converts the values of a map, wrong options are refused, and flags switch the decorations off.
import { deserialize, serialize } from 'node:v8';
import { type Codec, createNode, jsonCodec } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';
import { TestClock } from '@paxakos/testing';
import test from 'ava';
import { coordinated, locks, maps, type ValueSchema } from '../src/index.ts';
import type { SchemaResult } from '../src/maps/schemas/value-schema.ts';
import { CoordinationCluster } from './coordination-cluster.ts';

const check = (value: unknown): SchemaResult<number> =>
  Number.isFinite(Number(value)) ? { value: Number(value) } : { issues: [{ message: 'pass a number' }] };
const schema: ValueSchema<number> = { '~standard': { version: 1, validate: check } };
const lateSchema: ValueSchema<number> = { '~standard': { version: 1, validate: async (value) => check(value) } };

test("maps: a schema refuses invalid values, and the map stores the schema's output", async (t) => {
  const clock = new TestClock();
  const transport = memoryNetwork({ clock: clock.view() }).transport('a');
  const options = { id: 'a', members: [{ id: 'a' }], transport, clock: clock.view(), state: coordinated() };
  const node = await clock.run(
    createNode(options)
      .with(maps({ now: schema, late: lateSchema }))
      .start(),
  );
  for (const name of ['now', 'late'] as const) {
    const map = node.maps[name];
    await clock.run(map.set('limit', '10' as never));
    t.is((await clock.run(map.get('limit')))?.value, 10);
    t.like(await clock.failure(map.set('limit', 'x' as never)), {
      code: 'PAXAKOS_INVALID',
      message: `value of "limit" in map ${name} is refused: pass a number`,
    });
  }
  await clock.run(node.maps.transaction(({ now }) => now.set('limit', '20' as never)));
  t.is((await clock.run(node.maps.now.get('limit')))?.value, 20);
  const failure = await clock.failure(node.maps.transaction(({ late }) => late.set('limit', 20)));
  t.like(failure, { code: 'PAXAKOS_INVALID', message: 'schema of map late is asynchronous: use a synchronous one' });
  await clock.run(node.stop());
});

test('maps: mutating a value does not affect the state, even if the codec shares memory with its input', async (t) => {
  const cluster = new CoordinationCluster(['a']);
  const { clock } = cluster;
  const codec: Codec = {
    encode: (value) => (value instanceof Uint8Array ? new Uint8Array([0, ...value]) : jsonCodec.encode(value)),
    decode: (bytes) => (bytes[0] === 0 ? bytes.subarray(1) : jsonCodec.decode(bytes)),
  };
  const { config } = (await cluster.start('a', { codec })).maps;
  await clock.run(config.set('key', new Uint8Array([1])));
  const item = await clock.run(config.get('key'));
  (item as { readonly value: Uint8Array }).value.fill(2);
  t.deepEqual((await clock.run(config.get('key')))?.value, new Uint8Array([1]));
  await cluster.stopAll();
});

test('maps: invalid names and schemas are refused', (t) => {
  for (const options of [undefined, { transaction: true }, { config: false }, { config: {} }])
    t.throws(() => maps(options as never), { code: 'PAXAKOS_INVALID' });
});

test('flags: calls to a disabled decoration reject', async (t) => {
  const cluster = new CoordinationCluster(['a']);
  const { clock } = cluster;
  const { maps, elections, locks } = await cluster.start('a', {
    flags: { maps: false, elections: false, locks: false },
  });
  const calls = [
    () => maps.config.get('k'),
    () => maps.transaction(() => {}),
    () => maps.config.watch('k').next(),
    () => locks.take('report'),
    () => elections.run('cron', () => {}),
    () => elections.watch('cron').next(),
  ];
  for (const call of calls)
    t.like(await clock.failure(call()), { code: 'PAXAKOS_DECORATION_DISABLED' }, call.toString());
  await cluster.stopAll();
});

test('locks and maps: a node does not start if its state does not use coordinated()', async (t) => {
  const clock = new TestClock();
  const network = memoryNetwork({ clock: clock.view() });
  const state = {
    create: () => ({ apply: () => {}, freeze: () => 1 }),
    thaw: () => ({ apply: () => {}, freeze: () => 1 }),
  };
  const builderOf = () =>
    createNode({ id: 'a', members: [{ id: 'a' }], transport: network.transport('a'), clock: clock.view(), state });
  for (const decoration of [locks(), maps({ config: true })])
    t.like(
      await clock.failure(
        builderOf()
          .with(decoration as never)
          .start(),
      ),
      {
        code: 'PAXAKOS_INVALID',
        message: 'state is an object: pass coordinated(), or coordinated(state), as the state option of the node',
      },
    );
});

test('maps: mutating a value does not affect the state, even if the codec returns Buffers', async (t) => {
  const cluster = new CoordinationCluster(['a']);
  const { clock } = cluster;
  const { config } = (await cluster.start('a', { codec: { encode: serialize, decode: deserialize } })).maps;
  await clock.run(config.set('key', new Uint8Array([1])));
  const item = await clock.run(config.get('key'));
  (item as { readonly value: Uint8Array }).value.fill(2);
  t.deepEqual((await clock.run(config.get('key')))?.value, new Uint8Array([1]));
  await cluster.stopAll();
});

test('maps: each key gets its own value, even if the codec reuses its output buffer', async (t) => {
  const cluster = new CoordinationCluster(['a']);
  const { clock } = cluster;
  const buffer = new Uint8Array(4_096);
  const encode = (value: unknown): Uint8Array => {
    const bytes = jsonCodec.encode(value);
    buffer.set(bytes);
    return buffer.subarray(0, bytes.length);
  };
  const { config } = (await cluster.start('a', { codec: { ...jsonCodec, encode } })).maps;
  await clock.run(Promise.all([config.set('one', 1), config.set('two', 2)]));
  t.is((await clock.run(config.get('one')))?.value, 1);
  await cluster.stopAll();
});
