// Goal: processes whose application holds all file descriptors report that, and go on by themselves afterwards (H126). Method: real
// processes under `ulimit -n`, on real buses, which open /dev/null until that fails.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePort, natsServer, redisServer } from '@paxakos/servers';
import { cases, casesOf, dataFolder, isVerifying, until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import type { ReplicaOptions } from '../../src/index.ts';
import { SteeredReplica } from './steered-replica.ts';

type Entrance = 'startNode' | 'startReplica';

interface Bus {
  readonly transport: string;
  /** Ends all connections to the broker. */
  interrupt?(): Promise<void>;
}

async function brokerOf(t: ExecutionContext, start: typeof natsServer | typeof redisServer): Promise<Bus> {
  const server = await start();
  t.teardown(() => server[Symbol.asyncDispose]());
  return { transport: server.url, interrupt: () => server.kill().then(() => server.start()) };
}

async function directBus(scheme: string): Promise<Bus> {
  const nodes = await Promise.all(['a', 'b', 'c'].map(async (id) => `${id}@127.0.0.1:${await freePort()}`));
  return { transport: `${scheme}://${nodes.join()}` };
}

const buses: Readonly<Record<string, (t: ExecutionContext) => Promise<Bus>>> = {
  TCP: () => directBus('tcp'),
  ZeroMQ: () => directBus('zmq+tcp'),
  NATS: (t) => brokerOf(t, natsServer),
  Redis: (t) => brokerOf(t, redisServer),
};

async function started(t: ExecutionContext, entrance: Entrance, options: ReplicaOptions): Promise<SteeredReplica> {
  const child = new SteeredReplica(t, [], '-n 256');
  await child.call('startLogged', entrance, options);
  return child;
}

/** Resolves once one of the processes has logged a line. Rejects if one of them has failed. */
async function untilLogged(children: readonly SteeredReplica[], pattern: RegExp): Promise<void> {
  let text = '';
  await until(
    () => `${text}\na line with ${pattern}`,
    async () => {
      text = '';
      for (const child of children) {
        text += await child.call('logged');
        const { failure } = await child.call('status');
        if (failure !== undefined) throw new Error(`a process has failed: ${JSON.stringify(failure)}`);
      }
      return pattern.test(text);
    },
  );
}

async function trio(t: ExecutionContext, entrance: Entrance, { transport }: Bus) {
  const [members, folder] = [['a', 'b', 'c'], dataFolder(t)];
  const start = (id: string) => started(t, entrance, { id, members, transport, storage: join(folder, id) });
  const all = (await Promise.all(members.map(start))) as [SteeredReplica, SteeredReplica, SteeredReplica];
  for (const [index, each] of all.entries()) t.is(await each.call('count'), index + 1);
  return { all, folder, start };
}

for (const [name, busOf] of casesOf(buses, 'TCP'))
  for (const entrance of cases(['startNode'], ['startReplica'])) {
    test.serial(
      `H126 ${entrance}: three members on ${name} go on after all of them have run out of descriptors`,
      async (t) => {
        const { all, folder } = await trio(t, entrance, await busOf(t));
        for (const each of all) await each.call('hoard');
        await all[0].call('keepWriting');
        await untilLogged(all, /could not continue the log \(EMFILE.*ulimit -n/);
        for (const each of all) await untilLogged([each], /could not store a snapshot \(EMFILE.*ulimit -n/);
        for (const each of all) await each.call('release');
        for (const [index, each] of all.entries()) t.is(await each.call('count'), index + 4);
        for (const each of all) await untilLogged([each], /the disk works again/);
        for (const id of ['a', 'b', 'c']) t.true(readdirSync(join(folder, id)).some((file) => file.endsWith('.state')));
        for (const each of all) await each.call('hoard');
        for (const each of all) t.is(await each.call('stop'), 'stopped');
      },
    );

    if (!isVerifying) continue;
    test.serial(
      `H126 ${entrance}: a member on ${name} that has lost its connections without descriptors connects again`,
      async (t) => {
        const bus = await busOf(t);
        const { all, start } = await trio(t, entrance, bus);
        const [a, b, c] = all;
        await a.call('hoard');
        await Promise.all([b.end('SIGKILL'), c.end('SIGKILL'), bus.interrupt?.()]);
        const starting = start('b');
        // Gives the attempts to connect time to fail. The test also passes if none is made.
        await sleep(5_000);
        await a.call('release');
        t.is(await (await starting).call('count'), 4);
        t.is(await a.call('count'), 5);
      },
    );

    if (entrance === 'startNode') continue;
    test.serial(`H126 startReplica: standbys on ${name} take over once they have descriptors again`, async (t) => {
      const options = { id: 'a', members: ['a'], transport: (await busOf(t)).transport, storage: dataFolder(t) };
      let host = await started(t, entrance, options);
      // With each further descriptor, the takeover fails at a later step.
      for (const [index, spared] of [0, 1, 2, 3, 4, 5, 6, 8].entries()) {
        const heir = await started(t, entrance, options);
        await heir.call('hoard', spared);
        await host.end('SIGKILL');
        await sleep(1_500);
        await heir.call('release');
        t.is(
          await heir.call('count').catch(async (error) => `${error} ${await heir.call('logged')}`),
          index + 1,
          `${spared} spared`,
        );
        t.notRegex(await heir.call('logged'), /\(EMFILE\): use an address/);
        host = heir;
      }
    });
  }

test.serial('H126 startReplica: health names the shortage while the member completes no call', async (t) => {
  const host = await started(t, 'startReplica', { storage: dataFolder(t) });
  t.is(await host.call('count'), 1);
  await host.call('hoard');
  await host.call('keepWriting');
  await untilLogged([host], /could not continue the log/);
  await until('a problem', async () => (await host.call('problems')) !== '[]');
  t.regex(await host.call('problems'), /lacks file descriptors \(EMFILE\).*ulimit -n/);
  await host.call('release');
  t.is(await host.call('count'), 2);
  t.notRegex(await host.call('problems'), /EMFILE/);
});

if (isVerifying)
  for (const spared of [0, 2, 5, 9])
    test.serial(
      `H126 startReplica: a reserve with ${spared} descriptors takes over once it has enough again`,
      async (t) => {
        const options = { storage: dataFolder(t) };
        const loaded: SteeredReplica[] = [];
        while (loaded.length < 3) loaded.push(await started(t, 'startReplica', options));
        const reserve = await started(t, 'startReplica', options);
        t.is(await reserve.call('count'), 1);
        t.like(await reserve.call('status'), { threads: 0 });
        await reserve.call('hoard', spared);
        await Promise.all(loaded.map((each) => each.end('SIGKILL')));
        await sleep(3_000);
        await reserve.call('release');
        t.is(await reserve.call('count').catch(async (error) => `${error} ${await reserve.call('logged')}`), 2);
        t.like(await reserve.call('status'), { threads: 1 });
      },
    );

if (isVerifying)
  test.serial('H126 stop: ends while an append waits for a log file, and frees the directory', async (t) => {
    const options = { storage: dataFolder(t), id: 'a', members: ['a'], transport: 'memory:' };
    const node = await started(t, 'startNode', options);
    t.is(await node.call('count'), 1);
    await node.call('hoard');
    await node.call('keepWriting');
    await untilLogged([node], /could not continue the log/);
    t.is(await node.call('stop'), 'PAXAKOS_STORAGE_FAILED');
    t.is(await (await started(t, 'startNode', options)).call('count'), 2);
  });
