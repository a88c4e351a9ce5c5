// Goal: the processes of one machine can be upgraded and downgraded one at a time, as in a reload (H41). Method: replicas of a release and
// of the working tree share a directory. Each one hosts the member for the other, and takes over after a stop and after SIGKILL.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { isVerifying, until } from '@paxakos/testing';
import test from 'ava';
import { installRelease, latestRelease } from '../../releases/releases.mjs';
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

async function startVisitor(t, folder, data) {
  writeFileSync(join(folder, 'replica.mjs'), program);
  const child = fork(join(folder, 'replica.mjs'), [data], { execArgv: [] });
  t.teardown(() => child.kill('SIGKILL'));
  await answerOf(child);
  return child;
}

for (const { name, path } of runningReleases().filter((each) => !withoutReplicas.includes(each.name)))
  test.serial(`H41: replicas of ${name} and of the working tree host the member for each other`, async (t) => {
    const former = join(scratch, name);
    installRelease(path, former);
    const start = (folder) => startVisitor(t, folder, join(scratch, `${name}-data`));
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

if (isVerifying)
  test.serial('H41: a host, two heirs and a reserve of the latest release are replaced one by one', async (t) => {
    const former = mkdtempSync(join(scratch, 'r-'));
    installRelease(runningReleases().find(({ name }) => name === latestRelease).path, former);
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

const keeper = `import { startReplica } from 'paxakos';
const options = { storage: process.argv[2], canHost: process.argv[3] !== 'script', maps: { m: true }, logger: false };
const { maps } = await startReplica(options);
process.on('message', (how) => maps.m.set('key', 1, how).then(() => 'done', ({ code }) => code).then((result) => process.send(result)));
process.send('ready');`;

/** Returns a function that starts a process of this release, or of the working tree, in one directory. */
function machineWith(t, release) {
  const former = mkdtempSync(join(scratch, 'm-'));
  installRelease(runningReleases(release).find(({ name }) => name === release).path, former);
  return async (age, kind = 'replica') => {
    const file = join(age === 'old' ? former : present, 'keeper.mjs');
    writeFileSync(file, keeper);
    const child = fork(file, [join(former, 'data'), kind], { execArgv: [] });
    const end = async () => child.kill('SIGKILL') && (await once(child, 'exit'));
    t.teardown(end);
    await answerOf(child);
    const set = (how = {}) => child.send(how) && answerOf(child);
    const untilKept = async () => {
      for (const limit = performance.now() + 60_000; performance.now() < limit; await sleep(100))
        if ((await set({ keepTtl: true })) === 'done') return true;
      return false;
    };
    return { child, data: join(former, 'data'), end, set, untilKept };
  };
}

test.serial('H106: a standby of 9238eb6e holds keepTtl back, so that it can take over', async (t) => {
  const start = machineWith(t, '9238eb6e');
  const host = await start('new');
  const old = await start('old');
  t.is(await host.set({ keepTtl: true }), 'PAXAKOS_UPGRADE');
  await host.end();
  t.is(await old.set(), 'done');

  const second = await start('new');
  const script = await start('old', 'script');
  await old.end();
  t.is(await script.set(), 'done');
  t.true(await second.untilKept(), 'a script holds nothing back');
});

if (isVerifying)
  test.serial('H106: a standby of 9238eb6e that is paused during a takeover still holds keepTtl back', async (t) => {
    const start = machineWith(t, '9238eb6e');
    const host = await start('new');
    const old = await start('old');
    const heir = await start('new');
    old.child.kill('SIGSTOP');
    await host.end();
    t.is(await heir.set({ keepTtl: true }), 'PAXAKOS_UPGRADE');
    await old.end();
    t.true(await heir.untilKept());
  });

if (isVerifying)
  test.serial('H106: a standby of 9ab94b9a does not hold keepTtl back, and takes over after it', async (t) => {
    const start = machineWith(t, '9ab94b9a');
    const host = await start('new');
    const old = await start('old');
    t.true(await host.untilKept());
    await host.end();
    t.is(await old.set({ keepTtl: true }), 'done');
  });

if (isVerifying)
  test.serial('H106: a standby of 9238eb6e that has come after keepTtl does not keep the directory', async (t) => {
    const start = machineWith(t, '9238eb6e');
    const host = await start('new');
    t.true(await host.untilKept());
    const old = await start('old');
    await until('a snapshot', () => readdirSync(host.data).some((name) => name.endsWith('.snap')));
    await host.end();
    t.is(await old.set(), 'PAXAKOS_SNAPSHOT');
    t.is(await (await start('new')).set({ keepTtl: true }), 'done');
  });
