// Goal: a start that would leak or lose data is refused at each entrance, names its remedy, and changes nothing on disk. Method: real
// processes in a project of their own, with no variables but those that the test sets.
import { execFile, execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { dataFolder, livenessMs } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';

const alone = "id: 'a', members: ['a'], transport: 'memory:'";
const calls = {
  createNode: `p.createNode({ ${alone}, transport: await p.connectTransport('memory:'), state, storage: p.fsStorage({ directory: storage }) }).start()`,
  startNode: `p.startNode({ ${alone}, state, storage, ...cluster })`,
  startReplica: 'p.startReplica({ storage, ...cluster })',
};
const entrances = ['createNode', 'startNode', 'startReplica', 'serve'] as const;
const serveArgs = ['serve', '--id=a', '--members=a', '--admin-port=0'];
const pod = { KUBERNETES_SERVICE_HOST: '127.0.0.1' };

interface Launch {
  readonly cwd?: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly flags?: readonly string[];
  readonly args?: readonly string[];
}

class Project {
  readonly root: string;
  readonly home: string;

  constructor(t: ExecutionContext) {
    this.root = realpathSync(dataFolder(t));
    this.home = join(this.root, 'shop');
    this.write('package.json', '{"type":"module"}');
    mkdirSync(join(this.home, 'node_modules'));
    symlinkSync(realpathSync('node_modules/paxakos'), join(this.home, 'node_modules/paxakos'));
    this.write('serve.js', `await import(${JSON.stringify(resolve('bin/paxakos.js'))});`);
    for (const [name, call] of Object.entries(calls))
      this.write(
        `${name}.js`,
        `import * as p from 'paxakos';
        const create = () => ({ apply() {}, freeze: () => 0 });
        const [state, storage, cluster] = [{ create, thaw: create }, process.argv[2], p.clusterFromEnvironment(process.env)];
        await (await ${call}).stop();`,
      );
  }

  write(file: string, text: string): void {
    mkdirSync(dirname(join(this.home, file)), { recursive: true });
    writeFileSync(join(this.home, file), text);
  }

  /** Starts and stops a member. Resolves to `'started'`, or else to the error output. */
  start(entrance: (typeof entrances)[number], directory: string | undefined, launch: Launch = {}): Promise<string> {
    const { cwd = this.home, env = {}, flags = [], args = [] } = launch;
    const data = directory === undefined ? [] : ['--data', directory];
    const own = entrance === 'serve' ? [...serveArgs, `--bus=tcp+unix://${this.root}`, ...data] : [directory ?? 'data'];
    const words = [...flags, join(this.home, `${entrance}.js`), ...own, ...args];
    return new Promise((end) => {
      const child = execFile(process.execPath, words, { cwd, env, timeout: livenessMs }, (error, _, stderr) =>
        end(error === null ? 'started' : stderr),
      );
      child.stdout?.once('data', () => child.kill());
    });
  }
}

for (const entrance of entrances) {
  test.serial(`H116 ${entrance}: founds no cluster from another folder, if the project has data`, async (t) => {
    const project = new Project(t);
    const elsewhere = { cwd: project.root };
    t.is(await project.start(entrance, 'data'), 'started');
    t.regex(await project.start(entrance, 'data', elsewhere), /not to the data in ".*shop\/data".*absolute path/s);
    t.false(existsSync(join(project.root, 'data')));
    t.is(await project.start(entrance, join(project.root, 'data'), elsewhere), 'started');
  });

  test.serial(`H116 ${entrance}: founds no cluster in the build folder of Next.js`, async (t) => {
    const project = new Project(t);
    const cwd = join(project.home, '.next/standalone');
    project.write('.next/standalone/package.json', '{}');
    t.regex(await project.start(entrance, 'data', { cwd }), /\.next", which the next build deletes/);
    t.false(existsSync(join(cwd, 'data')));
  });

  test.serial(`${entrance}: founds no cluster in a directory whose name ends with a comment`, async (t) => {
    const project = new Project(t);
    t.regex(await project.start(entrance, 'data # the disk'), /it contains a comment/);
    t.false(existsSync(join(project.home, 'data # the disk')));
  });
}

for (const entrance of ['startNode', 'startReplica', 'serve'] as const) {
  test.serial(`${entrance}: never ignores PAXAKOS_DATA behind the byte order mark of an --env-file`, async (t) => {
    const project = new Project(t);
    project.write('.env', '\ufeff# the disk\nPAXAKOS_DATA=disk\n');
    const flags = ['--env-file=.env'];
    // Node.js 26.0 makes the mark a part of the variable's name, but newer releases skip it.
    const seen = execFileSync(process.execPath, [...flags, '-p', 'process.env.PAXAKOS_DATA'], {
      cwd: project.home,
      env: {},
    });
    const isSkipped = String(seen).trim() === 'disk';
    const output = await project.start(entrance, undefined, { flags });
    t.regex(output, isSkipped ? /^started$/ : /PAXAKOS_DATA is hidden by the byte order mark/);
    t.deepEqual([existsSync(join(project.home, 'disk')), existsSync(join(project.home, 'data'))], [isSkipped, false]);
  });

  test.serial(`${entrance}: refuses a comment in PAXAKOS_CLUSTER`, async (t) => {
    const project = new Project(t);
    const env = { PAXAKOS_ID: 'a', PAXAKOS_MEMBERS: 'a', PAXAKOS_BUS: 'memory:', PAXAKOS_CLUSTER: 'shop # live' };
    t.regex(await project.start(entrance, 'data', { env }), /PAXAKOS_CLUSTER contains a comment/);
    t.false(existsSync(join(project.home, 'data')));
  });
}

test.serial('serve: needs --data', async (t) => {
  t.regex(await new Project(t).start('serve', undefined), /--data is missing/);
});

test.serial('H116 startReplica: starts in a pod only with members, whatever its image contains', async (t) => {
  const project = new Project(t);
  const inPod = (env = {}) => project.start('startReplica', 'data', { env: { ...pod, ...env } });
  const refusal = /members is missing.*Kubernetes.*members: \['a'\].*PAXAKOS_MEMBERS=a/s;
  t.regex(await inPod({ CI: 'true', NODE_ENV: 'test', JENKINS_URL: 'jenkins', GITHUB_ACTIONS: 'true' }), refusal);
  t.false(existsSync(join(project.home, 'data')));
  t.is(await project.start('startReplica', 'data'), 'started', 'on the machine of a developer');
  t.regex(await inPod(), refusal);
  t.is(await inPod({ PAXAKOS_MEMBERS: 'a' }), 'started');
  project.write('startReplica.js', "await (await (await import('paxakos')).startReplica({ storage: 'data' })).stop();");
  t.is(await inPod({ PAXAKOS_MEMBERS: 'a' }), 'started', 'without clusterFromEnvironment');
  t.regex(await inPod({ PAXAKOS_MEMBERS: 'a,b,c' }), refusal);
});

test.serial('startReplica: a test needs no members in a pod', async (t) => {
  const project = new Project(t);
  const runners = { NODE_TEST_CONTEXT: 'child', JEST_WORKER_ID: '1', VITEST: 'true', npm_lifecycle_event: 'test:unit' };
  for (const [name, value] of Object.entries(runners))
    t.is(await project.start('startReplica', name, { env: { ...pod, [name]: value } }), 'started');
});

test.serial('serve: refuses to drop the member module that has authorize', async (t) => {
  const project = new Project(t);
  const moduleWith = (parts: string): string =>
    `import { defineMember } from 'paxakos'; export const member = defineMember({ ${parts} });`;
  project.write('closed.js', moduleWith('authorize: () => false'));
  project.write('open.js', moduleWith('maps: { config: true }'));
  t.is(await project.start('serve', 'data', { args: ['--member=closed.js'] }), 'started');
  t.regex(await project.start('serve', 'data'), /--member is missing, but .*authorize/);
  t.is(await project.start('serve', 'data', { args: ['--member=open.js'] }), 'started');
  t.is(await project.start('serve', 'data'), 'started');
});
