// Goal: the working tree continues a log in which the previous release has marked that all members read the order of appends (H41).
// Method: nodes of both releases use the same simulated disks in turn, through storages without notes.
import { decodeRecord } from '@paxakos/core/internal/formats';
import { memoryNetwork } from '@paxakos/core/memory';
import { dataFolder, seeded, TestClock, TestDisk } from '@paxakos/testing';
import test from 'ava';
import * as present from 'paxakos';
import { importPrevious, previousFormatMax } from '../../releases/releases.mjs';

const members = [{ id: 'a' }, { id: 'b' }];
const counter = (count = 0) => ({ apply: () => (count += 1), freeze: () => count });
const isMark = ({ bytes }) => decodeRecord(bytes).entries?.length === 0;

test('H41: both releases continue a log with the mark of the order', async (t) => {
  const former = await importPrevious(dataFolder(t));
  const clock = new TestClock();
  const network = memoryNetwork({ clock: clock.view(), random: seeded(1) });
  const disks = members.map(() => new TestDisk());
  for (const [life, { startNode }] of [former, present, former, present].entries()) {
    const start = ({ id }, at) => {
      const storage = Object.assign(disks[at].storage(), { writeNote: undefined, readNote: undefined });
      const parts = {
        storage,
        formatVersionMax: previousFormatMax,
        transport: network.transport(id),
        clock: clock.view(),
        random: seeded(2 * life + at + 1),
      };
      return startNode({ ...parts, id, members, state: { create: counter, thaw: counter }, logger: false });
    };
    const nodes = await Promise.all(members.map(start));
    await clock.pass(3_000);
    const commit = await clock.run(nodes[0].append({ id: `${life}`, type: 'count' }));
    t.is(await clock.run(commit.applied()), life + 1);
    await clock.run(Promise.all(nodes.map((node) => node.stop())));
    if (life === 0) for (const { records, coveredCount } of disks) t.true(records.slice(coveredCount).some(isMark));
  }
});

test('H123: a member that is rolled back while another one is down learns from its peer that all read the order', async (t) => {
  const former = await importPrevious(dataFolder(t));
  const clock = new TestClock();
  const network = memoryNetwork({ clock: clock.view(), random: seeded(1) });
  const disks = { a: new TestDisk(), b: new TestDisk(), c: new TestDisk() };
  let lives = 0;
  const start = (id, { startNode }) =>
    startNode({
      id,
      members: Object.keys(disks),
      storage: Object.assign(disks[id].storage(), { writeNote: undefined, readNote: undefined }),
      formatVersionMax: previousFormatMax,
      transport: network.transport(id),
      clock: clock.view(),
      random: seeded(++lives),
      state: { create: counter, thaw: counter },
      logger: false,
    });
  const [a, b, c] = await Promise.all(Object.keys(disks).map((id) => start(id, present)));
  await clock.pass(3_000);
  await clock.run(Promise.all([a.stop(), c.stop()]));
  const old = await start('a', former);
  const warnings = [];
  old.on('trouble', ({ trouble }) => warnings.push(trouble.reason));
  await clock.pass(5_000);
  const commits = await clock.run(Promise.all([1, 2, 3].map((id) => old.append({ id: `${id}`, type: 'count' }))));
  t.deepEqual(await clock.run(Promise.all(commits.map((commit) => commit.applied()))), [1, 2, 3]);
  t.notRegex(warnings.join(), /one at a time/);
  await clock.run(Promise.all([old.stop(), b.stop()]));
});
