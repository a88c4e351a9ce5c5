// Goal: `paxakos status` of a member that has failed says so, and blames no other member. Method: three real members, one with a broken storage.
import { execFile } from 'node:child_process';
import { admin } from '@paxakos/admin';
import { TestDisk, until } from '@paxakos/testing';
import test from 'ava';
import { startNode } from 'paxakos';
import { program } from '../demo-run.ts';

test('status: a member that has failed names its failure, and does not call the others unreachable', async (t) => {
  const members = ['a', 'b', 'c'];
  const broken = new TestDisk().storage();
  const start = async (id: string) => {
    const storage = id === 'c' ? broken : new TestDisk().storage();
    const options = { id, members, storage, transport: 'memory:failed-member', logger: false } as const;
    const node = await startNode({ ...options, maps: { m: true }, admin: admin({ port: 0, token: 'the-token' }) });
    t.teardown(() => node.stop());
    return node;
  };
  const [a, , c] = await Promise.all([start('a'), start('b'), start('c')]);
  await a.maps.m.set('key', 1);
  await c.maps.m.set('key', 2);
  broken.append = () => Promise.reject(new Error('the disk is on fire'));
  await a.maps.m.set('key', 3);
  await until('the failure', () => c.status === 'failed');
  const env = { PAXAKOS_URL: c.admin.url, PAXAKOS_TOKEN: 'the-token' };
  const { code, out } = await new Promise<{ code: unknown; out: string }>((resolve) => {
    execFile(process.execPath, [program, 'status'], { env }, (error, out) => resolve({ code: error?.code, out }));
  });
  t.is(code, 1);
  t.regex(out, /^c +follower +failed.*^c has failed$.*^c: this node has failed.*the disk is on fire/ms);
  t.notRegex(out, /no answer|unreachable|no majority/);
});
