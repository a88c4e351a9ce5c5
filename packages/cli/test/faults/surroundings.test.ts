// Goal: the commands work under sudo, and during an installation. Method: real programs, files and owners.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, chownSync, mkdirSync, readdirSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { dataFolder, skipUnless } from '@paxakos/testing';
import test from 'ava';
import { startReplica } from 'paxakos';
import { ran } from '../run-command.ts';

const treeOf = (path: string) =>
  ['', ...readdirSync(path, { recursive: true, encoding: 'utf8' })].map((name) => statSync(join(path, name)));
const ownersIn = (path: string): number[] => [...new Set(treeOf(path).map(({ uid }) => uid))];

skipUnless(
  process.getuid?.() === 0,
  'root',
  test,
)('H107 backup and restore: root leaves files that the service can use, or says how to hand them over', async (t) => {
  const [project, ofRoot] = [dataFolder(t), dataFolder(t)];
  chownSync(project, 4_001, 4_001);
  const [data, backup] = [join(project, 'data'), join(project, 'backup')];
  const replica = await startReplica({ storage: data, logger: false });
  t.teardown(() => replica.stop());
  t.like(await ran(t, ['backup', backup, '--data', data]), { code: 0 });
  await replica.stop();
  const restore = async (flag: string, path: string): Promise<string> => {
    const { code, err } = await ran(t, ['restore', backup, flag, path, '--yes']);
    t.is(code, 0, err);
    return err;
  };
  await restore('--data', join(project, 'new/data'));
  await restore('--to', join(project, 'all/members'));
  t.deepEqual(ownersIn(project), [4_001]);

  // As in /var/lib, only the log that was moved aside tells who the service is.
  renameSync(data, join(ofRoot, 'data.old'));
  await restore('--data', join(ofRoot, 'data'));
  t.deepEqual(ownersIn(join(ofRoot, 'data')), [4_001]);
  t.regex(await restore('--data', join(ofRoot, 'other')), /belong to root.*chown -R/);

  for (const [flag, volume] of [
    ['--data', 'volume'],
    ['--to', 'a'],
  ] as const) {
    const path = join(ofRoot, volume);
    mkdirSync(path);
    chmodSync(path, 0o2770);
    await restore(flag, flag === '--to' ? ofRoot : path);
    t.true(
      treeOf(path).every(({ mode }) => (mode & 0o060) === 0o060),
      flag,
    );
  }
});

test('H107 --data: the first command needs no file of the host that an installation may have deleted', async (t) => {
  const cwd = dataFolder(t);
  const hooks = `export function resolve(name, context, next) {
    if (name.startsWith('node:')) return next(name, context);
    throw new Error('npm ci has deleted ' + name);
  }`;
  writeFileSync(join(cwd, 'hooks.mjs'), hooks);
  // With this bus, the member runs on the main thread, where the hooks apply.
  const program = `const { startReplica } = await import('${import.meta.resolve('paxakos')}');
    await startReplica({ storage: 'data', id: 'a', members: ['a'], transport: 'memory:', logger: false });
    (await import('node:module')).register('./hooks.mjs', import.meta.url);
    console.log('ready');`;
  writeFileSync(join(cwd, 'app.mjs'), program);
  const host = spawn(process.execPath, ['app.mjs'], { cwd, stdio: ['ignore', 'pipe', 'inherit'] });
  t.teardown(async () => void (host.kill('SIGKILL') && (await once(host, 'exit'))));
  await once(host.stdout, 'data');
  t.like(await ran(t, ['locks', 'list', '--data', join(cwd, 'data')]), { code: 0 });
});
