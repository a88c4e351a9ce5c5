// Goal: live servers stay listed when the majority returns, at each entrance. Method: real replicas over TCP, of which two stop for longer than
// the entries last. The servers have only a second to return, so this test needs the machine for itself.
import { setTimeout as sleep } from 'node:timers/promises';
import { freePort } from '@paxakos/servers';
import { collect, dataFolder, Starvation, until } from '@paxakos/testing';
import test from 'ava';
import { connect, startReplica } from '../../src/index.ts';

test('presence: replicas and clients stay listed through an outage of two of three members', async (t) => {
  const starvation = new Starvation(t);
  const members = ['a', 'b', 'c'];
  const addresses: string[] = [];
  for (const id of members) addresses.push(`${id}@127.0.0.1:${await freePort()}`);
  const lines: string[] = [];
  const log = (_: object, line: string): void => void lines.push(line);
  const common = { members, transport: `tcp://${addresses.join(',')}`, logger: { warn: log, error: log } };
  const folder = dataFolder(t);
  const start = (id: string) => startReplica({ ...common, id, storage: `${folder}/${id}` });
  const [first, ...founders] = await Promise.all([start('a'), start('b'), start('c')]);
  let others = founders as (typeof first)[];
  const [gateway, ...servers] = await Promise.all([connect(common), start('a'), connect(common), connect(common)]);
  try {
    for (const server of [first, ...servers]) await server.presence.join('api');
    const { items } = collect(gateway.presence.watch('api'));
    await until('the gateway sees the servers', () => items.length > 0);
    for (const other of others) await other.stop();
    await sleep(15_000);
    others = await Promise.all(['b', 'c'].map(start));
    await gateway.presence.list('api');
    await sleep(5_000);
    t.deepEqual([...new Set(items.map(({ length }) => length))], [4]);
    t.regex(starvation.unexcusedLog(lines.join('\n')), /this process has lost the entry in the group "api"/);
  } finally {
    for (const each of [gateway, ...servers, first, ...others]) await each.stop();
  }
});
