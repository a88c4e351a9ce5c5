// Goal: the processes of one machine can be upgraded and downgraded one at a time, as in a reload (H41). Method: replicas of a release and
// of the working tree share a directory. Each one hosts the member for the other, and takes over after a stop and after SIGKILL.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'ava';
import { installRelease } from '../../releases/releases.mjs';
import { installWorkingTree } from './install-working-tree.mjs';
import { runningReleases } from './running-releases.mjs';

const scratch = mkdtempSync(join(tmpdir(), 'paxakos-up-'));
const present = join(scratch, 'present');
const withoutReplicas = ['e08190f3', 'a4d013c6'];

/** Answers each message with one more visit. `formatVersionMax` keeps the way back open. */
const program = `import { startReplica } from 'paxakos';
const replica = await startReplica({ storage: process.argv[2], maps: { visits: true }, formatVersionMax: 3, stopOnSignals: true });
process.on('message', async () => {
  const visit = await replica.locks.using('visit', async ({ token }) => ({ token, count: await replica.maps.visits.increment('all') }));
  process.send({ ...visit, host: (await replica.health()).host?.pid });
});
process.send('ready');`;

test.before('the working tree can be packed', () => installWorkingTree(present));
test.after.always('clean up', () => rmSync(scratch, { recursive: true, force: true }));

const answerOf = async (child) => (await once(child, 'message', { signal: AbortSignal.timeout(60_000) }))[0];

for (const { name, path } of runningReleases().filter((each) => !withoutReplicas.includes(each.name)))
  test.serial(`H41: replicas of ${name} and of the working tree host the member for each other`, async (t) => {
    const former = join(scratch, name);
    installRelease(path, former);
    const start = async (folder) => {
      writeFileSync(join(folder, 'replica.mjs'), program);
      const child = fork(join(folder, 'replica.mjs'), [join(scratch, `${name}-data`)], { execArgv: [] });
      t.teardown(() => child.kill('SIGKILL'));
      await answerOf(child);
      return child;
    };
    let last = { count: 0, token: 0 };
    const visit = async (child, host) => {
      child.send('visit');
      const answer = await answerOf(child);
      t.like(answer, { count: last.count + 1, host: host.pid });
      t.true(answer.token > last.token);
      last = answer;
    };

    let host = await start(former);
    for (const [folder, signal] of [
      [present, 'SIGTERM'],
      [former, 'SIGTERM'],
      [present, 'SIGKILL'],
      [former, 'SIGKILL'],
    ]) {
      const heir = await start(folder);
      await visit(heir, host);
      host.kill(signal);
      await once(host, 'exit');
      host = heir;
      await visit(heir, heir);
    }
  });
