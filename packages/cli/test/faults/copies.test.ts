// Goal: a start on a copy counts as a restore at each entrance, and the members say so (H116). Method: real processes, SIGKILL, `rsync` and `cp -a`.
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { cases, dataFolder, inTime, isVerifying, skipUnless, until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { ran } from '../run-command.ts';

/** Evaluates each line of its input, and prints the result. */
const app = `
  import { createInterface } from 'node:readline';
  import * as paxakos from 'paxakos';
  const [entrance, id, members] = process.argv.slice(2);
  const place = { id, members: members.split(','), transport: 'tcp+unix://' + process.cwd(), storage: 'data/' + id };
  const node = await paxakos[entrance]({ ...place, locks: true, maps: { stock: true }, schedules: true, stopOnSignals: true });
  const { locks, maps: { stock }, schedules } = node;
  const ticks = [];
  for await (const line of createInterface({ input: process.stdin }))
    console.log(JSON.stringify({ result: await (async () => eval(line))().catch((error) => error.message) }));`;

function serviceOf(t: ExecutionContext, entrance: string, members: readonly string[]) {
  const cwd = dataFolder(t);
  mkdirSync(join(cwd, 'node_modules'));
  symlinkSync(realpathSync('node_modules/paxakos'), join(cwd, 'node_modules/paxakos'));
  writeFileSync(join(cwd, 'app.mjs'), app);
  const start = (id: string): Member => {
    const child = spawn(process.execPath, ['app.mjs', entrance, id, members.join()], { cwd });
    t.teardown(() => child.kill('SIGKILL'));
    const closed = once(child, 'close');
    const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
    const member = {
      log: '',
      async run(line: string) {
        child.stdin.write(`${line}\n`);
        const { value } = await inTime(line, lines.next());
        return JSON.parse(value ?? member.log).result;
      },
      end: async (signal: NodeJS.Signals) => void (child.kill(signal) && (await closed)),
    };
    child.stderr.on('data', (text) => (member.log += text));
    return member;
  };
  const shell = (line: string) => execFileSync('sh', ['-c', line], { cwd, stdio: 'pipe' });
  const command = (id: string, ...args: string[]) => ran(t, [...args, '--data', join(cwd, 'data', id)]);
  const inspect = async (id: string) => (await ran(t, ['inspect', join(cwd, 'data', id)])).out;
  const votes = (member: Member, id: string) =>
    until(`the vote of ${id}`, async () =>
      entrance === 'startNode'
        ? (await member.run('node.participation.type')) === 'active'
        : (await command(id, 'ready', '--wait', '30s')).code === 0,
    );
  return { command, inspect, shell, start, votes };
}

interface Member {
  log: string;
  // biome-ignore lint/suspicious/noExplicitAny: the result is JSON of any form
  run(line: string): Promise<any>;
  end(signal: NodeJS.Signals): Promise<void>;
}

const token = 'locks.using(crypto.randomUUID(), (lock) => lock.token)';
const health = 'node.health()';

// rsync compares times in whole seconds, which a test is too quick for. It exits with 24 if the sync mark moves meanwhile.
const rsync = (from: string, to: string): string =>
  `until rsync -a --delete --modify-window=-1 ${from}/ ${to}/; do test $? = 24 || exit 1; done`;
const withRsync = skipUnless(spawnSync('rsync', ['--version']).status === 0, 'rsync', test);

for (const entrance of cases(['startReplica'], ['startNode'])) {
  withRsync(`H116 ${entrance}: a sole member repeats no token and no tick after a crash and rsync`, async (t) => {
    const { inspect, shell, start } = serviceOf(t, entrance, ['a']);
    const first = start('a');
    const date = await first.run('Date.now() + 2_000');
    const schedule = `void schedules.run('once', new Date(${date}), () => ticks.push(1))`;
    const status = (member: Member) => member.run('schedules.list().then(([first]) => first)');
    const isOver = async (member: Member) => (await status(member))?.nextAt === null;
    await first.run(schedule);
    await until('the record', async () => Boolean(await status(first)));
    shell(rsync('data/a', 'copy'));
    await until('the tick', async () => (await first.run('ticks.length')) === 1);
    const last = await first.run(token);
    await first.end('SIGKILL');
    t.notRegex(await inspect('a'), /replaced/);
    shell(rsync('copy', 'data/a'));
    t.regex(await inspect('a'), /copy +a file was replaced/);
    const second = start('a');
    await second.run(schedule);
    t.true((await second.run(token)) > last + 2 ** 32);
    await until('the schedule', async () => (await isOver(second)) && (await status(second)).running.length === 0);
    t.is(await second.run('ticks.length'), 0);
    t.regex(second.log, /is a copy/);
    await second.end('SIGKILL');
    t.notRegex(await inspect('a'), /replaced/);
  });
}

for (const entrance of cases(['startNode'], ['startReplica']))
  withRsync(`H116 ${entrance}: three members lose no acknowledged write after a crash and rsync`, async (t) => {
    const { shell, start, votes } = serviceOf(t, entrance, ['a', 'b', 'c']);
    const [a, b, c] = ['a', 'b', 'c'].map(start) as [Member, Member, Member];
    await a.run("stock.set('k', 1)");
    await Promise.all([votes(a, 'a'), votes(b, 'b'), votes(c, 'c')]);
    await b.end('SIGKILL');
    shell(rsync('data/c', 'copy'));
    // Only a and c have this write.
    await a.run("stock.set('k', 2)");
    await Promise.all([a.end('SIGKILL'), c.end('SIGKILL')]);
    shell(rsync('copy', 'data/c'));
    const [lagging, onCopy] = [start('b'), start('c')];
    await Promise.all([lagging.run('0'), onCopy.run('0')]);
    t.regex(
      await lagging.run("stock.get('k', { signal: AbortSignal.timeout(3_000) }).then(JSON.stringify)"),
      /aborted/,
    );
    t.regex(onCopy.log, /is a copy/);
    start('a');
    await votes(onCopy, 'c');
    t.like(await lagging.run("stock.get('k')"), { value: 2 });
  });

for (const entrance of cases(['startReplica'], ['startNode']))
  test(`H116 ${entrance}: members that all run on copies say so, and name the command that ends it`, async (t) => {
    const ids = ['a', 'b', 'c'];
    const { command, shell, start, votes } = serviceOf(t, entrance, ids);
    const before = ids.map(start);
    await before[0]?.run("stock.set('k', 7)");
    await Promise.all(before.map((member, at) => votes(member, ids[at] as string)));
    for (const member of before) await member.end('SIGTERM');
    shell('mv data original && cp -a original data');
    const [a, b] = ids.map(start) as [Member, Member];
    const cause = /a, b, c run on copies.*paxakos force-active.* 2 of them/s;
    await until('the answers', async () => cause.test(JSON.stringify((await a.run(health)).details)));
    t.notRegex(JSON.stringify((await a.run(health)).details), /no answer|network/);
    // Each call fails after 30 s, so this waits for one only in `verify`.
    if (isVerifying) t.regex(await a.run("stock.get('k')"), cause);
    if (entrance === 'startNode') {
      await a.run('node.forceActive()');
      await b.run('node.forceActive()');
    } else {
      const { out, err } = await command('a', 'status');
      t.regex(out + err, cause);
      t.notRegex(out + err, /no answer|network/);
      t.regex((await command('a', 'map', 'get', 'stock', 'k')).err, cause);
      for (const id of ['a', 'b']) t.like(await command(id, 'force-active', '--yes'), { code: 0 });
    }
    t.like(await b.run("stock.get('k')"), { value: 7 });
  });
