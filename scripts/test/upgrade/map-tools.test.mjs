// Goal: the files of maps give the same keys in both releases. Method: a member and the command line of each release import and export them.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { memoryNetwork } from '@paxakos/core/memory';
import { dataFolder, execute } from '@paxakos/testing';
import test from 'ava';
import { startNode as startPresent } from 'paxakos';
import { importPrevious } from '../../releases/releases.mjs';
import { installWorkingTree } from './install-working-tree.mjs';

const token = 'the-admin-token';

/** Each of these lines comes close to a refusal or a warning. */
const typedLines = [
  '\ufeff{"key":"floats","value":[0.1,0.10000000000000001,0.30000000000000004,1.10,1E5,1e21,9.9999999999999992e+22,5e-324,-0.0]}',
  '{"key":"integers","value":[9007199254740991.0,9223372036854776000,9223372036854775808.0,"732189744448016455.0"]}',
  '',
  '{"key":"fields","value":{"a":{"a":1},"b":[{"a":2},{"a":3}],"c":"\\"a\\":4,\\"a\\":5","expiresAt":"never"},"version":7}',
  '{"key":"twice","value":[1,2],"value":[1, 2]}',
  '{"key":"\u227b\\u0000","value":{"$$bytes":{"$bytes":"AQI="}},"expiresInMs":null}',
  '{"key":"hour","value":1,"ttlMs":3600000}',
  `{"key":"57 years","value":1,"expiresInMs":${57 * 365 * 86_400_000}}`,
  '{"key":"100 years","value":1,"expiresInMs":3155760000000}',
].join('\r\n');

test('a file of a map gives the same keys, whichever release exports it, imports it or runs the member', async (t) => {
  const [former, present] = [dataFolder(t), dataFolder(t)];
  await installWorkingTree(present);
  const previous = await importPrevious(former);
  const maps = { typed: true, exported: true, mixed: true };
  const start = async (startNode) => {
    const parts = { id: 'a', members: ['a'], transport: memoryNetwork().transport('a'), storage: false, logger: false };
    const node = await startNode({ ...parts, maps, admin: { port: 0, token } });
    t.teardown(() => node.stop());
    return node;
  };
  const [old, node] = [await start(previous.startNode), await start(startPresent)];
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
  await run(present, old, 'import mixed dated');
  await run(former, node, 'import mixed dated');
  for (const each of [old, node]) t.deepEqual(await keysOf(each.maps.mixed), expected);
});
