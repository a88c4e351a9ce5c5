// Goal: the tarballs work without `paxakos`, and a process has one copy of each package, whichever tarballs are installed. Method: run the
// documented install lines in empty folders, against a registry that records and refuses each request for a name of this project.
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { certificateAuthority, freePort, natsServer, redisServer } from '@paxakos/servers';
import { cases, casesOf, isVerifying } from '@paxakos/testing';
import test from 'ava';
import { build } from 'esbuild';
import { binPath, root } from '../../bootstrap.mjs';
import { repositoryPaths } from '../../tidy/files.mjs';
import { vendorFolder } from '../packed-once.mjs';
import { publicPackages } from '../workspace.mjs';
import { localRegistry } from './local-registry.mjs';
import { readmeCommands, UserProject, userEnvironment } from './user-project.mjs';

const scratch = mkdtempSync(join(tmpdir(), 'paxakos-alone-'));
const registry = await localRegistry();
const env = userEnvironment(scratch, registry);
const textOf = (path) => readFileSync(join(root, path), 'utf8');
const pluginGuide = 'docs/guides/publish-a-plugin.md';
const install = (...names) => `npm install ${names.map((name) => `./vendor/paxakos-${name}-0.*.tgz`).join(' ')}`;
const compile = `"${binPath('tsc')}" --strict --declaration --module nodenext --target esnext --types node --typeRoots "${root}/node_modules/@types"`;

test.before('the working tree can be packed', async () =>
  cpSync(await vendorFolder(), join(scratch, 'vendor'), { recursive: true }),
);
test.after.always('clean up', () => {
  registry.close();
  rmSync(scratch, { recursive: true, force: true });
});

async function projectWith(t, manager, ...lines) {
  const project = new UserProject(mkdtempSync(join(scratch, 'project-')), { manager, env });
  project.write('package.json', '{"private":true,"type":"module"}');
  symlinkSync(join(scratch, 'vendor'), join(project.folder, 'vendor'));
  await project.run(t, ...lines);
  t.deepEqual(registry.asked, []);
  return project;
}

/** Resolves to the output of a program, including its warnings. */
function outputOf(t, project, program) {
  project.write('program.js', program);
  return project.run(t, 'node program.js');
}

/** Changes a file of an installed package. */
function edit(project, name, file, change) {
  const path = join('node_modules/@paxakos', name, file);
  const text = change(readFileSync(join(project.folder, path), 'utf8'));
  // With pnpm, the file is a hard link into the store.
  rmSync(join(project.folder, path));
  project.write(path, text);
}

const editManifest = (project, name, fields) =>
  edit(project, name, 'package.json', (text) => JSON.stringify({ ...JSON.parse(text), ...fields }));

/** Packs the transport of "Publish a plugin" in the folder of a project. */
async function packUdpTransport(t, project) {
  await project.run(t, 'mkdir package');
  project.write('package/package.json', /```json\n(.*?)```/s.exec(textOf(pluginGuide))[1]);
  project.write('udp-transport.ts', textOf('examples/src/udp-transport.ts'));
  await project.run(
    t,
    `${compile} --noCheck --outDir package udp-transport.ts && tar czf paxakos-transport-udp-1.0.0.tgz package`,
  );
}

if (isVerifying)
  test.serial('docs/packages.md: one program with core, storage and transports runs over each bus', async (t) => {
    const project = await projectWith(t, 'npm', ...readmeCommands('paxakos-storage-fs', 'docs/packages.md'));
    const connects = `import { connectTransport } from '@paxakos/core/connect';
    for (const bus of ['nats://127.0.0.1:1', 'natz://127.0.0.1:1']) await connectTransport(bus).catch((error) => console.log(error.message));`;
    t.regex(await outputOf(t, project, connects), /install @paxakos\/transport-nats from .*\n.*unknown scheme "natz"/);
    project.write('sum.ts', `${textOf('examples/src/only-core.ts')}export { nodes };`);
    await project.run(t, `${compile} sum.ts`, install('transport-nats', 'transport-redis', 'transport-zmq'));
    const servers = [await natsServer(), await redisServer()];
    for (const server of servers) t.teardown(() => server[Symbol.asyncDispose]());
    const members = (
      await Promise.all(['a', 'b', 'c'].map(async (id) => `${id}@127.0.0.1:${await freePort()}`))
    ).join();
    for (const [at, bus] of [`tcp://${members}`, ...servers.map(({ url }) => url), `zmq+tcp://${members}`].entries())
      t.is(await project.run(t, `PAXAKOS_BUS=${bus} node sum.js`), `the sum is ${2 * (at + 1)}\n`);
    t.deepEqual(registry.asked, []);
  });

for (const manager of cases(['npm'], ['pnpm']))
  test.serial(`${manager}: a third party's plugin shares one core, before and after paxakos is added`, async (t) => {
    const project = await projectWith(t, manager);
    await packUdpTransport(t, project);
    await project.run(t, ...readmeCommands('npm install', pluginGuide), install('coordination', 'client', 'leaser'));
    for (const from of ['@paxakos/core/connect', 'paxakos']) {
      if (from === 'paxakos') await project.run(t, readmeCommands('run pack', 'docs/packages.md').at(-1));
      const names = JSON.stringify([
        from,
        '@paxakos/core',
        '@paxakos/coordination',
        '@paxakos/client',
        '@paxakos/leaser',
      ]);
      const program = `const [{ connectTransport }, core] = await Promise.all(${names}.map((name) => import(name)));
        for (const bus of ['udp://a', '?']) await connectTransport(bus).catch((error) => console.log(error instanceof core.InvalidError));
        console.log((await connectTransport('udp:')).frameBytesMax);`;
      t.is(await outputOf(t, project, program), 'true\ntrue\n1400\n');

      // Without this feature, Node.js loads the CommonJS copies, as Jest does.
      project.write(
        'all.cjs',
        `${JSON.parse(names)
          .map((name) => `require('${name}');`)
          .join('')}console.log(Object.keys(require.cache).join());`,
      );
      const required = (await project.run(t, 'node --no-experimental-require-module all.cjs')).trim().split(',');
      const options = { bundle: true, platform: 'node', metafile: true, write: false };
      const { metafile, warnings } = await build({ ...options, entryPoints: [join(project.folder, 'all.cjs')] });
      t.deepEqual(warnings, []);
      for (const files of [required, Object.keys(metafile.inputs)])
        for (const name of ['core', 'errors', 'leaser', 'coordination']) {
          const copies = files.flatMap((file) => file.match(`.*/bundled/${name}/`) ?? []);
          t.is(new Set(copies).size, 1, `${name} beside ${from}`);
        }
    }
    t.deepEqual(registry.asked, []);
  });

if (isVerifying)
  test.serial(
    'the example recipe installs from its own tarball, and has a flag, operations, metrics and a listing',
    async (t) => {
      const sources = repositoryPaths(root).filter((path) => /^packages\/.*\/src\//.test(path));
      t.deepEqual(
        sources.filter((path) => /acme.queue|['"]queues\b|queue_/.test(textOf(path))),
        [],
      );
      const project = await projectWith(t, 'npm', 'mkdir package');
      project.write('package/package.json', /## A recipe.*?```json\n(.*?)```/s.exec(textOf(pluginGuide))[1]);
      project.write('queues.ts', textOf('examples/src/queues.ts'));
      project.write('use.ts', textOf('examples/src/use-queues.ts').replace('./queues.ts', 'acme-queues'));
      await project.run(
        t,
        `${compile} --noCheck --outDir package queues.ts && tar czf acme-queues-1.0.0.tgz package`,
        ...readmeCommands('acme-queues', pluginGuide),
        install('admin', 'cli'),
        `${compile} --noEmit use.ts queues.ts`,
      );
      t.deepEqual(registry.asked, []);
      const { table, ...seen } = JSON.parse(
        await outputOf(t, project, textOf('scripts/test/faults/programs/queue-user.mjs')),
      );
      t.regex(table, /^NAME +JOBS\nmail +1\nsecret +1\n$/);
      t.deepEqual(seen, {
        calls: ['done', 'done', 'done', 'done', 'PAXAKOS_FORBIDDEN', 'failed', 1, 2, 1, 1],
        operations: ['queues.push', 'queues.take', 'queues.size'],
        metrics: ['paxakos_queue_pushes_total 4', 'paxakos_queue_jobs 2'],
        firstPage: { items: [{ name: 'mail', summary: { jobs: 1 }, value: 3 }], hasMore: true, isStale: false },
        nextPage: { items: [{ name: 'secret', summary: { jobs: 1 }, value: 4 }], hasMore: false, isStale: false },
        firstItems: { elections: 'cron', schedules: 'report', presence: 'api', queues: 'mail' },
      });
      const off = JSON.parse(await project.run(t, 'PAXAKOS_FLAG_QUEUES=false node program.js'));
      t.deepEqual([...new Set(off.calls), ...off.metrics], ['PAXAKOS_DECORATION_DISABLED']);
      t.like(off.firstPage, { code: 'PAXAKOS_ADMIN_NOT_FOUND' });
    },
  );

for (const manager of cases(['npm'], ['pnpm']))
  test.serial(`H104 ${manager}: a newer plugin beside paxakos runs, or each entrance says why not`, async (t) => {
    const project = await projectWith(
      t,
      manager,
      `${install('heartbeats', 'autofill', 'verify', 'leaser')} ./vendor/paxakos-0.*.tgz`,
    );
    const version = '0.100.0';
    const needy = { version, paxakos: { needs: { '@paxakos/core': '>=0.99.0 <1.0.0' } } };
    for (const [name, fields] of Object.entries({
      heartbeats: { version },
      autofill: needy,
      verify: {},
      leaser: { version },
    })) {
      editManifest(project, name, fields);
      edit(project, name, `dist/bundled/${name}/dist/index.js`, (text) => `${text}console.log('own ${name}');`);
    }
    for (const start of [
      "startNode({ id: 'a', members: ['a'], transport: 'memory:', locks: true })",
      "startReplica({ storage: 'data' })",
    ]) {
      const output = await outputOf(
        t,
        project,
        `import * as paxakos from 'paxakos';\nawait (await paxakos.${start}).stop();`,
      );
      t.deepEqual(output.match(/^own .*|\w+(?= 0.100.0 is installed)/gm).sort(), [
        'autofill',
        'leaser',
        'own heartbeats',
      ]);
      t.regex(output, /autofill 0.100.0 .* needs @paxakos\/core >=0.99.0 <1.0.0, and paxakos has 0\./);
    }
    const files = { entryPoints: [join(project.folder, 'program.js')], outfile: join(project.folder, 'bundle.js') };
    await build({ ...files, bundle: true, platform: 'node', format: 'esm' });
    t.regex(await project.run(t, 'node bundle.js'), /heartbeats 0.100.0 .* a second core/);
  });

for (const manager of cases(['npm'], ['pnpm']))
  test.serial(`H104 ${manager}: createNode warns of each newer package whose copy in paxakos runs`, async (t) => {
    const project = await projectWith(
      t,
      manager,
      `${install('core', 'storage-fs', 'heartbeats')} ./vendor/paxakos-0.*.tgz`,
    );
    const body = `for (const id of ['a', 'b'])
      createNode({ id, members: [id], state: { create: () => ({ apply() {}, freeze() {} }), thaw() {} }, transport: memoryNetwork().transport(id) });`;
    const from = (name) => `import { createNode } from '${name}';import { memoryNetwork } from '@paxakos/core/memory';`;
    project.write('core.js', from('@paxakos/core') + body);
    project.write('preset.js', from('paxakos') + body);
    project.write(
      'core.cjs',
      from('@paxakos/core').replace(/import (.*?) from (.*?);/g, 'const $1 = require($2);') + body,
    );
    async function assertWarnings(expected, cause = /^/) {
      for (const program of ['core.js', 'preset.js', '--no-experimental-require-module core.cjs']) {
        const lines = (await project.run(t, `node ${program}`)).split('\n').slice(0, -1);
        t.deepEqual(
          lines.map((line) => /@paxakos\/(\S+) \S+ is installed/.exec(line)?.[1]),
          expected,
          program,
        );
        for (const line of lines) t.regex(line, cause);
      }
    }
    await assertWarnings([]);
    for (const name of ['core', 'heartbeats']) editManifest(project, name, { version: '0.100.0' });
    editManifest(project, 'storage-fs', { version: '0.0.1' });
    await assertWarnings(
      ['core'],
      /0\.100\.0 is installed, but paxakos uses its own copy, 0\.\d+\.\d+, .*Upgrade paxakos$/,
    );
    // Up to 0.7.3, paxakos has no list of its packages.
    rmSync(join(project.folder, 'node_modules/paxakos/dist/carried.json'));
    await assertWarnings(['core', 'storage-fs'], /uses its own copy, which is older, .*Upgrade paxakos$/);
  });

for (const manager of cases(['npm'], ['pnpm']))
  test.serial(`${manager}: beside paxakos alone, a third party's transport says to install core`, async (t) => {
    const project = await projectWith(t, manager);
    await packUdpTransport(t, project);
    await project.run(t, 'npm install ./vendor/paxakos-0.*.tgz ./paxakos-transport-udp-1.0.0.tgz');
    const program = `import { connect, connectTransport, startNode, startReplica } from 'paxakos';
      const options = { id: 'a', members: ['a'], transport: 'udp:' };
      for (const start of [
        () => connectTransport('udp:'),
        () => startNode({ ...options, locks: true }),
        () => startReplica({ ...options, storage: 'data' }),
        () => connect({ members: ['a'], transport: 'udp:' }),
      ]) await start().catch(({ code, message }) => console.log(code, message));`;
    const remedy =
      /^PAXAKOS_TRANSPORT .*-udp is installed, .*: install @paxakos\/core from the same source as paxakos/gm;
    const output = await outputOf(t, project, program);
    t.is(output.match(remedy)?.length, 4, output);
    await project.run(t, install('core'));
    t.is(await outputOf(t, project, "await (await import('paxakos')).connectTransport('udp:');"), '');
  });

test.serial('a member whose certificate has expired logs the date', async (t) => {
  const project = await projectWith(t, 'npm', 'npm install ./vendor/paxakos-0.*.tgz');
  const authority = await certificateAuthority();
  const dates = { notBeforeDate: new Date('2020-01-01'), notAfterDate: new Date('2021-02-03T04:05:06Z') };
  for (const [name, text] of Object.entries(await authority.issue('a', dates))) project.write(name, text);
  const transport = `tcp://a@127.0.0.1:${await freePort()}?tlsCa=ca&tlsCert=cert&tlsKey=key`;
  const options = JSON.stringify({ id: 'a', members: ['a'], transport });
  for (const start of [
    `startNode({ ...${options}, storage: false, locks: true })`,
    `startReplica({ ...${options}, storage: 'data' })`,
  ])
    t.regex(
      await outputOf(t, project, `import * as paxakos from 'paxakos';\nawait (await paxakos.${start}).stop();`),
      /warn .*the certificate of this node .*expired at 2021-02-03T04:05:06/,
    );
});

test.serial('a plugin without core names the tarball that it needs', async (t) => {
  const project = await projectWith(t, 'npm', install('heartbeats'));
  project.write('program.js', "import { heartbeats } from '@paxakos/heartbeats';");
  t.regex(
    await project.run(t, '! node program.js'),
    /^Error: @paxakos\/core is not installed: install it from the same source/m,
  );
});

test.serial('the command line without paxakos names the tarball that it needs', async (t) => {
  const project = await projectWith(t, 'npm', install('core', 'cli'));
  t.regex(
    await project.run(t, 'node_modules/.bin/paxakos --help; test $? = 1'),
    /^paxakos: @paxakos\/cli needs the package paxakos: install the tarball paxakos-VERSION\.tgz .*\n$/,
  );
});

test.serial('pnpm without hoisting: the error of connectTransport shows a load that finds the transport', async (t) => {
  const project = await projectWith(t, 'pnpm', 'mkdir app');
  project.write('pnpm-workspace.yaml', 'packages: [app]\nhoist: false\n');
  project.write('app/package.json', '{"name":"app","private":true,"type":"module"}');
  await project.run(t, 'cd app && pnpm add ../vendor/paxakos-core-0.*.tgz ../vendor/paxakos-transport-tcp-0.*.tgz');
  const connect = (address, options) => {
    const call = `connectTransport('${address}', ${options}).then(() => 'loaded', (error) => error.message)`;
    project.write(
      'app/program.js',
      `import { connectTransport } from '@paxakos/core/connect';\nconsole.log(await ${call});`,
    );
    return project.run(t, 'node app/program.js');
  };
  const [advice] = /{ load: .*? }/.exec(await connect('tcp://127.0.0.1:1', '{}')) ?? [];
  t.is(await connect('tcp://127.0.0.1:1', advice), 'loaded\n');
  t.true((await connect('udp://127.0.0.1:1', '{}')).includes(advice));
  t.regex(await connect('nats://127.0.0.1:1', advice), /^the package for nats: addresses is not installed: .*md\)\n$/);
  t.regex(await connect('tpc://127.0.0.1:1', advice), /^(?!.*transport-tpc).*unknown scheme "tpc"/);
});

// `installed.test.mjs` installs `paxakos` from git, as its README says.
const { paxakos: _, ...byName } = Object.fromEntries(publicPackages.map((each) => [each.manifest.name, each]));
for (const [, { folder, manifest }] of casesOf(byName, '@paxakos/heartbeats'))
  test.serial(`${manifest.name}: each entry point loads after the install line of its README`, async (t) => {
    const project = await projectWith(t, 'npm', ...readmeCommands('.tgz', join(relative(root, folder), 'README.md')));
    const paths = Object.keys(manifest.exports).filter((path) => path !== './package.json');
    t.is(await outputOf(t, project, paths.map((path) => `import '${manifest.name}${path.slice(1)}';`).join('')), '');
  });
