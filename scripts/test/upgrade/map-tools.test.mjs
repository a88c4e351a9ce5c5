// Goal: the calls and commands for maps that paxakos 0.6 lacks ask for an upgrade, and change nothing. Method: a recorded member, with the
// client and the command line of the working tree.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { memoryNetwork } from '@paxakos/core/memory';
import { cases, dataFolder, execute, isVerifying } from '@paxakos/testing';
import test from 'ava';
import { connect } from 'paxakos';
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
