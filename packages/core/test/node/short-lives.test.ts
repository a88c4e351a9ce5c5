// Goal: the log that a start replays depends on the state, and not on the age of the node. Method: a sole member that is killed after each
// short life, on a disk that shows its snapshot and the records after it.
import test from 'ava';
import { createNode, type LogEntry, type NodeOptions, type State, type Storage } from '../../src/index.ts';
import { memoryNetwork } from '../../src/memory/index.ts';
import { SnapshotSchedule } from '../../src/node/snapshots/snapshot-schedule.ts';
import { TestClock } from './test-clock.ts';
import { TestDisk } from './test-disk.ts';

type Put = LogEntry<'put', { text: string }, void>;
type Options = Partial<Pick<NodeOptions<State<Put>>, 'snapshotEveryBytes' | 'storage'>>;

const mebibyte = 1_048_576;

/** The state counts the entries. `padding` makes its snapshots larger. */
function machine(padding: unknown = '') {
  const clock = new TestClock();
  const disk = new TestDisk();
  let view = clock.view();
  let appended = 0;
  const counter = (from = 0) => {
    let count = from;
    const apply: State<Put>['apply'] = () => {
      count += 1;
    };
    return { apply, freeze: () => ({ count, padding }) };
  };
  const start = (options: Options = {}) =>
    clock.run(
      createNode({
        id: 'a',
        members: ['a'],
        state: { create: () => counter(), thaw: ({ count }) => counter(count) },
        transport: memoryNetwork({ clock: view }).transport('a'),
        storage: disk.storage(),
        clock: view,
        // The threshold does not vary.
        random: () => 0.5,
        ...options,
      }).start(),
    );
  const append = async (node: Awaited<ReturnType<typeof start>>, count: number, bytes: number): Promise<void> => {
    const entries = Array.from({ length: count }, () => ({ id: `${appended++}`, text: 'x'.repeat(bytes) }));
    await clock.run(Promise.all(entries.map((entry) => node.append({ ...entry, type: 'put' }))));
    await clock.pass(2_000);
  };
  const kill = (): void => {
    view.kill();
    disk.crash();
    view = clock.view();
  };
  return {
    clock,
    disk,
    start,
    append,
    kill,
    /** Lives once. Resolves to the bytes that the next start replays. */
    live: async (count: number, bytes: number, options?: Options): Promise<number> => {
      await append(await start(options), count, bytes);
      kill();
      return disk.newRecords.reduce((sum, { length }) => sum + length, 0);
    },
  };
}

for (const [what, options, lifeBytes, bytesMax] of [
  ['by default', {}, 600_000, 2 * mebibyte],
  ['with snapshotEveryBytes', { snapshotEveryBytes: 10_000 }, 3_000, 10_000],
] as const)
  test(`H103: the log of earlier lives counts towards the next snapshot, ${what}`, async (t) => {
    const { clock, live, start } = machine();
    for (let life = 0; life < 10; life += 1) t.true((await live(3, lifeBytes / 3, options)) < bytesMax, `life ${life}`);
    const node = await start(options);
    t.is(await clock.run(node.read((state) => state.freeze().count, { consistency: 'linearizable' })), 30);
  });

test('H103: many tiny entries lead to a snapshot, also if no life has enough of them', async (t) => {
  const { disk, live } = machine();
  t.true((await live(9_000, 0)) < mebibyte / 2);
  t.is(disk.snapshot?.round, undefined);
  await live(9_000, 0);
  t.true((disk.snapshot?.round ?? 0) > 9_000);
});

test('H103: if every life ends before its snapshot is stored, a start stores one', async (t) => {
  const { append, disk, kill, start } = machine();
  for (let life = 0; life < 10; life += 1) {
    const storage = disk.storage();
    const node = await start({ storage, snapshotEveryBytes: 10_000 });
    storage.saveSnapshot = () => new Promise(() => {});
    await append(node, 1, 6_000);
    kill();
    t.true(disk.newRecords.reduce((sum, { length }) => sum + length, 0) < 27_000, `life ${life}`);
  }
});

test('H103: a sole member with a long log starts without a snapshot, unless its earlier lives have missed that too', async (t) => {
  const { append, disk, kill, start } = machine();
  const rounds: (number | undefined)[] = [];
  for (let life = 0; life < 4; life += 1) {
    const storage = disk.storage();
    const node = await start({ storage });
    rounds.push(disk.snapshot?.round);
    storage.saveSnapshot = () => new Promise(() => {});
    await append(node, life === 0 ? 20 : 1, life === 0 ? mebibyte : 0);
    kill();
  }
  t.deepEqual(rounds.map(Boolean), [false, false, false, true]);
});

test('H103: writes at full speed do not starve a snapshot', async (t) => {
  const { clock, disk, start } = machine(Array.from({ length: 1_000 }, () => 'x'.repeat(32_000)));
  const storage: Storage = disk.storage();
  const save = storage.saveSnapshot.bind(storage);
  // A pause lasts as long as its slice. If storing took no time, the snapshot would never give way to a write.
  storage.saveSnapshot = (snapshot) =>
    save({
      round: snapshot.round,
      async *[Symbol.asyncIterator]() {
        for await (const chunk of snapshot) {
          clock.stall((4 * chunk.length) / mebibyte);
          yield chunk;
        }
      },
    });
  const node = await start({ storage });
  let written = 0;
  for (; disk.snapshot === undefined && written < 100; written += 0.5)
    await clock
      .run(node.append({ id: `${written}`, type: 'put', text: 'x'.repeat(mebibyte / 2) }))
      // The longest pause of a snapshot lets one write through.
      .then(() => clock.pass(8));
  t.true(written <= 2 + 4 + 32 / 8 + 1, `${written} MiB`);
});

test('H103: a node starts although it has missed a snapshot and cannot take one, and then reports that', async (t) => {
  const { append, live, start } = machine(new Date(0));
  await live(1, 30_000);
  const node = await start({ snapshotEveryBytes: 10_000 });
  const hooks: string[] = [];
  node.on('hookError', ({ hook }) => void hooks.push(hook));
  await append(node, 1, 0);
  t.deepEqual(hooks, ['state.freeze']);
});

test('H103: after a restart, a large state still waits for a quarter of its size', async (t) => {
  const { disk, live } = machine('x'.repeat(100_000));
  const options = { snapshotEveryBytes: 1_000 };
  await live(1, 2_000, options);
  const first = disk.snapshot?.round;
  t.not(first, undefined);
  await live(1, 15_000, options);
  t.is(disk.snapshot?.round, first);
  await live(1, 15_000, options);
  t.not(disk.snapshot?.round, first);
});

test('H103: a node tells its storage whether it has peers', async (t) => {
  const { append, clock, disk, start } = machine();
  const storage: Storage = disk.storage();
  const save = storage.saveSnapshot.bind(storage);
  const told: unknown[] = [];
  storage.saveSnapshot = (snapshot, cluster) => {
    told.push(cluster?.hasPeers);
    return save(snapshot);
  };
  const node = await start({ storage, snapshotEveryBytes: 10_000 });
  await append(node, 1, 20_000);
  await clock.run(node.members.add({ id: 'b', votes: false }));
  await append(node, 1, 20_000);
  t.deepEqual(told, [false, true]);
});

for (const [what, everyBytes, storedBytes, below, above] of [
  ['a small state, after 2 MiB', undefined, 1_000, { bytes: 1.9 * mebibyte }, { bytes: 2 * mebibyte }],
  ['a small state, after slow entries', undefined, 1_000, { bytes: 500, applyMs: 60 }, { bytes: 500, applyMs: 64 }],
  [
    'many entries, but at most once a second',
    undefined,
    1_000,
    { bytes: 500, rounds: 20_000, ageMs: 999 },
    { bytes: 500, rounds: 20_000 },
  ],
  ['a medium state, after its size', undefined, 20 * mebibyte, { bytes: 19 * mebibyte }, { bytes: 20 * mebibyte }],
  ['a large state, after 64 MiB', undefined, 200 * mebibyte, { bytes: 63 * mebibyte }, { bytes: 64 * mebibyte }],
  [
    'a large state, not before a quarter of its size while the replay is quicker than the thaw',
    undefined,
    400 * mebibyte,
    { bytes: 99 * mebibyte, rounds: 1e7, applyMs: 12_799 },
    { bytes: 100 * mebibyte },
  ],
  [
    'a large state, when slow entries take as long as the thaw',
    undefined,
    400 * mebibyte,
    { bytes: 25 * mebibyte, applyMs: 12_799 },
    { bytes: 25 * mebibyte, applyMs: 12_800 },
  ],
  [
    'a large state, never before a sixteenth of its size',
    undefined,
    400 * mebibyte,
    { bytes: 24 * mebibyte, rounds: 1e7, applyMs: 1e5 },
    { bytes: 25 * mebibyte, applyMs: 1e5 },
  ],
  [
    'a given number of bytes, whatever the entries',
    5e7,
    1_000,
    { bytes: 4.9e7, rounds: 1e7, applyMs: 1e5 },
    { bytes: 5e7 },
  ],
  ['a storage that is not durable, after 64 MiB', undefined, 0, { bytes: 6e7, rounds: 1e6 }, { bytes: 64 * mebibyte }],
] as const)
  test(`H103: a snapshot is due for ${what}`, (t) => {
    const schedule = new SnapshotSchedule({ random: () => 0.5, snapshotEveryBytes: everyBytes });
    schedule.stored(storedBytes);
    const isDue = (growth: { bytes: number; applyMs?: number; rounds?: number; ageMs?: number }) =>
      schedule.isDue({ rounds: 1, applyMs: 0, ageMs: 1_000, ...growth }, () => false);
    t.deepEqual([isDue(below), isDue(above)], [false, true]);
  });

test('H103: bytes thaw four times as fast as JSON, so their snapshot is due after a quarter of the time in apply', (t) => {
  const schedule = new SnapshotSchedule({ random: () => 0.5, snapshotEveryBytes: undefined });
  schedule.stored(400 * mebibyte, 400 * mebibyte);
  const isDue = (applyMs: number) =>
    schedule.isDue({ bytes: 25 * mebibyte, rounds: 1, applyMs, ageMs: 1_000 }, () => false);
  t.deepEqual([isDue(3_199), isDue(3_200)], [false, true]);
});
