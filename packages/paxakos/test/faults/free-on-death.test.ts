// Goal: with `freeOnDeath`, the locks of a process end with its death, and never earlier. Method: real processes and signals. No lock
// expires during a test, and a death that has freed its lock shows that the host has also looked at the earlier events.
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { dataFolder } from '@paxakos/testing';
import test from 'ava';
import { connect, startNode, startReplica } from '../../src/index.ts';
import { SteeredReplica } from './steered-replica.ts';

const locks = { freeOnDeath: true };

test.serial('H26 freeOnDeath: a death frees the locks and runs of its process, and a pause frees none', async (t) => {
  const storage = dataFolder(t);
  const host = await SteeredReplica.start(t, { storage, locks });
  const [heir, paused, dying, plain] = await Promise.all([
    SteeredReplica.start(t, { storage, locks }),
    SteeredReplica.start(t, { storage, locks, canHost: false }),
    SteeredReplica.start(t, { storage, locks, canHost: false }),
    SteeredReplica.start(t, { storage, canHost: false }),
  ]);
  const tokens = { host: await host.call('take', 'host'), dying: await dying.call('take', 'dying') };
  await dying.call('take', 'outlives', { outlivesProcess: true });
  await dying.call('run');
  await paused.call('take', 'paused');
  await plain.call('take', 'plain');
  paused.child.kill('SIGSTOP');
  await plain.end('SIGKILL');
  await dying.end('SIGKILL');
  t.true((await heir.call('take', 'dying')) > tokens.dying);
  await heir.call('run');
  await host.end('SIGKILL');
  t.true((await heir.call('take', 'host')) > tokens.host);
  for (const name of ['outlives', 'paused', 'plain', 'dying']) t.true(await heir.call('isHeld', name), name);

  // The heir is now the only process that can host.
  await heir.call('crash');
  if (heir.child.exitCode === null) await once(heir.child, 'exit');
  const restarted = await SteeredReplica.start(t, { storage });
  await restarted.call('take', 'host');
  t.true(await restarted.call('isHeld', 'paused'));
});

test.serial(
  'H26 freeOnDeath: the locks that a stop leaves behind are freed at the exit, and not earlier',
  async (t) => {
    const storage = dataFolder(t);
    const host = await SteeredReplica.start(t, { storage, locks });
    const [heir, stopped, tidy] = await Promise.all([
      SteeredReplica.start(t, { storage }),
      SteeredReplica.start(t, { storage, locks, canHost: false }),
      SteeredReplica.start(t, { storage, locks, canHost: false }),
    ]);
    const lifeSockets = (): number =>
      readdirSync(storage, { recursive: true, encoding: 'utf8' }).filter((name) => name.includes('life-')).length;
    await tidy.call('stop');
    t.is(lifeSockets(), 2);

    await stopped.call('take', 'stopped');
    await stopped.call('stop');
    const token = await host.call('take', 'host');
    await host.end('SIGTERM');
    t.true((await heir.call('take', 'host')) > token);
    t.true(await heir.call('isHeld', 'stopped'));
    await stopped.end('SIGTERM');
    await heir.call('take', 'stopped');
  },
);

test('freeOnDeath: a node accepts the option, a client refuses it, and only booleans are valid', async (t) => {
  const cluster = { members: ['a'], transport: 'memory:free-on-death', logger: false } as const;
  await (await startNode({ ...cluster, id: 'a', locks })).stop();
  await t.throwsAsync(connect({ ...cluster, locks }), { message: /^locks\.freeOnDeath is true.*use startReplica/ });
  const invalid = { locks: { freeOnDeath: 'yes' as never } };
  const message = /^locks\.freeOnDeath is "yes": pass true or false/;
  await t.throwsAsync(startNode({ ...cluster, id: 'a', ...invalid }), { message });
  await t.throwsAsync(startReplica({ storage: dataFolder(t), ...invalid }), { message });
});
