// Goal: the processes of one machine can be upgraded and downgraded one at a time, as in a reload (H41). Method: replicas of the previous
// release and of the working tree share a directory. Each one hosts the member for the other, and takes over after a stop and after SIGKILL.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isVerifying } from '@paxakos/testing';
import test from 'ava';
import { installPrevious, previousFormatMax } from '../../releases/releases.mjs';
import { installWorkingTree } from './install-working-tree.mjs';

const scratch = mkdtempSync(join(tmpdir(), 'paxakos-up-'));
const present = join(scratch, 'present');

/** Answers each message with one more visit. `formatVersionMax` keeps the way back open. */
const program = `import { startReplica } from 'paxakos';
const replica = await startReplica({ storage: process.argv[2], maps: { visits: true }, formatVersionMax: ${previousFormatMax}, stopOnSignals: true });
const image = new Uint8Array(200_000).fill(7);
process.on('message', async () => {
  const { value = image } = (await replica.maps.visits.get('image')) ?? {};
  if (Buffer.compare(value, image) !== 0) throw new Error('the bytes have changed');
  await replica.maps.visits.set('image', image);
  const visit = await replica.locks.using('visit', async ({ token }) => ({ token, count: await replica.maps.visits.increment('all') }));
  process.send({ ...visit, host: (await replica.health()).host?.pid });
});
process.send('ready');`;

test.before('the working tree can be packed', () => installWorkingTree(present));
test.after.always('clean up', () => rmSync(scratch, { recursive: true, force: true }));

const answerOf = async (child) => (await once(child, 'message', { signal: AbortSignal.timeout(60_000) }))[0];

async function startVisitor(t, folder, data) {
  writeFileSync(join(folder, 'replica.mjs'), program);
  const child = fork(join(folder, 'replica.mjs'), [data], { execArgv: [] });
  t.teardown(() => child.kill('SIGKILL'));
  await answerOf(child);
  return child;
}

test.serial(
  'H41: replicas of the previous release and of the working tree host the member for each other',
  async (t) => {
    const former = join(scratch, 'former');
    installPrevious(former);
    const start = (folder) => startVisitor(t, folder, join(scratch, 'data'));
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
  },
);

if (isVerifying)
  test.serial('H41: a host, two heirs and a reserve of the previous release are replaced one by one', async (t) => {
    const former = mkdtempSync(join(scratch, 'r-'));
    installPrevious(former);
    const heirs = () => readdirSync(join(former, 'data/replicas')).filter((name) => name.startsWith('heir-'));
    const start = (folder) => startVisitor(t, folder, join(former, 'data'));
    const running = [];
    while (running.length < 4) running.push(await start(former));
    const formerHeirs = heirs();
    running.push(await start(present));
    t.deepEqual([heirs(), formerHeirs.length], [formerHeirs, 2], 'the new process is a reserve behind the old heirs');
    let last = { count: 0, token: 0 };
    for (const [at, signal] of ['SIGTERM', 'SIGKILL', 'SIGTERM', 'SIGKILL'].entries()) {
      if (at > 0) running.push(await start(present));
      const old = running.shift();
      old.kill(signal);
      await once(old, 'exit');
      // The last visitor survives the next step, so that no SIGKILL overtakes the release of its lock.
      for (const child of running) {
        child.send('visit');
        const answer = await answerOf(child);
        t.deepEqual([answer.count, answer.token > last.token], [last.count + 1, true]);
        last = answer;
      }
    }
    t.true(running.some(({ pid }) => pid === last.host));
  });
