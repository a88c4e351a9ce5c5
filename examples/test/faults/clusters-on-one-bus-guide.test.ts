// Goal: with the call in the guide to buses, several clusters share one bus. Method: run that call for two clusters on one NATS server.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { compileFunction } from 'node:vm';
import { natsServer } from '@paxakos/servers';
import { dataFolder } from '@paxakos/testing';
import test from 'ava';
import { type Replica, startReplica } from 'paxakos';

const guide = readFileSync(new URL('../../../../docs/guides/choose-a-bus.md', import.meta.url), 'utf8');
const [, call = ''] = /^## Several clusters on one bus$.*?= await (.*?)^```/ms.exec(guide) ?? [];

test('clusters guide: two clusters with the same node ids share a bus, and a directory remembers its cluster name', async (t) => {
  await using nats = await natsServer();
  const start = async (name: string, id: string, folder: string): Promise<Replica<{ stock: number }>> => {
    const text = call.replace('north', name).replace('nats://127.0.0.1:4222', nats.url);
    const startThere = compileFunction(`return ${text}`, ['startReplica', 'id', 'storage']);
    const replica = await startThere(startReplica, id, join(folder, id));
    t.teardown(() => replica.stop());
    return replica;
  };
  const startCluster = async (name: string) => {
    const folder = dataFolder(t);
    const replicas = await Promise.all([start(name, 'a', folder), start(name, 'b', folder), start(name, 'c', folder)]);
    t.is(await replicas[0].maps.stock.increment('apple', 3), 3, name);
    return { folder, replicas, a: replicas[0] };
  };
  const north = await startCluster('north');
  const south = await startCluster('south');
  t.regex(north.a.clusterId ?? '', /^[0-9a-f]{32}$/);
  t.not(north.a.clusterId, south.a.clusterId);
  t.is(await north.a.maps.stock.increment('apple'), 4, 'north has not applied the entry of south');
  await Promise.all([...north.replicas, ...south.replicas].map((replica) => replica.stop()));

  await t.throwsAsync(start('west', 'a', north.folder), { code: 'PAXAKOS_STORAGE_FOREIGN' });
});
