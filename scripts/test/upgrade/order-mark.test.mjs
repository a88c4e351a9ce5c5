// Goal: a release opens a log in which the working tree has marked that all members read the order of appends (H41). Method: nodes of both
// use the same simulated disks, through storages without notes.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { decodeRecord } from '@paxakos/core/formats';
import { memoryNetwork } from '@paxakos/core/memory';
import { dataFolder, seeded, TestClock, TestDisk } from '@paxakos/testing';
import test from 'ava';
import * as present from 'paxakos';
import { installRelease } from '../../releases/releases.mjs';
import { runningReleases } from './running-releases.mjs';

const members = [{ id: 'a' }, { id: 'b' }];
const counter = (count = 0) => ({ apply: () => (count += 1), freeze: () => count });
/** These releases do not know the mark, so their snapshot replaces it for good. Later releases write it again. */
const withoutMark = ['84085c1', 'e08190f3', 'a4d013c6', '9238eb6e', '9ab94b9a', '3ff7b0b6', 'aac1d530', '1e06c992'];
const isMark = ({ bytes }) => decodeRecord(bytes).entries?.length === 0;

for (const { name, path } of runningReleases('aac1d530'))
  test.serial(`H41: ${name} continues a log with the mark of the order`, async (t) => {
    const folder = dataFolder(t);
    installRelease(path, folder);
    writeFileSync(join(folder, 'old.mjs'), "export { startNode } from 'paxakos';");
    const former = await import(pathToFileURL(join(folder, 'old.mjs')));
    const clock = new TestClock();
    const network = memoryNetwork({ clock: clock.view(), random: seeded(1) });
    const disks = members.map(() => new TestDisk());
    for (const [life, { startNode }] of [present, former, present].entries()) {
      // The release e08190f3 has no option `logger`.
      const quiet = startNode === former.startNode && name === 'e08190f3' ? {} : { logger: false };
      const start = ({ id }, at) => {
        const storage = Object.assign(disks[at].storage(), { writeNote: undefined, readNote: undefined });
        const parts = {
          storage,
          transport: network.transport(id),
          clock: clock.view(),
          random: seeded(2 * life + at + 1),
        };
        return startNode({ ...parts, id, members, state: { create: counter, thaw: counter }, ...quiet });
      };
      const nodes = await Promise.all(members.map(start));
      await clock.pass(3_000);
      const commit = await clock.run(nodes[0].append({ id: `${life}`, type: 'count' }));
      t.is(await clock.run(commit.applied()), life + 1);
      await clock.run(Promise.all(nodes.map((node) => node.stop())));
      const hasMark = startNode === present.startNode || !withoutMark.includes(name);
      for (const { records, coveredCount } of disks) t.is(records.slice(coveredCount).some(isMark), hasMark);
    }
  });
