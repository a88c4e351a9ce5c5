// Goal: an asynchronous `thaw` works at each entrance, and the first start names any other asynchronous function of a state. Method: single
// members on real directories, which restart.
import { applyWith, createNode, type LogEntry } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';
import { fsStorage } from '@paxakos/storage-fs';
import { dataFolder, freshId, withoutSlowness } from '@paxakos/testing';
import test from 'ava';
import { defineMember, startNode, startReplica } from '../../src/index.ts';

type Add = LogEntry<'add', object, number>;

function counter(initial = 0) {
  let sum = initial;
  return { apply: applyWith<Add>({ add: () => ++sum }), freeze: () => ({ sum }) };
}

const sync = { create: () => counter(), thaw: ({ sum }: { sum: number }) => counter(sum) };
const later = (frozen: { sum: number }) => new Promise(setImmediate).then(() => sync.thaw(frozen));

interface Started {
  append(entry: object): Promise<{ applied(): Promise<unknown> }>;
  stop(): Promise<unknown>;
}

type Start = (state: never, storage: string, logger: object) => Promise<unknown>;

const alone = () => ({ id: 'a', members: ['a'], transport: memoryNetwork().transport('a') });
const schemas = { add: { '~standard': { version: 1, vendor: 'test', validate: (value: unknown) => ({ value }) } } };
const node =
  (more: (state: never) => object): Start =>
  (state, storage, logger) =>
    startNode({ ...alone(), storage, logger, ...more(state) } as never);

const entrances: Record<string, Start> = {
  createNode: (state, directory) => createNode({ ...alone(), state, storage: fsStorage({ directory }) }).start(),
  startNode: node((state) => ({ state })),
  'startNode with locks': node((state) => ({ state, locks: true })),
  'startNode with version 2': node((state) => ({ member: defineMember({ state, version: 2 }) })),
  startReplica: (state, storage, logger) =>
    startReplica({ storage, logger, member: defineMember({ state, schemas } as never) } as never),
};

function collector() {
  const lines: string[] = [];
  const note = (_: object, line: string) => withoutSlowness(line) && !line.includes('thread') && lines.push(line);
  return { lines, logger: { warn: note, error: note } };
}

/** Starts, adds one, and stops. Resolves to the sum. */
async function life(starting: Promise<unknown>): Promise<unknown> {
  const started = (await starting) as Started;
  const sum = await (await started.append({ id: freshId(), type: 'add' })).applied();
  await started.stop();
  return sum;
}

for (const [name, start] of Object.entries(entrances)) {
  test(`${name}: restarts with a thaw that returns a promise, without a warning`, async (t) => {
    const storage = dataFolder(t);
    const { lines, logger } = collector();
    // The last one is an edit of the program.
    const thaws = [later, later, async (frozen: { sum: number }) => await later(frozen)];
    for (const [at, thaw] of thaws.entries())
      t.is(await life(start({ ...sync, thaw } as never, storage, logger)), at + 1);
    t.deepEqual(lines, []);
  });

  test(`${name}: the first start names an asynchronous create or freeze`, async (t) => {
    const storage = dataFolder(t);
    const { logger } = collector();
    const creators = { create: async () => counter(), freeze: () => ({ ...counter(), freeze: async () => 0 }) };
    for (const [part, create] of Object.entries(creators))
      await t.throwsAsync(life(start({ ...sync, create } as never, storage, logger)), {
        code: 'PAXAKOS_INVALID',
        message: new RegExp(`^state\\.${part}\\(\\) returns a promise`),
      });
    t.is(await life(start(sync as never, storage, logger)), 1);
  });
}

test('startNode: a directory keeps its data with an asynchronous freeze, whatever the codec accepts', async (t) => {
  const codec = {
    encode: (value: unknown) => Buffer.from(JSON.stringify(value ?? null)),
    decode: (bytes: Uint8Array) => JSON.parse(Buffer.from(bytes).toString()),
  };
  const lazy = (state: ReturnType<typeof counter>) => ({ ...state, freeze: async () => state.freeze() });
  const edited = { create: () => lazy(counter()), thaw: (frozen: never) => lazy(sync.thaw(frozen)) };
  for (const locks of [false, true]) {
    const storage = dataFolder(t);
    const { lines, logger } = collector();
    for (const [at, state] of [sync, edited, edited].entries())
      t.is(await life(node(() => ({ state, codec, locks }))(undefined as never, storage, logger)), at + 1);
    t.regex(lines.join(), /state\.freeze\(\) returns a promise/);
    t.notRegex(lines.join(), /restore/);
  }
});

test('defineMember: refuses an asynchronous thaw that a switch would have to wait for', (t) => {
  const state = { ...sync, thaw: async (frozen: never) => sync.thaw(frozen) };
  const previous = defineMember({ state } as never);
  t.throws(() => defineMember({ state, previous, version: 2 } as never), { message: /^state\.thaw is async/ });
  t.notThrows(() => defineMember({ state: sync, previous, version: 2 } as never));
});
