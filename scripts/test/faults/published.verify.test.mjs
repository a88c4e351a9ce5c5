// Goal: a registry gets the same product as a tarball. Method: run the command of the release workflow against Verdaccio on the loopback
// interface, which has no uplink for our names, and install from there.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { freePort } from '@paxakos/servers';
import { until } from '@paxakos/testing';
import test from 'ava';
import { binPath, root } from '../../bootstrap.mjs';
import { tarballNameOf } from '../../pack/contents.mjs';
import { unpackArchive } from '../../releases/releases.mjs';
import { vendorFolder } from '../packed-once.mjs';
import { publicPackages, run, succeeds } from '../workspace.mjs';
import { firstProgram, runJob } from './job-cluster.mjs';
import { localRegistry } from './local-registry.mjs';
import { filesIn, installedBytesMax, UserProject, userEnvironment } from './user-project.mjs';
import { pinned } from './user-tools.mjs';

const scratch = mkdtempSync(join(tmpdir(), 'paxakos-published-'));
const host = `127.0.0.1:${await freePort()}`;
const url = `http://${host}`;
const proxy = await localRegistry(url);
// pnpm distrusts a version that is only hours old.
const env = { ...userEnvironment(scratch, proxy), pnpm_config_minimum_release_age: '0' };
const tools = new UserProject(join(scratch, 'tools'), { manager: 'npm', env });
/** These settings replace those of the user, so that neither a registry for our scope nor a token of theirs applies. */
const publishing = {
  ...Object.fromEntries(Object.keys(process.env).flatMap((name) => (/^p?npm_/i.test(name) ? [[name, undefined]] : []))),
  npm_config_userconfig: join(tools.folder, 'npmrc'),
  npm_config_cache: env.npm_config_cache,
  NO_PROXY: '127.0.0.1',
};
const textOf = (path) => readFileSync(join(root, path), 'utf8');
const codeIn = (home) =>
  new Map(filesIn(join(home, 'dist')).map((path) => [relative(home, path), readFileSync(path, 'utf8')]));
let verdaccio;

test.before('Verdaccio starts', async (t) => {
  await tools.run(t, 'npm init -y', `pnpm add --ignore-scripts ${pinned('verdaccio', 'jest')}`);
  const packages = { '**': { access: '$all', publish: '$all' } };
  const log = { type: 'stdout', level: 'info' };
  tools.write(
    'config.yaml',
    JSON.stringify({ storage: 'storage', uplinks: {}, packages, web: { enable: false }, log }),
  );
  tools.write(
    'npmrc',
    `registry=${url}\n@paxakos:registry=${url}\n//${host}/:_authToken=none\nupdate-notifier=false\n`,
  );
  const args = ['node_modules/verdaccio/bin/verdaccio', '--config', 'config.yaml', '--listen', host];
  verdaccio = spawn(process.execPath, args, { cwd: tools.folder, stdio: ['ignore', 'pipe', 'inherit'] });
  let output = '';
  verdaccio.stdout.on('data', (text) => (output += text));
  await until('the start of Verdaccio', () => output.includes(url));
});

test.after.always('clean up', async () => {
  if (verdaccio?.kill('SIGKILL')) await once(verdaccio, 'close');
  proxy.close();
  rmSync(scratch, { recursive: true, force: true });
});

test.serial('a package manager cannot publish the folder of a package', async (t) => {
  for (const [tool, ...flags] of [['npm'], [binPath('pnpm'), '--no-git-checks']]) {
    const cwd = join(root, 'packages/paxakos');
    const { output } = await run(tool, ['publish', `--registry=${url}`, ...flags], { cwd, env: publishing });
    t.regex(output, /lacks what the packer adds/);
  }
  t.is((await fetch(`${url}/paxakos`)).status, 404);
});

test.serial('the command of the release workflow publishes each version once', async (t) => {
  const [, command] = / publish-script: (.*)/.exec(textOf('.github/workflows/release.yml'));
  const [, counter] = /count=\$\((.*)\)/.exec(textOf('.github/workflows/release.yml'));
  for (const count of [publicPackages.length, 0]) {
    t.is(await succeeds(t, 'sh', ['-c', `${counter} --registry=${url}`], { env: publishing }), `${count}\n`);
    const output = await succeeds(t, 'sh', ['-c', `${command} --no-git-tag --registry=${url}`], { env: publishing });
    t.is(output.match(/^\+ @?paxakos/gm)?.length ?? 0, count);
  }
});

for (const manager of ['npm', 'pnpm'])
  test.serial(
    `${manager}: paxakos from a registry has the code of its tarball, its tools, and works in Jest`,
    async (t) => {
      const project = new UserProject(join(scratch, manager), { manager, env });
      t.notRegex(await project.run(t, 'npm init -y >/dev/null', 'npm install paxakos'), /warn|script/i);
      const { manifest } = publicPackages.find((each) => each.manifest.name === 'paxakos');
      unpackArchive(join(await vendorFolder(), tarballNameOf(manifest)), scratch);
      t.deepEqual(codeIn(join(project.folder, 'node_modules/paxakos')), codeIn(join(scratch, 'package')));
      t.true(project.installed().bytes < installedBytesMax);

      project.write('report.mjs', firstProgram());
      t.deepEqual(await runJob(project.folder, [process.execPath, 'report.mjs']), { codes: [0, 0, 0], errors: '' });
      const program = spawn(process.execPath, ['report.mjs'], { cwd: project.folder });
      t.teardown(() => program.kill('SIGKILL'));
      await once(program.stdout, 'data');
      t.regex(await project.run(t, 'npx paxakos schedules list --data report-data --timeout 60s'), /^report /m);
      project.write('admin.cjs', textOf('scripts/test/faults/programs/one-install.cjs'));
      t.like(JSON.parse(await project.run(t, 'node admin.cjs')), { hasMetrics: true });
      project.write('guide.test.js', textOf('docs/guides/testing.md').match(/(?<=```js\n).*?(?=```)/gs)[1]);
      t.regex(
        await project.run(
          t,
          '../tools/node_modules/.bin/jest --testTimeout=60000 --modulePathIgnorePatterns "<rootDir>/[^/]*data"',
        ),
        /Tests: +\d+ passed/,
      );

      t.notRegex(await project.run(t, '! npx paxakos simulate'), /clone|tarball/);
      await project.run(t, 'npm install @paxakos/cli @paxakos/heartbeats', `node -e "require('@paxakos/heartbeats')"`);
      t.regex(await project.run(t, 'npx paxakos simulate --seeds 1'), /\b1 seed/);
    },
  );
