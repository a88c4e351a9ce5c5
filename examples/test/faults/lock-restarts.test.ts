// Goal: a restarted member gets its former lock at once, a copy of a running member does not, and a stopping member keeps its lock until
// its job has ended. Method: real processes, directories and signals. The locks last for an hour, so none of them expires.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { dataFolder, until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { startNode } from 'paxakos';

const program = fileURLToPath(new URL('./lock-holder-program.js', import.meta.url));

function holder(t: ExecutionContext, ...args: string[]) {
  const child = spawn(process.execPath, [program, ...args], { stdio: ['ignore', 'pipe', 'inherit'] });
  const exit = once(child, 'exit');
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  const end = (signal: NodeJS.Signals): Promise<unknown[]> => {
    child.kill(signal);
    return exit;
  };
  t.teardown(() => end('SIGKILL').then(() => {}));
  return { end, line: async (): Promise<string> => (await lines.next()).value as string };
}

test('locks: a member gets its lock again at once after each SIGKILL, and after the SIGUSR2 of nodemon', async (t) => {
  const folder = dataFolder(t);
  const bus = `tcp+unix://${folder}`;
  const members = [{ id: 'a' }, { id: 'b' }, { id: 'c' }];
  for (const id of ['b', 'c']) {
    const node = await startNode({
      id,
      members,
      transport: bus,
      storage: `${folder}/${id}`,
      locks: true,
      logger: false,
    });
    t.teardown(() => node.stop().then(() => {}));
  }
  let last = 0;
  for (const signal of ['SIGKILL', 'SIGUSR2', 'SIGKILL', 'SIGKILL'] as const) {
    const { line, end } = holder(t, 'a,b,c', bus, `${folder}/a`);
    const text = await line();
    t.true(Number(text) > last, text);
    last = Number(text);
    await end(signal);
  }
});

test('H26: a copy of the directory of a running member frees no lock, not even after its own restart', async (t) => {
  const folder = dataFolder(t);
  const original = holder(t, 'a', 'memory:', `${folder}/original`);
  t.regex(await original.line(), /^\d+$/);
  // The member renames its sync mark from time to time, and `cp` then fails.
  await until('a whole copy', () => {
    rmSync(`${folder}/copy`, { recursive: true, force: true });
    return spawnSync('cp', ['-a', `${folder}/original`, `${folder}/copy`]).status === 0;
  });
  for (let run = 0; run < 2; run += 1) {
    const copy = holder(t, 'a', 'memory:', `${folder}/copy`);
    t.is(await copy.line(), 'held');
    await copy.end('SIGKILL');
  }
});

test('stopOnSignals: a job keeps its lock beyond the 5 s that a stop allows for other work', async (t) => {
  const { line, end } = holder(t, 'a', 'memory:', dataFolder(t), '6500');
  const token = await line();
  t.deepEqual(await end('SIGTERM'), [0, null]);
  t.is(await line(), token);
});
