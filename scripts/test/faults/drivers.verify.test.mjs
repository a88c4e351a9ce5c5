// Goal: each transport works with the oldest and the newest driver that `paxakos` accepts. Method: run the tests of the transport in a
// copy of its package, beside that driver.
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { dataFolder } from '@paxakos/testing';
import test from 'ava';
import { binPath, extraCertificates, root } from '../../bootstrap.mjs';
import { drivers } from '../../pack/contents.mjs';
import { link } from '../pack-packages.mjs';
import { publicPackages, succeeds } from '../workspace.mjs';
import { localRegistry } from './local-registry.mjs';
import { userEnvironment } from './user-project.mjs';

const registry = await localRegistry();
test.after.always('clean up', () => registry.close());

const newest = { '@nats-io/transport-node': '3.5.0', ioredis: '6.2.0', zeromq: '6.8.0' };
const ranges = readFileSync(join(root, 'packages/paxakos/src/bus/load-adapter.ts'), 'utf8');
const settings = {
  files: ['build/test/**/*.test.js', '!**/*.verify.*'],
  // From 3.5 on, the driver of NATS distrusts the servers that a greeting names before TLS begins. The README of the transport says so.
  match: ['*', '!tls: a server that was discovered*'],
  workerThreads: false,
  timeout: '10m',
};

for (const { folder, manifest } of publicPackages.filter((each) => each.manifest.name in drivers)) {
  const { driver } = drivers[manifest.name];
  const [, oldest] = new RegExp(`'${driver}',\\s+range: '>=(\\S+)`).exec(ranges);

  for (const version of [oldest, newest[driver]].filter((each) => each !== manifest.dependencies[driver]))
    test.serial(`${manifest.name}: passes its tests with ${driver} ${version}`, async (t) => {
      const home = dataFolder(t);
      const copy = join(home, 'transport');
      const env = { NODE_EXTRA_CA_CERTS: extraCertificates, PAXAKOS_VERIFY: undefined };
      await succeeds(t, 'npm', ['install', '--prefix=.', '--ignore-scripts', '--no-audit', `${driver}@${version}`], {
        cwd: home,
        env: userEnvironment(dataFolder(t), registry),
      });
      for (const path of ['dist', 'package.json']) cpSync(join(folder, path), join(copy, path), { recursive: true });
      for (const name of readdirSync(join(folder, 'node_modules')).filter((each) => !driver.startsWith(each)))
        link(join(folder, 'node_modules', name), join(copy, 'node_modules', name));
      const compile = [
        '--project',
        'tsconfig.test.json',
        '--noCheck',
        '--noResolve',
        '--incremental',
        'false',
        '--outDir',
        join(copy, 'build'),
      ];
      await succeeds(t, binPath('tsc'), compile, { cwd: folder });
      writeFileSync(join(copy, 'ava.config.js'), `export default ${JSON.stringify(settings)};`);
      const output = await succeeds(t, join(folder, 'node_modules/.bin/ava'), [], { cwd: copy, env });
      t.log(/\d+ tests passed/.exec(output)[0]);
    });
}
