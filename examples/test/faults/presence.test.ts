// Goal: a group follows the lives of real processes. Method: a member and two clients in processes of their own, signals, and one watch.
import { spawn } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { dataFolder } from '@paxakos/testing';
import test from 'ava';
import { startNode } from 'paxakos';

const program = fileURLToPath(new URL('./present-program.js', import.meta.url));

test('presence: an entry expires after SIGKILL, and leaves on SIGTERM', async (t) => {
  const transport = `tcp+unix://${dataFolder(t)}`;
  const members = [{ id: 'a' }, { id: 'b' }, { id: 'c' }];
  const start = (id: string) => startNode({ id, members, transport, storage: false, presence: true, logger: false });
  const [a, b] = await Promise.all([start('a'), start('b')]);
  t.teardown(() => Promise.all([a.stop(), b.stop()]).then(() => {}));
  const [c, killed, stopped] = ['c', 'killed', 'stopped'].map((id) => {
    const child = spawn(process.execPath, [program, id, transport], { stdio: 'inherit' });
    t.teardown(() => void child.kill('SIGKILL'));
    return child;
  });
  const untilListed = async (...ids: string[]): Promise<unknown> => {
    for await (const entries of a.presence.watch('api'))
      if (entries.map(({ node }) => node).join() === ids.join()) return entries.map(({ value }) => value);
    return undefined;
  };
  t.deepEqual(await untilListed('c', 'killed', 'stopped'), [c?.pid, killed?.pid, stopped?.pid]);
  killed?.kill('SIGKILL');
  t.deepEqual(await untilListed('c', 'stopped'), [c?.pid, stopped?.pid]);
  for (const child of [c, stopped]) child?.kill('SIGTERM');
  await untilListed();
  t.deepEqual(await b.presence.list('api'), []);
});
