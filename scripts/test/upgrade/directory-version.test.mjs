// Goal: a directory gets its new names once no process needs the old ones, and gets the old ones back for a rollback. A release that cannot
// read it refuses it (H115). Method: real processes of the releases and of the working tree, in one directory.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { cases, isVerifying, livenessMs, until } from '@paxakos/testing';
import test from 'ava';
import { binPath } from '../../bootstrap.mjs';
import { installRelease, releasesWith } from '../../releases/releases.mjs';
import { succeeds } from '../workspace.mjs';
import { installWorkingTree } from './install-working-tree.mjs';

const scratch = mkdtempSync(join(tmpdir(), 'paxakos-dir-'));
const beforeVersion8 = cases(['3ff7b0b6'], ['e08190f3', 'a4d013c6', '9238eb6e', '9ab94b9a']);
const releases = releasesWith('packages.tar.br').filter(({ name }) => beforeVersion8.includes(name));
const [present, former] = ['present', '3ff7b0b6'].map((name) => join(scratch, name));
const cli = (folder) => join(folder, 'node_modules/paxakos/bin/paxakos.js');

/** Unless it is idle, it writes keys for ever, and reports each. Its large values make snapshots replace the segments of the log. */
const writer = `import { startReplica } from 'paxakos';
const { isIdle, ...options } = JSON.parse(process.argv[2]);
const replica = await startReplica({ ...options, maps: { keys: true, bulk: true }, logger: false, stopOnSignals: true }).catch(({ code }) => {
  process.send({ failed: code }, () => process.exit(1));
  return new Promise(() => {});
});
replica.on('failure', ({ code }) => process.send({ failed: code }));
process.on('message', async () => {
  const [entries, { canHost, isHost }] = [await replica.maps.keys.entries(), await replica.health()];
  process.send({ answer: { keys: entries.map(({ key }) => key), canHost, isHost } });
});
process.send({ isReady: true });
while (!isIdle) {
  const key = crypto.randomUUID();
  const written = Promise.all([replica.maps.keys.set(key, 1), replica.maps.bulk.set('all', key.repeat(1_000))]);
  if (await written.then(() => true, () => false)) process.send({ key });
  await new Promise((resolve) => setTimeout(resolve, 10));
}`;

/** Opens a directory as a sole member, stores `process.argv[3]` megabytes, and prints its count of starts or the code of its error. */
const counter = `import { writeFile } from 'node:fs/promises';
import { startNode } from 'paxakos';
const [storage, megabytes = 0, backup] = process.argv.slice(2);
const node = await startNode({ id: 'a', members: [{ id: 'a' }], transport: 'memory:', storage, maps: { m: true } }).catch(({ code }) => {
  console.log(code);
  process.exit(0);
});
const starts = ((await node.maps.m.get('starts'))?.value ?? 0) + 1;
await node.maps.m.set('starts', starts);
for (let at = 0; at < 2 * megabytes; at += 1) await node.maps.m.set('bulk', String(at).padEnd(500_000));
if (backup) await writeFile(backup, await node.takeSnapshot());
await node.stop();
console.log(starts);`;

test.before('the releases and the working tree can be installed', async () => {
  await installWorkingTree(present);
  for (const { name, path } of releases) installRelease(path, join(scratch, name));
  for (const name of readdirSync(scratch))
    for (const [file, text] of Object.entries({ writer, counter }))
      writeFileSync(join(scratch, name, `${file}.mjs`), text);
});
test.after.always('clean up', () => rmSync(scratch, { recursive: true, force: true }));

class Machine {
  storage = mkdtempSync(join(scratch, 'data-'));
  acknowledged = [];
  failures = [];
  #t;

  constructor(t) {
    this.#t = t;
  }

  /** Resolves once the process is ready, or has failed. */
  async start(folder, options = {}) {
    const child = fork(join(folder, 'writer.mjs'), [JSON.stringify({ storage: this.storage, ...options })], {
      execArgv: [],
    });
    const exited = once(child, 'exit');
    const end = (signal) => child.kill(signal) && exited;
    this.#t.teardown(() => end('SIGKILL'));
    const last = { written: 0 };
    child.on('message', (message) => {
      Object.assign(last, message);
      if (message.failed) this.failures.push(message.failed);
      if (message.key) last.written = this.acknowledged.push(message.key);
    });
    await until('a start', () => last.isReady || last.failed);
    const ask = async () => {
      last.answer = undefined;
      child.send('ask');
      await until('an answer', () => last.answer !== undefined);
      return last.answer;
    };
    return { folder, last, end, ask, pid: child.pid };
  }

  /** The endings that only earlier releases need. `member.json` stays for their scripts. */
  get formerNames() {
    const names = [this.storage, join(this.storage, 'replicas')].flatMap((folder) => readdirSync(folder));
    return [...new Set(names.flatMap((name) => /(?<!^member)\.(snap|json)$/.exec(name)?.[1] ?? []))].sort().join();
  }

  async checkData(process) {
    const expected = [...this.acknowledged];
    const found = new Set((await process.ask()).keys);
    this.#t.deepEqual(
      expected.filter((key) => !found.has(key)),
      [],
      'these keys are lost',
    );
    this.#t.deepEqual(this.failures, []);
  }
}

/** How each process ends. From the fourth one on, a process is a reserve behind the host and its two heirs. */
const signals = ['SIGTERM', 'SIGKILL', 'SIGTERM', 'SIGKILL'];

if (isVerifying)
  test.serial(
    'H115: the processes of a machine upgrade from 0.5 and return to it, one by one, under writes and kills',
    async (t) => {
      const machine = new Machine(t);
      const running = [];
      while (running.length < signals.length) running.push(await machine.start(former));
      const untilAllWrite = async () => {
        const count = machine.acknowledged.length;
        await until('a write of each process', () => running.every(({ last }) => last.written > count));
      };
      /** Kills the host, and starts its release again, as a supervisor does. */
      const killHost = async () => {
        const answers = await Promise.all(running.map(({ ask }) => ask()));
        const at = answers.findIndex(({ isHost }) => isHost);
        t.deepEqual(
          answers.map(({ canHost }) => canHost),
          signals.map(() => true),
        );
        await running[at].end('SIGKILL');
        running[at] = await machine.start(running[at].folder);
        await untilAllWrite();
      };
      await until('a snapshot', () => machine.formerNames === 'json,snap');

      for (const folder of [present, former]) {
        for (const [at, signal] of signals.entries()) {
          const old = running[at];
          running[at] = await machine.start(folder);
          await until('the names of 0.5', () => machine.formerNames === 'json,snap');
          await old.end(signal);
          await untilAllWrite();
          await killHost();
          await machine.checkData(running[at]);
        }
        if (folder === former) break;
        await until('the new names', () => machine.formerNames === '');
        await until('the stub', () => statSync(join(machine.storage, 'log-0000000000000001.seg')).size === 512);
        await killHost();
      }
      t.log(`${machine.acknowledged.length} keys were acknowledged, and none was lost`);
    },
  );

if (isVerifying)
  test.serial(
    'H115: a host of 0.5 counts a new process, its scripts go on, and formatVersionMax: 7 is the way back',
    async (t) => {
      const machine = new Machine(t);
      const host = await machine.start(former);
      const heir = await machine.start(present);
      const status = await succeeds(t, process.execPath, [
        cli(present),
        'status',
        '--data',
        machine.storage,
        '--timeout',
        '60s',
      ]);
      t.regex(status, new RegExp(`\\b${heir.pid}\\b`));
      await host.end('SIGTERM');
      await until('the new names', () => machine.formerNames === '');
      await machine.checkData(await machine.start(former, { canHost: false, isIdle: true }));
      await heir.end('SIGKILL');

      await machine.start(former, { isIdle: true });
      t.deepEqual(machine.failures.splice(0), ['PAXAKOS_STORAGE_VERSION']);
      rmSync(join(machine.storage, 'replicas/member.json'));
      const capped = await machine.start(present, { formatVersionMax: 7, isIdle: true });
      await machine.checkData(await machine.start(former, { canHost: false, isIdle: true }));
      await capped.end('SIGKILL');
      await machine.checkData(await machine.start(former, { isIdle: true }));
    },
  );

if (isVerifying)
  test.serial('H115: what remains for the scripts of 0.5 wakes no watcher, and passes the formatter', async (t) => {
    const machine = new Machine(t);
    await (await machine.start(former, { isIdle: true })).end('SIGTERM');
    const path = join(machine.storage, 'replicas/member.json');
    const written = [];
    for (const signal of ['SIGTERM', 'SIGKILL', 'SIGTERM']) {
      await (await machine.start(present, { isIdle: true })).end(signal);
      written.push(statSync(path, { bigint: true }).mtimeNs);
    }
    t.is(new Set(written).size, 1);
    await succeeds(t, binPath('biome'), ['format', path], { cwd: machine.storage });
  });

const count = async (t, folder, ...args) =>
  (await succeeds(t, process.execPath, [join(folder, 'counter.mjs'), ...args], { limitMs: livenessMs })).trim();

const filesOf = (directory) =>
  readdirSync(directory).map((name) => [name, readFileSync(join(directory, name)).subarray(0, 4_096)]);

test.serial('H115: each release up to 0.5 refuses a directory of version 8, and founds nothing there', async (t) => {
  const [young, old, restored, backup] = ['young', 'old', 'restored', 'a.backup'].map((name) => join(scratch, name));
  await count(t, present, young, '0', backup);
  await count(t, present, old, '20');
  await succeeds(t, process.execPath, [cli(present), 'restore', backup, '--data', restored, '--yes']);
  for (const directory of [young, old, restored]) {
    // Releases up to 0.1.0 leave their claim behind.
    const data = () => filesOf(directory).filter(([name]) => !name.startsWith('claim-'));
    const before = data();
    for (const { name } of releases)
      t.is(await count(t, join(scratch, name), directory), 'PAXAKOS_STORAGE_VERSION', name);
    t.deepEqual(data(), before);
    t.is(await count(t, present, directory), '2');
  }
});
