// Goal: jobs and large maps upgrade from the previous release under load. No job runs twice at once, and its tokens rise (H121).
// Method: real processes of that release and of the working tree, which log the start and the end of each run to one file.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { until } from '@paxakos/testing';
import test from 'ava';
import { installPrevious } from '../../releases/releases.mjs';
import { installWorkingTree } from './install-working-tree.mjs';

const scratch = mkdtempSync(join(tmpdir(), 'paxakos-jobs-'));
const [present, former] = ['present', 'former'].map((name) => join(scratch, name));
const bulkCount = 600;

/** Plans five keys again and again, and runs them. The jobs ignore their signals. */
const worker = `import { appendFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import * as paxakos from 'paxakos';
const { call, file, ...options } = JSON.parse(process.argv[2]);
const it = await paxakos[call]({ ...options, maps: { bulk: true }, schedules: true, logger: false, stopOnSignals: true });
const job = async ({ key, token }) => {
  appendFileSync(file, \`start \${key} \${token} \${process.pid}\\n\`);
  await sleep(20);
  appendFileSync(file, \`end \${key} \${token} \${process.pid}\\n\`);
};
it.schedules.handle('work', job, { durationMs: 120_000, graceMs: 60_000 });
const textOf = (at) => String(at).padEnd(30_000, 'x');
process.on('message', async (message) => {
  if (message === 'fill') for (let at = 0; at < ${bulkCount}; at += 1) await it.maps.bulk.set(String(at), textOf(at));
  const intact = (await it.maps.bulk.entries()).filter(({ key, value }) => value === textOf(key)).length;
  process.send({ intact });
});
process.send('ready');
for (let at = 0; ; at += 1) await Promise.all([it.schedules.plan('work', String(at % 5)).catch(() => {}), sleep(15)]);`;

test.before('the release and the working tree can be installed', async () => {
  await installWorkingTree(present);
  installPrevious(former);
  for (const folder of [present, former]) writeFileSync(join(folder, 'worker.mjs'), worker);
});
test.after.always('clean up', () => rmSync(scratch, { recursive: true, force: true }));

function world(t) {
  const folder = mkdtempSync(join(scratch, 'w'));
  const file = join(folder, 'runs');
  writeFileSync(file, '');
  const events = () =>
    readFileSync(file, 'utf8')
      .split('\n')
      .slice(0, -1)
      .map((line) => line.split(' '));
  const start = async (release, call, options) => {
    const child = fork(join(release, 'worker.mjs'), [JSON.stringify({ call, file, ...options })], { execArgv: [] });
    const exited = once(child, 'exit');
    t.teardown(() => child.kill('SIGKILL') && exited);
    await once(child, 'message');
    const ask = async (message = 'ask') => child.send(message) && (await once(child, 'message'))[0];
    return { pid: `${child.pid}`, ask, stop: () => child.kill('SIGTERM') && exited };
  };
  /** Waits until each of these processes has run further jobs. */
  const work = async (...processes) => {
    const from = events().length;
    const countOf = ({ pid }) =>
      events()
        .slice(from)
        .filter((event) => event[3] === pid).length;
    await until('further runs', () => processes.every((each) => countOf(each) >= 20));
  };
  const check = () => {
    const last = new Map();
    const flaws = events().filter(([what, key, token]) => {
      const before = last.get(key) ?? { what: 'end', token: 0 };
      last.set(key, { what, token: Number(token) });
      return what === before.what || (what === 'start' && Number(token) <= before.token);
    });
    t.deepEqual(flaws, []);
  };
  return { folder, start, work, check };
}

test.serial('H121: a machine upgrades with running jobs and large maps', async (t) => {
  const { folder, start, work, check } = world(t);
  const storage = join(folder, 'data');
  const old = await start(former, 'startReplica', { storage });
  await old.ask('fill');
  const upgraded = await start(present, 'startReplica', { storage });
  await work(old, upgraded);
  t.deepEqual(await upgraded.ask(), { intact: bulkCount });
  await old.stop();
  const script = await start(former, 'startReplica', { storage, canHost: false });
  await work(script, upgraded);
  await script.stop();
  await upgraded.stop();
  t.like(await (await start(present, 'startReplica', { storage })).ask(), { intact: bulkCount });
  check();
});

test.serial('H121: a cluster upgrades member by member, with a client of the previous release', async (t) => {
  const { folder, start, work, check } = world(t);
  const ids = ['a', 'b', 'c'];
  const shared = { members: ids.map((id) => ({ id })), transport: `tcp+unix://${folder}` };
  const member = (release, id) => start(release, 'startNode', { ...shared, id, storage: join(folder, id) });
  const members = await Promise.all(ids.map((id) => member(former, id)));
  const client = await start(former, 'connect', shared);
  await client.ask('fill');
  for (const [at, id] of ids.entries()) {
    await members[at].stop();
    members[at] = await member(present, id);
    await work(members[at]);
  }
  await work(client, members[0]);
  for (const each of [client, ...members]) t.like(await each.ask(), { intact: bulkCount });
  check();
});
