// Goal: `node.members` refuses the address of another node, wherever that address is written, and however it is spelled. Method: two voters
// on each bus with addresses, which add learners that never start.
import { placeOf } from '@paxakos/core/internal';
import { freePort } from '@paxakos/servers';
import test from 'ava';
import { startNode } from '../src/index.ts';

for (const scheme of ['tcp', 'zmq+tcp'])
  test(`members: refuses an address that ${scheme}:// or the log gives to another node`, async (t) => {
    const [a, b, c, d, z] = [await freePort(), await freePort(), await freePort(), await freePort(), await freePort()];
    const at = (port: number, host = '127.0.0.1'): string => `tcp://${host}:${port}`;
    const transport = `${scheme}://a@127.0.0.1:${a},b@127.0.0.1:${b},z@127.0.0.1:${z}`;
    const start = async (id: string) => {
      const node = await startNode({ id, members: ['a', 'z'], transport, storage: false, locks: true, logger: false });
      t.teardown(() => node.stop());
      return node;
    };
    const [node] = await Promise.all([start('a'), start('z')]);
    const { members } = node;
    const refused = async (change: Promise<void>, id: string): Promise<void> => {
      t.like(await t.throwsAsync(change), { code: 'PAXAKOS_MEMBERS', refusal: 'addressTaken', holder: { id } });
    };
    await node.locks.using('founded', () => {});
    await refused(members.add({ id: 'c', address: at(b) }), 'b');
    await members.add({ id: 'b', votes: false });
    await refused(members.add({ id: 'c', address: at(b, 'LOCALHOST') }), 'b');
    await refused(members.add({ id: 'c', address: at(a) }), 'a');
    await members.add({ id: 'c', address: at(c), votes: false });
    await members.add({ id: 'c', address: at(c), votes: false });
    await refused(members.add({ id: 'd', address: at(c) }), 'c');
    await refused(members.setAddress('c', at(b)), 'b');
    await refused(members.replace('c', { id: 'd', address: at(b) }), 'b');
    t.deepEqual(members.all.map(({ id }) => id).sort(), ['a', 'b', 'c', 'z']);
    await members.replace('c', { id: 'd', address: at(c), votes: false });
    await members.setAddress('d', at(b), { force: true });
    await members.setAddress('d', at(d));
    await members.remove('z');
    await members.add({ id: 'e', address: at(z), votes: false });
    t.deepEqual(members.all.map(({ id }) => id).sort(), ['a', 'b', 'd', 'e']);
  });

test('placeOf: gives one text to the spellings of an address, and different texts to different addresses', (t) => {
  const groups = [
    [
      '127.0.0.1',
      'LocalHost',
      'localhost.',
      '127.1',
      '0.0.0.0',
      '[::1]',
      '[0:0:0:0:0:0:0:1]',
      '[::ffff:127.0.0.1]',
    ].map((host) => `tcp://${host}:80`),
    ['tcp://10.0.0.1:7000', ' "TCP://10.0.0.1:07000/" ', 'tcp://[::FFFF:10.0.0.1]:7000'],
    ['tcp://db.example:7000', 'tcp://DB.Example.:7000'],
    ['tcp://[2001:db8::1]:7000', 'tcp://[2001:DB8:0::0001]:7000'],
    ['unix:///run/a.sock', 'unix:///run//x/../a.sock', 'ipc:///run/./a.sock'],
    ['unix:///run/A.sock'],
    ['unix:///run/a.sock#2'],
    ['tcp://127.0.0.2:80'],
    ['tcp://127.0.0.1:81'],
    ['anything else'],
  ];
  for (const group of groups) t.is(new Set(group.map(placeOf)).size, 1, group[0]);
  t.is(new Set(groups.flat().map(placeOf)).size, groups.length);
});
