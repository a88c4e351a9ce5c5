// Goal: after a careless change of the members, the commands name the danger and a way out that works. Method: make the change in a real
// cluster, and follow the advice.
import { admin } from '@paxakos/admin';
import type { ApplyContext } from '@paxakos/core';
import { freePort } from '@paxakos/servers';
import { dataFolder, isVerifying, until } from '@paxakos/testing';
import test from 'ava';
import { startNode, startReplica } from 'paxakos';
import { ran } from '../run-command.ts';
import { GuideShell } from './guide-shell.ts';

if (isVerifying)
  test.serial('two members without addresses are reported, and their only link must not stop', async (t) => {
    const shell = await GuideShell.start(t);
    await shell.run('export PAXAKOS_URL=http://127.0.0.1:7401');
    t.regex(
      await shell.run('paxakos members add x --address TCP://localhost:7102/ 2>&1 || echo $?'),
      /replace b x .*\n6\n$/,
    );
    for (const [old, id, at] of [
      ['b', 'd', 4],
      ['c', 'e', 5],
    ] as const) {
      await shell.run(`until paxakos status --can-stop ${old}; do sleep 1; done`);
      t.regex(
        await shell.run(`paxakos members replace ${old} ${id} --yes 2>&1`),
        new RegExp(`warning: .*set-address ${id} ADDRESS`),
      );
      await shell.kill(old);
      await shell.run(`paxakos serve --id ${id} --data data/${id} --admin-port 740${at} --address tcp://127.0.0.1:710${at} &
      paxakos ready --wait 2m --url http://127.0.0.1:740${at}`);
    }
    await shell.run('until paxakos status --can-stop a | grep "each other: d, e; no address: d, e"; do sleep 1; done');
    t.regex(await shell.run('paxakos status --can-stop a || echo $?'), /^a must not stop.*\n1\n$/);
    t.regex(await shell.run('until paxakos status; do sleep 1; done'), /can lose 0 .*set-address e ADDRESS/s);
    await shell.run(`paxakos members set-address d tcp://127.0.0.1:7104; paxakos members set-address e tcp://127.0.0.1:7105
    until paxakos status --can-stop a; do sleep 1; done`);
    await shell.kill('a');
    await shell.commits(7404);
  });

if (isVerifying)
  test.serial(
    'if setMembers gives a vote to a learner that is gone, each call names the cause and the way out',
    async (t) => {
      const create = () => ({
        apply: ({ ids }: { id: string; type: 'members'; ids: string[] }, { setMembers }: ApplyContext) =>
          setMembers(ids.map((id) => ({ id }))),
        freeze: () => null,
      });
      const start = async (id: string) => {
        const node = await startNode({
          id,
          members: ['a'],
          state: { create, thaw: create },
          transport: 'memory:absent-voter',
          storage: dataFolder(t),
          admin: admin({ port: 0, token: 'the-token' }),
          logger: false,
        });
        t.teardown(() => node.stop());
        const env = { PAXAKOS_URL: node.admin.url, PAXAKOS_TOKEN: 'the-token' };
        return { node, cli: (...args: string[]) => ran(t, args, { env }) };
      };
      const { node, cli } = await start('a');
      await node.members.add({ id: 'f', votes: false });
      const before = node.round;
      const { node: learner } = await start('f');
      await until('the log has the entry with which the learner joins', () => node.round > before);
      await learner.stop();
      await node.append({ id: '1', type: 'members', ids: ['a', 'f'] });
      while ((await node.health()).hasQuorum);
      const message = /given a vote to f, and now even a removal needs that vote.*start f; .*force-active/;
      const removal = await cli('members', 'remove', 'f', '--force', '--yes');
      t.is(removal.code, 3);
      t.regex(removal.err, message);
      t.regex((await cli('status')).out, message);
      await Promise.all([
        t.throwsAsync(node.append({ id: '2', type: 'members', ids: ['a', 'f'] }), { message }),
        t.throwsAsync(
          node.append({ id: '3', type: 'members', ids: ['a', 'f'] }, { signal: AbortSignal.timeout(1_000) }),
          { message },
        ),
      ]);
      t.like(await (await start('f')).cli('force-active', '--yes'), { code: 0 });
      await node.members.remove('f');
      t.deepEqual(node.members.all, [{ id: 'a' }]);
    },
  );

test.serial('members add: refuses the address that the bus gives to another node, also at a replica', async (t) => {
  const [a, b, c] = [await freePort(), await freePort(), await freePort()];
  const replica = await startReplica({
    id: 'a',
    members: ['a'],
    transport: `tcp://a@127.0.0.1:${a},b@127.0.0.1:${b}`,
    storage: dataFolder(t),
    admin: { port: 0, token: 'the-token' },
    logger: false,
  });
  t.teardown(() => replica.stop());
  const env = { PAXAKOS_URL: replica.admin.url, PAXAKOS_TOKEN: 'the-token' };
  const add = (port: number) => ran(t, ['members', 'add', 'c', '--address', `tcp://localhost:${port}`], { env });
  const [own, listed] = [await add(a), await add(b)];
  t.deepEqual([own.code, listed.code, (await add(c)).code], [6, 6, 0]);
  t.regex(own.err, /is the address of a.*members replace a c/s);
  t.regex(listed.err, /is the address of b in the address of the bus/);
});
