// Goal: a running cluster of 0.10.2 follows the upgrade steps that concern a whole process: its rules, its environment, and the scripts beside it.
// Method: each member is a process. While one is down, this release refuses its old settings, and a client writes through the other two.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort } from '@paxakos/servers';
import { dataFolder, inTime, livenessMs } from '@paxakos/testing';
import test from 'ava';
import { connect } from 'paxakos';
import { root } from '../../bootstrap.mjs';
import { installRelease, releasesFolder } from '../../releases/releases.mjs';
import { link } from '../pack-packages.mjs';

const scratch = mkdtempSync(join(tmpdir(), 'paxakos-steps-'));
const [former, present] = [join(scratch, 'former'), join(scratch, 'present')];
installRelease(join(releasesFolder, '79ab11fd', 'packages.tar.br'), former);
link(join(root, 'packages/paxakos'), join(present, 'node_modules/paxakos'));
test.after.always('clean up', () => rmSync(scratch, { recursive: true, force: true }));

const programs = {
  // The argument has further options. `member` is the path of a module. With `isScript`, the process writes once and ends.
  'app.mjs': `import { clusterFromEnvironment, startReplica } from 'paxakos';
const { member, isScript, ...more } = JSON.parse(process.argv[2] ?? '{}');
const options = { storage: 'data', maps: { steps: true }, stopOnSignals: true, ...clusterFromEnvironment(process.env), ...more };
const replica = await startReplica({ ...options, ...(member && { member: new URL(member, import.meta.url) }) });
if (isScript) {
  await replica.maps.steps.increment('scripts');
  console.log(replica.isHost ? 'host' : 'client');
  await replica.stop();
}`,
  'guarded.mjs': `import { defineMember } from 'paxakos';
export const member = defineMember({ authorize: ({ key }) => key !== 'secret' });`,
  'counting.mjs': `import { defineMember } from 'paxakos';
const counter = (count = 0) => ({ apply: () => (count += 1), freeze: () => count });
export const member = defineMember({ state: { create: counter, thaw: counter } });`,
};
for (const release of [former, present])
  for (const [name, text] of Object.entries(programs)) writeFileSync(join(release, name), text);

const ids = ['a', 'b', 'c'];
// Only the tarball of `paxakos` contains the command line.
const binOf = (release) =>
  join(release === former ? join(former, 'node_modules/paxakos') : join(root, 'packages/cli'), 'bin/paxakos.js');
const app = (release, options = {}) => [join(release, 'app.mjs'), JSON.stringify(options)];

/** Three machines, each with a folder that has its `data`. A *command* has the `args` of Node.js, and `files` for that folder. */
class Machines {
  #t;
  #folder;
  #members = [];
  #adminPorts = new Map();
  #running = new Map();
  #count = 0;
  /** The map `steps` of a client. */
  steps;

  /** Founds a cluster in which each member runs `command`. */
  static async found(t, command, clientOptions = {}) {
    const machines = new Machines(t);
    await machines.#found(command, clientOptions);
    return machines;
  }

  constructor(t) {
    this.#t = t;
    this.#folder = dataFolder(t);
  }

  async #found(command, clientOptions) {
    for (const id of ids) {
      mkdirSync(join(this.#folder, id));
      this.#members.push({ id, address: `tcp://127.0.0.1:${await freePort()}` });
      this.#adminPorts.set(id, await freePort());
    }
    await Promise.all(ids.map((id) => this.start(id, command)));
    const transport = `tcp://${this.#members.map(({ id, address }) => address.replace('tcp://', `${id}@`)).join()}`;
    const client = await connect({ members: ids, transport, maps: { steps: true }, logger: false, ...clientOptions });
    this.#t.teardown(() => client.stop());
    this.steps = client.maps.steps;
    await this.write();
  }

  #spawn(id, { args, files = {} }) {
    const cwd = join(this.#folder, id);
    for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
    const list = this.#members.map((member) => `${member.id}=${member.address}`).join();
    const own = {
      PAXAKOS_ID: id,
      PAXAKOS_MEMBERS: list,
      PAXAKOS_ADMIN_PORT: `${this.#adminPorts.get(id)}`,
      PAXAKOS_FORMAT_VERSION_MAX: '9',
    };
    const child = spawn(process.execPath, args, { cwd, env: { ...process.env, ...own } });
    let output = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += chunk));
    const ended = once(child, 'close').then(([code]) => ({ code, output }));
    this.#t.teardown(() => {
      child.kill('SIGKILL');
      return ended;
    });
    return { child, ended };
  }

  /** Runs a command to its end, and checks its output. */
  async run(id, command, expected, { isRefused = false } = {}) {
    const { code, output } = await inTime(`the end of a command on ${id}`, this.#spawn(id, command).ended);
    this.#t.is(code !== 0, isRefused, output);
    this.#t.regex(output, expected);
  }

  async start(id, command) {
    const member = this.#spawn(id, command);
    this.#running.set(id, member);
    const url = `http://127.0.0.1:${this.#adminPorts.get(id)}`;
    const target = command.args.includes('serve') ? ['--url', url] : ['--data', 'data'];
    const ready = this.#spawn(id, { args: [binOf(present), 'ready', '--wait', '2m', ...target] });
    const first = await Promise.race([member, ready].map((each) => each.ended.then(() => each)));
    const { code, output } = await first.ended;
    this.#t.true(first === ready && code === 0, output);
  }

  /** Stops a member, and returns its output. */
  async stop(id) {
    const { child, ended } = this.#running.get(id);
    child.kill('SIGTERM');
    return (await inTime(`the stop of ${id}`, ended)).output;
  }

  async write() {
    this.#count += 1;
    this.#t.is(await this.steps.increment('count', 1, { signal: AbortSignal.timeout(livenessMs) }), this.#count);
  }

  /** Restarts each member with `command`. While a member is down, the others commit, and `meanwhile` gets its id and its output. */
  async roll(command, meanwhile) {
    for (const id of ids) {
      const output = await this.stop(id);
      await meanwhile(id, output);
      await this.write();
      await this.start(id, command);
      await this.write();
    }
  }

  refuse(id, command, expected) {
    return this.run(id, command, expected, { isRefused: true });
  }
}

const withRule = (release, rule) => ({
  args: [binOf(release), 'serve', '--data', 'data', '--rules', 'rules.json'],
  files: { 'rules.json': JSON.stringify([{ deny: '*', name: 'steps', ...rule }, { allow: '*' }]) },
});

const ruleSteps = {
  'corrects a doubtful deny rule': { rule: { key: 'secret/*' }, denied: 'secret/plan', allowed: 'secrets' },
  'confirms a doubtful deny rule with asWritten': {
    rule: { key: 'secret/', asWritten: true },
    denied: 'secret/',
    allowed: 'secret/plan',
  },
};

for (const [name, { rule, denied, allowed }] of Object.entries(ruleSteps))
  test.serial(`a cluster of 0.10.2 ${name}`, async (t) => {
    const doubtful = { key: 'secret/' };
    const machines = await Machines.found(t, withRule(former, doubtful));
    await machines.steps.set('secret/plan', 1);
    await machines.roll(withRule(present, rule), async (id, output) => {
      t.regex(output, /secret\/\*/, '0.10.2 has warned of the rule');
      await machines.refuse(id, withRule(present, doubtful), /secret\/\*.*asWritten/s);
    });
    await t.throwsAsync(machines.steps.get(denied), { code: 'PAXAKOS_FORBIDDEN' });
    await machines.steps.set(allowed, 2);
  });

const modules = {
  authorize: { member: './guarded.mjs', refusal: /an authorize .* canHost: false/ },
  'a state': { member: './counting.mjs', refusal: /needs the state .* canHost: false/ },
};

for (const [name, { member, refusal }] of Object.entries(modules))
  test.serial(`a service of 0.10.2 with ${name} gives its scripts member or canHost: false`, async (t) => {
    const service = (release) => ({ args: app(release, { member }) });
    const script = (release, options) => ({ args: app(release, { isScript: true, ...options }) });
    const machines = await Machines.found(t, service(former));
    for (const id of ids) {
      await machines.run(id, script(former, { canHost: false }), /^client$/m);
      await machines.stop(id);
      await machines.run(id, script(present, { member }), /^host$/m);
      await machines.refuse(id, script(present), refusal);
      await machines.write();
      await machines.start(id, service(present));
      await machines.run(id, script(present, { canHost: false }), /^client$/m);
    }
    t.like(await machines.steps.get('scripts'), { value: 3 * ids.length });
  });

const withFile = (release, text) => ({ args: ['--env-file=.env', ...app(release)], files: { '.env': text } });

const marked = '\ufeffPAXAKOS_DATA=disk\n';

/** Newer releases of Node.js skip the mark, so it hides nothing there, and the step does not apply. */
function isHiddenByMark() {
  writeFileSync(join(scratch, '.env'), marked);
  const args = ['--env-file=.env', '-p', 'process.env.PAXAKOS_DATA'];
  return String(execFileSync(process.execPath, args, { cwd: scratch, env: {} })).trim() !== 'disk';
}

if (isHiddenByMark())
  test.serial('a cluster of 0.10.2 drops the byte order mark that has hidden PAXAKOS_DATA', async (t) => {
    const machines = await Machines.found(t, withFile(former, marked));
    await machines.roll(withFile(present, 'PAXAKOS_DATA=data\n'), (id) =>
      machines.refuse(id, withFile(present, marked), /PAXAKOS_DATA.*byte order mark/),
    );
  });

// The `--env-file` of Node.js removes one pair of quotes, so the file needs two.
test.serial('a cluster of 0.10.2 puts quotes around a name that it has used with its comment', async (t) => {
  const cluster = 'shop # live';
  const commented = `PAXAKOS_CLUSTER="${cluster}"\n`;
  const machines = await Machines.found(t, withFile(former, commented), { cluster });
  await machines.roll(withFile(present, `PAXAKOS_CLUSTER='"${cluster}"'\n`), (id) =>
    machines.refuse(id, withFile(present, commented), /PAXAKOS_CLUSTER.*contains a comment/),
  );
});
