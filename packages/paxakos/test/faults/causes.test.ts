// Goal: the message for a common mistake names its cause and one remedy. Method: make the mistake with real nodes.
import { freePort } from '@paxakos/servers';
import { bytesOf, dataFolder, freshId, until, withoutSlowness } from '@paxakos/testing';
import test from 'ava';
import { startNode } from '../../src/index.ts';

function member() {
  const lines: string[] = [];
  const note =
    (level: string) =>
    (...parts: unknown[]) =>
      void lines.push(`${level} ${parts.find((part) => typeof part === 'string')}`);
  const logger = { debug: () => {}, info: note('info'), warn: note('warn'), error: note('error') };
  const options = {
    id: 'a',
    members: ['a'],
    cluster: freshId(),
    transport: 'memory:',
    storage: false,
    maps: { config: true },
    logger,
  } as const;
  return { lines, options };
}

test('health: a node that was only written into the members option is told to use members.add', async (t) => {
  const { options } = member();
  const storage = dataFolder(t);
  const alone = await startNode({ ...options, storage });
  await alone.maps.config.set('key', 1);
  await alone.stop();
  await using a = await startNode({ ...options, members: ['a', 'b', 'c'], storage });
  await using b = await startNode({ ...options, members: ['a', 'b', 'c'], id: 'b' });
  await until('b has the log', () => b.clusterId !== undefined && b.round >= a.round);
  const details = (await b.health()).details.filter(({ message }) => withoutSlowness(message));
  t.like(details, [{ code: 'notMember' }]);
  for (const { remedy } of details) t.regex(remedy, /^call members\.add/);
  await a.members.add({ id: 'b' });
  await b.maps.config.set('key', 2);
});

test('logger: a node that joins a restored cluster logs no error', async (t) => {
  const { lines, options } = member();
  const lost = await startNode(options);
  await lost.maps.config.set('key', 1);
  const snapshot = await bytesOf(await lost.takeSnapshot({ consistency: 'stale' }));
  await lost.stop();
  await using a = await startNode({
    ...options,
    starting: { as: 'founder', snapshot },
  });
  await a.maps.config.set('key', 2);
  await using b = await startNode({ ...options, id: 'b' });
  await a.members.add({ id: b.id });
  await until('b has a state', () => lines.some((line) => line.includes('installed a snapshot')));
  t.notRegex(lines.join('\n'), /^error|discarded/m);
});

test('startNode: names an id in other capitals, and the path of a missing key file', async (t) => {
  const { options } = member();
  const host = `127.0.0.1:${await freePort()}`;
  const mistakes = {
    [`TCP://A@${host}`]: /case-sensitive, so write "a" for "A"/,
    [`zmq+tcp://A@${host}`]: /case-sensitive, so write "a" for "A"/,
    [`tcp://${host}?keyFile=/run/secrets/paxakos/missing`]:
      /"\/run\/secrets\/paxakos\/missing", which cannot be read \(ENOENT\):/,
    [`tcp://${host}?keyFile=bus.key`]: /"bus\.key", which cannot be read \(ENOENT\) in "\//,
    [`tcp://${host}?keyFile=q3Zx/0b1Kk+Yw8sLr5TnUu2VvAa9`]: /keyFile is a name that may be confidential/,
  };
  for (const [transport, message] of Object.entries(mistakes))
    await t.throwsAsync(startNode({ ...options, transport }), { message });
});

test('maps: a circular value is refused with the place of its cycle', async (t) => {
  await using node = await startNode(member().options);
  const order = { items: [] as object[] };
  order.items.push({ parent: order });
  await t.throwsAsync(node.maps.config.set('key', { order }), {
    message: /^value\.order\.items\[0\]\.parent is circular/,
  });
});
