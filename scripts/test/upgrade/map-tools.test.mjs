// Goal: the calls and commands for maps that an older member lacks ask for an upgrade, and change nothing. The files of 0.7.3 give the same
// keys as they did. Method: recorded members and their command line, with the client and the command line of the working tree.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { memoryNetwork } from '@paxakos/core/memory';
import { cases, dataFolder, execute, isVerifying } from '@paxakos/testing';
import test from 'ava';
import { connect, startNode as startPresent } from 'paxakos';
import { installRelease, releasesWith } from '../../releases/releases.mjs';
import { installWorkingTree } from './install-working-tree.mjs';

const token = 'the-admin-token';

test('a member of 0.6 refuses getExpiry, export, import, --reverse and --prefix with PAXAKOS_UPGRADE', async (t) => {
  const [folder, present] = [dataFolder(t), dataFolder(t)];
  await installWorkingTree(present);
  const program = join(present, 'node_modules/paxakos/bin/paxakos.js');
  installRelease(releasesWith('packages.tar.br').find(({ name }) => name === 'aac1d530').path, folder);
  writeFileSync(join(folder, 'old.mjs'), "export { startNode } from 'paxakos';");
  writeFileSync(join(folder, 'keys'), '{"key":"b","value":2}\n');
  const { startNode } = await import(pathToFileURL(join(folder, 'old.mjs')));
  const network = memoryNetwork();
  const partsOf = (id) => ({ id, members: ['a'], transport: network.transport(id), maps: { m: true }, logger: false });
  const node = await startNode({ ...partsOf('a'), storage: false, admin: { port: 0, token } });
  t.teardown(() => node.stop());
  const client = await connect(partsOf('new'));
  t.teardown(() => client.stop());
  await client.maps.m.set('a', 1);
  await t.throwsAsync(client.maps.m.getExpiry('a'), { code: 'PAXAKOS_UPGRADE' });

  const codeOf = async (command) => {
    const args = [program, 'map', ...command.split(' '), '--json', '--url', node.admin.url, '--token', token];
    const { stdout } = await execute(process.execPath, args, { cwd: folder }).catch((error) => error);
    return JSON.parse(stdout).error?.code;
  };
  for (const command of cases(['import m keys'], ['list m --reverse', 'export m', 'delete m --prefix a']))
    t.is(await codeOf(command), 'PAXAKOS_UPGRADE', command);
  if (isVerifying) t.is(await codeOf('export other'), 'PAXAKOS_ADMIN_NOT_FOUND');
  t.deepEqual(await node.maps.m.entries(), [{ key: 'a', value: 1, version: 1 }]);
});

/** Each of these lines comes close to a refusal or a warning. */
const typedLines = [
  '\ufeff{"key":"floats","value":[0.1,0.10000000000000001,0.30000000000000004,1.10,1E5,1e21,9.9999999999999992e+22,5e-324,-0.0]}',
  '{"key":"integers","value":[9007199254740993.0e-3,9223372036854775808,9223372036854775808.0,"732189744448016455.0"]}',
  '',
  '{"key":"fields","value":{"a":{"a":1},"b":[{"a":2},{"a":3}],"c":"\\"a\\":4,\\"a\\":5","expiresAt":"never"},"version":7}',
  '{"key":"twice","value":[1,2],"value":[1, 2]}',
  '{"key":"\u227b\\u0000","value":{"$$bytes":{"$bytes":"AQI="}},"expiresInMs":null}',
  '{"key":"hour","value":1,"ttlMs":3600000}',
  `{"key":"57 years","value":1,"expiresInMs":${57 * 365 * 86_400_000}}`,
  '{"key":"100 years","value":1,"expiresInMs":3155760000000}',
].join('\r\n');

test('a file that 0.7.3 imports or exports gives the same keys, and its member asks for an upgrade only for dates', async (t) => {
  const [former, present] = [dataFolder(t), dataFolder(t)];
  await installWorkingTree(present);
  installRelease(releasesWith('packages.tar.br').find(({ name }) => name === '1e06c992').path, former);
  writeFileSync(join(former, 'old.mjs'), "export { startNode } from 'paxakos';");
  const maps = { typed: true, exported: true, mixed: true };
  const start = async (startNode) => {
    const parts = { id: 'a', members: ['a'], transport: memoryNetwork().transport('a'), storage: false, logger: false };
    const node = await startNode({ ...parts, maps, admin: { port: 0, token } });
    t.teardown(() => node.stop());
    return node;
  };
  const [old, node] = [
    await start((await import(pathToFileURL(join(former, 'old.mjs')))).startNode),
    await start(startPresent),
  ];
  const run = (home, { admin }, command) => {
    const args = ['map', ...command.split(' '), '--url', admin.url, '--token', token];
    return execute(process.execPath, [join(home, 'node_modules/paxakos/bin/paxakos.js'), ...args], { cwd: former });
  };
  const hoursOf = ({ expiresInMs }) => expiresInMs && Math.round(expiresInMs / 3_600_000);
  const keysOf = async (map) =>
    Promise.all(
      (await map.entries({ prefix: '' })).map(async ({ key, value }) => [
        key,
        value,
        hoursOf(await map.getExpiry(key)),
      ]),
    );

  writeFileSync(join(former, 'typed'), typedLines);
  await run(former, old, 'import typed typed');
  await run(former, old, 'export typed exported');
  const expected = await keysOf(old.maps.typed);
  t.is(expected.length, 8);
  for (const name of ['typed', 'exported']) {
    await run(present, node, `import ${name} ${name}`);
    t.deepEqual(await keysOf(node.maps[name]), expected, name);
  }

  await run(present, node, 'export typed dated');
  t.like(await run(present, old, 'import mixed dated').catch((error) => error), { code: 6 });
  t.deepEqual(await old.maps.mixed.entries(), []);
  if (!isVerifying) return;
  await run(present, old, 'import mixed typed');
  await run(former, node, 'import mixed dated');
  for (const each of [old, node]) t.deepEqual(await keysOf(each.maps.mixed), expected);
});
