// Goal: the commands tell the truth about a member that has not caught up, and the ways out that they name work. Method: three members in this
// process, reached through their endpoints or through the directories of their replicas. A new member with old code stays behind for good.
import { basename, join } from 'node:path';
import type { ClusterStatus } from '@paxakos/admin';
import { dataFolder, isVerifying, until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { applyWith, defineMember, type LogEntry, startNode, startReplica, UnrecoverableError } from 'paxakos';
import { DemoRun } from '../demo-run.ts';
import { ran } from '../run-command.ts';

const newer = () => ({ apply: applyWith<LogEntry<'note'>>({ note() {} }), freeze: () => null });
const older = () => ({ apply: applyWith<LogEntry<'other'>>({ other() {} }), freeze: () => null });
const member = defineMember({ state: { create: newer, thaw: newer } });
const olderMember = defineMember({ state: { create: older, thaw: older } });
const env = { PAXAKOS_TOKEN: 'the-token' };

/** Founds the cluster of `a`, `b` and `c`. The commands reach `a` and `c` through `entrance`. */
async function found(t: ExecutionContext, entrance: string) {
  const stops: (() => Promise<unknown>)[] = [];
  const folder = dataFolder(t);
  t.teardown(async () => void (await Promise.all(stops.map((stop) => stop()))));
  const optionsOf = (id: string) =>
    ({
      id,
      members: ['a', 'b', 'c'],
      transport: `memory:${basename(folder)}`,
      storage: join(folder, id),
      schedules: true,
      logger: false,
    }) as const;
  const admin = { port: 0, token: env.PAXAKOS_TOKEN };
  async function start(id: string, code: object = member) {
    const node = await startNode({ ...optionsOf(id), member: code as typeof member, admin });
    stops.push(() => node.stop());
    return node;
  }
  async function startReached(id: string) {
    if (entrance === '--url') return start(id).then((api) => ({ api, target: api.admin.url as string }));
    const api = await startReplica({ ...optionsOf(id), member });
    stops.push(() => api.stop());
    return { api, target: join(folder, id) };
  }
  const [a, b, c] = await Promise.all([startReached('a'), start('b'), startReached('c')]);
  const argsOf = (words: string, at = a) => [...words.split(' '), entrance, at.target];
  const cli = (words: string, at = a) => ran(t, argsOf(words, at), { env });
  /** Repeats a command until its output matches. A busy machine can make a member miss one survey. */
  async function shows(words: string, pattern: RegExp) {
    let result = await cli(words);
    await until(`${words} shows ${pattern}`, async () => {
      if (pattern.test(result.out + result.err)) return true;
      result = await cli(words);
      return false;
    });
    return result;
  }
  const writer: { append(entry: LogEntry<'note'>): Promise<unknown> } = a.api;
  const note = () => writer.append({ id: crypto.randomUUID(), type: 'note' });
  await until('all founders vote', () => b.participation.type === 'active');
  return { a, argsOf, b, c, cli, note, shows, start };
}

for (const entrance of isVerifying ? ['--url', '--data'] : ['--data'])
  test.serial(
    `members remove ${entrance}: names the member for which it waits, and a way out that works`,
    async (t) => {
      const { a, argsOf, b, c, cli, note, shows, start } = await found(t, entrance);
      await note();
      await b.stop();
      t.like(await cli('members replace b n --force --yes'), { code: 0 });
      await shows('members add n', /^no member may fail now; once n has caught up, 1 member may fail\n$/m);
      await start('n', olderMember);
      const { out } = await shows('status', /n does not vote yet, because it cannot apply the log.*already counts/);
      t.is(out.match(/n does not vote yet/g)?.length, 1);
      await shows('members add n', /warning: n counts .* but cannot apply the log: restart it .*members remove n\n/);

      const cause = 'waits for n, which cannot apply the log.*first use paxakos members remove n\n';
      const timeout = await shows('members remove c --force --yes --timeout 1s', new RegExp(`no effect: .*${cause}`));
      t.is(timeout.code, 3);
      const removal = new DemoRun(t, argsOf('members remove c --force --yes'), { env });
      await removal.says(new RegExp(cause));
      await removal.says(/waits for n, .*\(\d+ s\)/);
      await note();
      t.like(await cli('members remove n --yes', entrance === '--url' ? c : a), { code: 0 });
      t.is(await removal.ended(), 0);
      t.regex(removal.out, /^ID .*\na .*\n$/);
      t.regex(removal.err, /^no member may fail now\n/m);
    },
  );

for (const entrance of isVerifying ? ['--url', '--data'] : ['--url'])
  test.serial(
    `members add, status ${entrance}: name a dead member that counts, and the way out of an outage`,
    async (t) => {
      const { a, b, c, cli, note, shows, start } = await found(t, entrance);
      await note();
      void a.api.schedules.handle('mail', () => Promise.reject(new UnrecoverableError('no such address')));
      await a.api.schedules.plan('mail', 'ada');
      await until('b knows of the failed job', async () =>
        (await b.health()).details.some(({ code }) => code === 'jobsFailed'),
      );
      const { out } = await shows('status', /1 job has failed.*\n/);
      t.is(out.match(/1 job has failed/g)?.length, 1);
      t.regex(out, /see "paxakos jobs list mail --state failed"/);
      await shows('members add a', /^1 member may fail now\n$/m);

      await b.stop();
      await shows('status', /b: no answer from b .*or replace it\n/);
      // The check of this removal waits for b for longer than the command does.
      t.like(await shows('members remove c --yes --timeout 1s', /and has no effect/), { code: 3 });
      t.like(await cli('members replace b n --force --yes'), { code: 0 });
      const n = await start('n', olderMember);
      await shows('status', /n does not vote yet.*already counts/);
      await n.stop();
      const added = await shows(
        'members add m',
        /^no member may fail now; once m has caught up, no member may fail\n/m,
      );
      t.is(added.code, 0);
      t.regex(added.err, /warning: n counts .* but does not answer: start it, or use paxakos members remove n\n/);
      t.notRegex(added.err, /warning: m/);

      await c.api.stop();
      const outage = await shows('status', /no majority, as a sees it/);
      t.regex(outage.out, /c: no answer from c .*"Recover from lost disks" \(docs\/guides\/lost-disks\.md\)/);
      t.notRegex(outage.out, /replace|remove/);
    },
  );

for (const entrance of isVerifying ? ['--url', '--data'] : [])
  test.serial(
    `members add ${entrance}: a member that returns with its old disk counts before it has caught up`,
    async (t) => {
      const { b, c, cli, note, shows, start } = await found(t, entrance);
      await b.stop();
      await note();
      t.like(await cli('members remove b --force --yes'), { code: 0 });
      t.like(await cli('members add b'), { code: 0 });
      // With the old code, b never applies its removal.
      await start('b', olderMember);
      await until('b counts', async () => {
        const { members } = JSON.parse((await cli('status --json')).out) as ClusterStatus;
        return members.some(({ id, isCounted }) => id === 'b' && isCounted);
      });
      await shows('members add b', /warning: b counts/);
      await c.api.stop();
      await t.notThrowsAsync(note());
    },
  );

test.serial(
  'members remove: a member that removes itself says how many may fail, or that it cannot tell',
  async (t) => {
    const { cli, note } = await found(t, '--url');
    await note();
    const { code, err } = await cli('members remove a --force --yes');
    t.is(code, 0);
    t.regex(err, /^(no member may fail now|.* cannot tell how many members may fail now: run paxakos status .*)\n/m);
  },
);
