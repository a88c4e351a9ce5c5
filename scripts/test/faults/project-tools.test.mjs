// Goal: the tools of a project leave a directory in it alone (H115), and a start on a copy or from another folder is loud (H116). Method:
// the real Jest, nodemon, Prettier, Biome, git and npm, in a project with the packed `paxakos` and without any setting of these tools.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, mkdtempSync, readdirSync, readFileSync, realpathSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { until } from '@paxakos/testing';
import test from 'ava';
import { binPath } from '../../bootstrap.mjs';
import { installWorkingTree } from '../upgrade/install-working-tree.mjs';
import { firstProgram } from './job-cluster.mjs';
import { localRegistry } from './local-registry.mjs';
import { UserProject, userEnvironment } from './user-project.mjs';
import { pinned } from './user-tools.mjs';

const scratch = realpathSync(mkdtempSync(join(tmpdir(), 'paxakos-tools-')));
const proxy = await localRegistry();
const project = new UserProject(join(scratch, 'shop'), { manager: 'pnpm', env: userEnvironment(scratch, proxy) });

const member = `import { applyWith, defineMember } from 'paxakos';
const seats = (free = 100) => ({ apply: applyWith({ book: () => (free -= 1) }), freeze: () => free });
export const member = defineMember({ state: { create: seats, thaw: seats } });`;

/** Uses the entrance in its first argument. `fill` writes enough for a snapshot to replace the first segment. */
const service = `import { execFileSync } from 'node:child_process';
import { startNode, startReplica } from 'paxakos';
const [entrance, storage, task] = process.argv.slice(2);
const options = { storage, maps: { m: true }, member: new URL('./seats.js', import.meta.url) };
const own = { id: 'a', members: ['a'], transport: 'memory:', locks: true };
const started = await (entrance === 'node' ? startNode({ ...options, ...own }) : startReplica(options));
const keys = Array.from({ length: 100 }, (_, at) => String(at));
for (let round = 0; task === 'fill' && round < 25; round += 1)
  await Promise.all(keys.map((key) => started.maps.m.set(key, String(round).padEnd(10_000, 'x'))));
const free = await (await started.append({ id: crypto.randomUUID(), type: 'book' })).applied();
const found = (await started.maps.m.entries()).filter(({ value }) => value.startsWith('24'));
console.log(found.length + ' keys, ' + free + ' seats');
// The sync mark may move meanwhile, and the member may write. Neither spoils a copy that is repeated.
if (task === 'copy') execFileSync('sh', ['-c', 'until cp -a ' + storage + ' ' + storage + '-copy; do rm -r ' + storage + '-copy; done']);
if (task === 'crash') process.kill(process.pid, 'SIGKILL');
await started.stop();`;

test.before('the tools can be installed', async (t) => {
  await project.run(t, 'npm init -y', `pnpm add --ignore-scripts ${pinned('jest', 'nodemon', 'prettier')}`, 'git init');
  await installWorkingTree(project.folder);
  project.write('package.json', '{ "name": "shop", "version": "1.0.0", "type": "module" }');
  project.write('.gitignore', 'node_modules\n');
  project.write('seats.js', member);
  project.write('service.js', service);
  project.write('report.js', firstProgram());
  project.write('shop.test.cjs', "test('sum', () => expect(1 + 1).toBe(2));");
  await project.run(t, 'git add .');
});

test.after.always('clean up', () => {
  proxy.close();
  rmSync(scratch, { recursive: true, force: true });
});

/** Returns each name in a directory with its content, or with its kind if it is no file. */
function contentOf(directory) {
  const paths = readdirSync(join(project.folder, directory), { recursive: true, encoding: 'utf8' }).sort();
  const read = (path) => (statSync(path).isFile() ? readFileSync(path, 'latin1').slice(0, 1_000) : 'no file');
  return paths.map((path) => [path, read(join(project.folder, directory, path))]);
}

test.serial('H115: Jest, git, formatters and npm pack leave the directories of a project alone', async (t) => {
  await project.run(t, 'node service.js replica data/stopped fill', 'node service.js node data/node fill');
  await project.run(t, 'node service.js replica data/killed fill', '! node service.js replica data/killed crash');
  const cli = 'node node_modules/paxakos/bin/paxakos.js';
  const backUp = `import { writeFile } from 'node:fs/promises'; import { startNode } from 'paxakos'; import { member } from './seats.js';
    const node = await startNode({ id: 'a', members: ['a'], transport: 'memory:', storage: 'data/node', maps: { m: true }, locks: true, member });
    await writeFile('../shop.backup', await node.takeSnapshot()); await node.stop();`;
  await project.run(
    t,
    `node --input-type=module -e "${backUp}"`,
    `${cli} restore ../shop.backup --data data/restored --yes`,
  );
  const before = contentOf('data');

  await project.run(t, 'node_modules/.bin/jest --ci', 'node_modules/.bin/jest -u');
  t.notRegex(
    await project.run(t, 'node_modules/.bin/prettier --write .', `${binPath('biome')} format --write .`),
    /data\//,
  );
  t.notRegex(await project.run(t, 'git status --porcelain', 'git clean -fd', 'npm pack --dry-run --json'), /data\//);
  t.deepEqual(contentOf('data'), before);

  for (const [name, seats] of Object.entries({ stopped: 98, killed: 97, node: 98, restored: 98 }))
    t.is(await project.run(t, `node service.js replica data/${name}`), `100 keys, ${seats} seats\n`, name);
});

test.serial('H115: under nodemon, the first program starts once, and once for each edit', async (t) => {
  const nodemon = join(project.folder, 'node_modules/nodemon/bin/nodemon.js');
  const child = spawn(process.execPath, [nodemon, 'report.js'], { cwd: project.folder, detached: true });
  const closed = once(child, 'close');
  t.teardown(() => process.kill(-Number(child.pid), 'SIGKILL') && closed);
  let output = '';
  child.stdout.on('data', (chunk) => (output += chunk));
  const count = (pattern, text = output) => text.match(pattern)?.length ?? 0;
  for (let starts = 1; starts <= 3; starts += 1) {
    // nodemon ends the process with SIGUSR2, so the next one also deletes the files of a dead process.
    if (starts > 1) appendFileSync(join(project.folder, 'report.js'), '// an edit\n');
    const hasRun = () =>
      count(/starting `/g) >= starts && count(/writes the report/g, output.split('starting `').at(-1)) >= 3;
    await until('three reports, or a restart', () => hasRun() || count(/starting `/g) > starts);
    t.is(count(/starting `/g), starts, output);
  }
});

for (const entrance of ['replica', 'node']) {
  test.serial(
    `H116: a ${entrance} that starts on a copy of a busy directory warns, and says that tokens jump`,
    async (t) => {
      t.is(await project.run(t, `node service.js ${entrance} ${entrance} copy 2>/dev/null`), '0 keys, 99 seats\n');
      t.is(await project.run(t, `node service.js ${entrance} ${entrance}`), '0 keys, 98 seats\n');
      t.regex(await project.run(t, `node service.js ${entrance} ${entrance}-copy`), /-copy" is a copy .*jump ahead/);
    },
  );
}
