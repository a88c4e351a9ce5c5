// Goal: the lock, the consumer and the configuration store are short, and keep their promises if processes are killed, paused or
// stopped. Method: run each program as three processes, and check everything that they print.
import { readFile } from 'node:fs/promises';
import { isVerifying, until } from '@paxakos/testing';
import test from 'ava';
import { ProgramCluster, programIds } from './program-cluster.ts';
import { accepted, type Use, usesIn } from './uses-in.ts';

/** Pauses the holder, kills the next one, and stops the third one. Before and after each fault, waits for an orderly period. */
async function disturb(cluster: ProgramCluster, isOrderly: (uses: readonly Use[]) => boolean): Promise<void> {
  const settle = () => cluster.untilPrinted('the processes work in order', (lines) => isOrderly(usesIn(lines)));
  await settle();
  for (const signal of ['SIGSTOP', 'SIGKILL', 'SIGTERM'] as const) {
    await cluster.untilPrinted('a process holds the lock', (lines) =>
      usesIn(lines).some(({ verb }) => verb !== 'writes'),
    );
    const { id, token } = accepted(usesIn(cluster.lines)).at(-1) as Use;
    if (signal === 'SIGSTOP') cluster.signal(id, signal);
    else if ((await cluster.end(id, signal)) !== (signal === 'SIGTERM' ? 0 : null)) throw new Error(`${id} has failed`);
    await cluster.untilPrinted(`another process takes over after ${signal}`, (lines) =>
      usesIn(lines).some((use) => use.id !== id && use.token > token),
    );
    if (signal === 'SIGSTOP') cluster.signal(id, 'SIGCONT');
    else cluster.start(id);
    await settle();
  }
}

test('programs: the lock and the consumer take at most 6 lines, and the configuration store at most 8', async (t) => {
  for (const [name, linesMax] of Object.entries({ lock: 6, consumer: 6, config: 8 })) {
    const text = await readFile(new URL(`../../../src/programs/${name}.ts`, import.meta.url), 'utf8');
    const lines = text.split('\n').filter((line) => !/^$|^import |process\.argv|await startReplica\(/.test(line));
    t.true(lines.length <= linesMax, `${name} has ${lines.length} lines`);
  }
});

test('H26: in the lock program, a fenced resource accepts no write if another holder has come between it and its read', async (t) => {
  const cluster = new ProgramCluster(t, 'lock');
  await disturb(cluster, (uses) => {
    const last = uses.slice(-7);
    const takesTurns = last.every(
      (use, at) => at === 0 || (use.verb === 'writes') === (use.token === last[at - 1]?.token),
    );
    return last.length === 7 && takesTurns && new Set(last.map(({ id }) => id)).size === 3;
  });
  const all = usesIn(cluster.lines);
  const uses = accepted(all);
  for (const [at, use] of uses.entries())
    if (use.verb === 'writes') t.deepEqual(uses[at - 1], { ...use, verb: 'reads' });
  const tokens = all.filter(({ verb }) => verb === 'reads').map(({ token }) => token);
  t.is(new Set(tokens).size, tokens.length, 'each holder has its own token');
  t.log(`${uses.length} uses accepted, ${all.length - uses.length} refused`);
});

if (isVerifying)
  test('consumer program: one process at a time runs the job, and each new one has a greater token', async (t) => {
    const cluster = new ProgramCluster(t, 'consumer');
    await disturb(cluster, (uses) => uses.length >= 8 && new Set(uses.slice(-8).map(({ token }) => token)).size === 1);
    const uses = usesIn(cluster.lines);
    const terms = new Map(uses.map(({ token, id }) => [token, id]));
    for (const [token, id] of terms) {
      const term = uses.filter((use) => use.token === token);
      t.deepEqual([...new Set(term.map((use) => use.id))], [id]);
      // After a pause, the job's overdue timer can fire before the one that ends the term.
      const fenced = accepted(uses);
      t.true(term.filter((use) => !fenced.includes(use)).length <= 1, `${id} has continued after its term`);
    }
  });

if (isVerifying)
  test('config program: every process sees every change once and in order, even if it is paused or the writer is killed', async (t) => {
    const cluster = new ProgramCluster(t, 'config');
    let limit = 0;
    // Each change has the next limit, so limit and version are equal unless a change is lost or repeated.
    const change = async (id: string, watchers: readonly string[]): Promise<void> => {
      for (let count = 0; count < 3; count += 1) {
        limit += 1;
        cluster.type(id, String(limit));
        await until(`${id} sets ${limit}`, () =>
          cluster.lines.includes(`${id} has set the limit ${limit} as version ${limit}`),
        );
      }
      const hasSeen = (watcher: string) =>
        cluster.lines.includes(`${watcher} uses the limit ${limit} of version ${limit}`);
      await until(`${watchers.join()} see ${limit}`, () => watchers.every(hasSeen));
    };
    for (const id of programIds) {
      const [one, other] = programIds.filter((each) => each !== id) as [string, string];
      await change(id, programIds);
      cluster.signal(id, 'SIGSTOP');
      await change(one, [one, other]);
      cluster.signal(id, 'SIGCONT');
      await change(id, programIds);
      await cluster.end(id, 'SIGKILL');
      await change(other, [one, other]);
      cluster.start(id);
    }
    await change('a', programIds);
    t.deepEqual(await Promise.all(programIds.map((id) => cluster.end(id, 'SIGTERM'))), [0, 0, 0]);
    t.is(cluster.errors, '');
    const seen = new Map<string, number>();
    for (const line of cluster.lines) {
      const [id = '', verb, , , value, , , version] = line.split(' ');
      if (verb === 'starts') seen.delete(id);
      if (verb !== 'uses') continue;
      t.is(value, version as string, line);
      if (seen.has(id)) t.is(Number(version) - 1, seen.get(id) as number, line);
      seen.set(id, Number(version));
    }
  });
