// Goal: the first program of the README prints the true cause of each misconfiguration, and nothing while all is well. Method: real
// processes that run the program with one edit. The tests of `@paxakos/logging` bound the delay of a line, in virtual time.
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { freePort } from '@paxakos/servers';
import { casesOf, dataFolder, Starvation, until, withoutSlowness } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import type { Health } from 'paxakos';
import { fewAtOnce } from './few-at-once.ts';

fewAtOnce(3);

/** The process waits for a message before it starts its node, so that a slow machine does not stretch the gaps between the starts. */
const program = readFileSync(new URL('../../src/job.js', import.meta.url), 'utf8')
  .replace('const node =', "process.send('loaded');\nawait new Promise((go) => process.once('message', go));\n$&")
  .replace(
    'await node.elections',
    "process.on('message', async () => process.send(await node.health()));\nprocess.send('started');\n$&",
  );

type Edit = readonly [string | RegExp, string];

class Job {
  readonly #child: ChildProcess;
  #err = '';
  readonly loaded: Promise<unknown>;
  out = '';

  constructor(t: ExecutionContext, file: string, id: string) {
    this.#child = fork(file, [id], { cwd: join(file, '..'), silent: true, execArgv: [] });
    this.loaded = once(this.#child, 'message');
    this.#child.stdout?.on('data', (text) => (this.out += text));
    this.#child.stderr?.on('data', (text) => (this.#err += text));
    t.teardown(() => this.#child.kill('SIGKILL'));
  }

  get err(): string {
    return withoutSlowness(this.#err);
  }

  async start(): Promise<void> {
    await this.#ask();
  }

  async health(): Promise<Health> {
    return (await this.#ask()) as Health;
  }

  async #ask(): Promise<unknown> {
    this.#child.send('next');
    return (await once(this.#child, 'message'))[0];
  }

  async stop(): Promise<unknown> {
    this.#child.kill('SIGTERM');
    return (await once(this.#child, 'close'))[0];
  }
}

/** Resolves to a function that loads the program for one node. The ports 7201 to 7204 stand for free ones. */
async function jobs(t: ExecutionContext): Promise<(id: string, edit?: Edit) => Promise<Job>> {
  const folder = dataFolder(t);
  symlinkSync(fileURLToPath(new URL('../../../node_modules', import.meta.url)), join(folder, 'node_modules'));
  const ports = [await freePort(), await freePort(), await freePort(), await freePort()];
  return async (id, [from, to] = ['', '']) => {
    const file = join(folder, `${id}.mjs`);
    writeFileSync(
      file,
      program.replace(from, to).replace(/\b720([1-4])\b/g, (_, at) => `${ports[at - 1]}`),
    );
    const job = new Job(t, file, id);
    await job.loaded;
    return job;
  };
}

const mistakes: Readonly<Record<string, { readonly edit?: Edit; readonly cause: RegExp }>> = {
  'never starts': { cause: /c cannot be reached: .*nothing listens there/ },
  'has a wrong port': {
    edit: ['7203', '7204'],
    cause: /"c" is running, but not at tcp:|cannot reach this node, which listens at/,
  },
  'has other members': {
    edit: [/({ id: 'c' })(.*\n.*7203)/, "$1, { id: 'd' }$2,d@127.0.0.1:7204"],
    cause: /is refused: .*"d".*the same members/,
  },
  'has another cluster': {
    edit: ['elections:', "cluster: 'other', $&"],
    cause: /clusters with different names .*"other"/,
  },
};

for (const [mistake, { edit, cause }] of casesOf(mistakes, 'never starts', 'has other members'))
  test(`job sample: if c ${mistake}, standard error and health() name the cause`, async (t) => {
    const load = await jobs(t);
    const nodes = await Promise.all([load('a'), load('b'), ...(edit === undefined ? [] : [load('c', edit)])]);
    await Promise.all(nodes.map((node) => node.start()));
    for (const node of nodes) {
      await until(`a line that matches ${cause}`, () => cause.test(node.err));
      t.regex(node.err, /^(paxakos warn \[[abc]\] .*\n?)+$/);
      t.regex((await node.health()).problems.join('\n'), cause);
    }
  });

test('job sample: is refused if the variable for its storage is not set', async (t) => {
  const a = await (await jobs(t))('a', [/storage: .*/, 'storage: process.env.PAXAKOS_TEST_UNSET,']);
  void a.start();
  await until('the refusal', () => a.err.includes('PAXAKOS_INVALID'));
  t.regex(a.err, /InvalidError: storage .*false/);
});

test.serial(
  'job sample: starts that are seconds apart, a rolling restart and a clean stop print nothing',
  async (t) => {
    const [load, starvation] = [await jobs(t), new Starvation(t)];
    const ids = ['a', 'b', 'c'];
    const nodes = await Promise.all(ids.map((id) => load(id)));
    const all = [...nodes];
    const untilHealthy = async () => {
      for (const node of nodes)
        await until(
          () => `${node.err}\nthe health of a node`,
          async () => (await node.health()).isHealthy,
        );
    };
    await Promise.all(nodes.map((node, at) => sleep(at * 2_000).then(() => node.start())));
    await until('the job', () => nodes.some(({ out }) => out !== ''));
    for (const [at, id] of ids.entries()) {
      await untilHealthy();
      const next = await load(id);
      t.is(await nodes[at]?.stop(), 0);
      await next.start();
      nodes[at] = next;
      all.push(next);
    }
    await untilHealthy();
    t.deepEqual(await Promise.all(nodes.map((node) => node.stop())), [0, 0, 0]);
    t.is(starvation.unexcusedLog(all.map(({ err }) => err).join('')), '');
  },
);
