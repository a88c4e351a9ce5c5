// Goal: the reads of replicas with a cache are linearizable, whichever release changes the keys (H125). Method: processes read and write two
// registers while hosts are killed, and the previous release and its command take the directory. One reader's event loop is blocked
// throughout each takeover. The checker of the simulator judges all calls.
import { execFileSync, fork } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { cases, dataFolder, execute, inTime, isVerifying, livenessMs, until } from '@paxakos/testing';
import test from 'ava';
import { startReplica } from 'paxakos';
import { root } from '../../bootstrap.mjs';
import { installPrevious, previousFormatMax } from '../../releases/releases.mjs';

const simulator = (file) => import(pathToFileURL(join(root, 'packages/simulator/dist', file)));
const [{ isLinearizable }, { registerModel }] = await Promise.all(['browser.js', 'index.js'].map(simulator));
const program = fileURLToPath(new URL('./register-process.mjs', import.meta.url));
const now = () => Number(process.hrtime.bigint() / 1_000n);

class Machine {
  #t;
  #programs;
  #writers = 0;
  #records = [];

  constructor(t) {
    const folder = dataFolder(t);
    installPrevious(folder);
    this.#t = t;
    this.#programs = { present: program, former: join(folder, 'former.mjs') };
    copyFileSync(program, this.#programs.former);
    [this.storage, this.history, this.gate] = ['data', 'history', 'gate'].map((name) => join(folder, name));
    this.command = join(folder, 'node_modules/paxakos/bin/paxakos.js');
    writeFileSync(this.history, '');
  }

  get records() {
    const lines = readFileSync(this.history, 'utf8').split('\n');
    for (const line of lines.slice(this.#records.length, -1)) this.#records.push(JSON.parse(line));
    return this.#records;
  }

  async start(release, role, gate) {
    const { storage, history } = this;
    const rest = `${history}.rest`;
    writeFileSync(rest, '');
    const setup = {
      storage,
      history,
      role,
      gate,
      rest,
      formatVersionMax: previousFormatMax,
      firstValue: ++this.#writers * 1e6,
    };
    const child = fork(this.#programs[release], [JSON.stringify(setup)], { execArgv: [] });
    this.#t.teardown(() => child.kill('SIGKILL'));
    await inTime(`a ${role} starts`, once(child, 'message'));
    rmSync(rest, { force: true });
    return child;
  }

  /** Waits for `count` matching calls that begin from now on. */
  waitFor(what, count, isMatch) {
    const since = now();
    return until(what, () => this.records.filter((call) => call.from > since && isMatch(call)).length >= count);
  }
}

/** Of equal reads in a row, only the first and the last one say anything new. */
function callsOn(key, records) {
  const own = records.filter((each) => each.key === key);
  const writes = new Map(own.filter(({ type }) => type === 'write').map((each) => [each.value, each]));
  const reads = own.filter(({ type }) => type === 'read').sort((a, b) => a.by - b.by || a.from - b.from);
  const isEdge = ({ by, value }, at) => [reads[at - 1], reads[at + 1]].some((r) => r?.by !== by || r.value !== value);
  return [...writes.values(), ...reads.filter(isEdge)].map(({ type, value, from, to, version }) => ({
    entry: { id: `${from}`, type, key, value },
    from,
    to: to ?? Number.POSITIVE_INFINITY,
    outcome: type === 'read' ? value : null,
    place: version === undefined ? undefined : version + (type === 'read' ? 0.5 : 0),
  }));
}

/** Each step ends the host with a signal, and names its successor. */
const steps = cases(
  [
    ['SIGKILL', 'former'],
    ['SIGTERM', 'present'],
    ['SIGKILL', 'command'],
  ],
  [
    ['SIGKILL', 'present'],
    ['SIGTERM', 'present'],
    ['SIGTERM', 'former'],
    ['SIGKILL', 'present'],
    ['SIGTERM', 'command'],
    ['SIGKILL', 'present'],
  ],
);

test.serial('H125: cached reads are linearizable through kills, takeovers and a rollback', async (t) => {
  const machine = new Machine(t);
  let [host, release] = [await machine.start('present', 'writer'), 'present'];
  const [blocked] = await Promise.all(
    [machine.gate, undefined].map((gate) => machine.start('present', 'reader', gate)),
  );
  for (const [signal, successor] of steps) {
    let heir = successor === 'command' ? undefined : await machine.start(successor, 'writer');
    if (release === 'present') await machine.waitFor('hits', 20, ({ by, isHit }) => by === blocked.pid && isHit);
    const blocking = machine.waitFor('the reader is blocked', 1, ({ type }) => type === 'blocked');
    writeFileSync(machine.gate, '');
    await blocking;
    const exited = once(host, 'exit');
    host.kill(signal);
    await inTime('the host ends', exited);
    if (heir === undefined) {
      const [from, value] = [now(), now()];
      await execute(process.execPath, [machine.command, 'map', 'set', 'm', 'x', `${value}`, '--data', machine.storage]);
      writeFileSync(machine.history, `${JSON.stringify({ type: 'write', key: 'x', value, from, to: now() })}\n`, {
        flag: 'a',
      });
      rmSync(machine.gate);
      heir = await machine.start('present', 'writer');
    }
    [host, release] = [heir, successor === 'former' ? 'former' : 'present'];
    await machine.waitFor('the successor writes', 4, ({ by, isHost }) => by === host.pid && isHost);
    rmSync(machine.gate, { force: true });
    await machine.waitFor('the reader goes on', 4, ({ by }) => by === blocked.pid);
  }
  const { records } = machine;
  t.log(`${records.length} records, ${records.filter(({ isHit }) => isHit).length} hits`);
  for (const key of ['x', 'y']) t.is(isLinearizable(registerModel, callsOn(key, records)), true, key);
});

if (isVerifying)
  test.serial('H125: a blocked reader returns no key of a cluster that a restore has replaced', async (t) => {
    const { storage, command } = new Machine(t);
    const run = (...args) => execFileSync(process.execPath, [command, ...args, '--data', storage], { stdio: 'pipe' });
    const options = { storage, maps: { m: true }, logger: false, formatVersionMax: previousFormatMax };
    const replica = await startReplica(options);
    t.teardown(() => replica.stop().catch(() => {}));
    await replica.maps.m.set('k', 'saved');
    await execute(process.execPath, [command, 'backup', `${storage}.backup`, '--data', storage]);
    await replica.maps.m.set('k', 'lost');
    for (let read = 0; read < 2; read += 1) t.is((await replica.maps.m.get('k')).value, 'lost');
    const claim = readdirSync(storage).find((name) => /^claim-\d+$/.test(name));
    const held = readFileSync(join(storage, claim));
    renameSync(storage, `${storage}.old`);
    run('restore', `${storage}.backup`, '--yes');
    // The old member answers reads until it notices the loss of its directory, which can take a second. Then it releases its claim.
    for (const end = Date.now() + livenessMs; held.equals(readFileSync(join(`${storage}.old`, claim)));) {
      if (Date.now() > end) throw new Error('the old member keeps its claim');
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);
    }
    t.not((await replica.maps.m.get('k').catch(() => undefined))?.value, 'lost');
  });
