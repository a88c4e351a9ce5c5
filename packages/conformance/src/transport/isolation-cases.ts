import { bytesOf, expect, seedOf, until } from './expect.ts';
import {
  type RecordingNode,
  sendUntilReceived,
  type TransportCaseTable,
  type TransportHarness,
} from './transport-harness.ts';

/** Names that have a special meaning for buses, file systems, shells or URLs, or that are nearly identical. */
const oddNames: readonly string[] = [
  'a',
  'A',
  'aa',
  'a.a',
  'a.',
  '.',
  '..',
  'a/a',
  'a a',
  ' ',
  '*',
  '>',
  'a.*',
  'a.>',
  '$SYS',
  '#',
  '%61',
  '"',
  "'",
  '\\',
  '{a}',
  '[a]',
  '?',
  'a:a',
  'a,a',
  'a=a',
  '\u{1f600}',
  '\u00e9',
  'e\u0301',
  '\r\n',
  '\0',
  'x'.repeat(255),
  `${'x'.repeat(254)}y`,
];

/** Pairs of a cluster name and a node id. A transport that simply concatenates the two confuses some of these pairs. */
const ambiguous: readonly (readonly [cluster: string, id: string])[] = [
  ['m', 'n.o'],
  ['m.n', 'o'],
  ['mn', 'o'],
  ['m', 'no'],
  ['m/n', 'o'],
  ['m', 'n/o'],
  ['m:n', 'o'],
  ['m', 'n:o'],
  ['m-n', 'o'],
  ['m', 'n-o'],
];

/** For each pair, sends a frame with a different seed until it arrives. Fails if a node receives any other frame. */
async function eachItsOwn(
  harness: TransportHarness,
  pairs: readonly (readonly [from: RecordingNode, to: RecordingNode])[],
): Promise<void> {
  const holdsOwn = ([, to]: readonly [RecordingNode, RecordingNode], index: number) =>
    to.frames.some((frame) => seedOf(frame) === index + 1);
  const missing = () => pairs.filter((pair, index) => !holdsOwn(pair, index)).map(([, to]) => nameOf(to));
  await until(
    () => missing().length === 0,
    () => `each node receives its frame, whatever its name; none arrived at ${missing().join(' ')}`,
    () => {
      for (const [index, [from, to]] of pairs.entries()) {
        if (!holdsOwn([from, to], index)) from.transport.send([to.info], bytesOf(64, index + 1));
      }
    },
  );
  for (const [from, to] of pairs) await harness.reach(from, to);
  await harness.flush(...(pairs[0] as [RecordingNode, RecordingNode]));
  for (const [index, [, to]] of pairs.entries()) {
    const foreign = to.frames.map(seedOf).find((seed) => seed !== index + 1);
    expect(foreign === undefined, `${nameOf(to)} receives only its own frames; it received one for another name`);
  }
}

const nameOf = ({ info }: RecordingNode) =>
  JSON.stringify(info.id.length > 40 ? `${info.id.slice(0, 40)}...` : info.id);

async function oddIds(harness: TransportHarness): Promise<void> {
  const from = await harness.open('sender');
  const members: RecordingNode[] = [];
  // Opening the nodes one at a time lets each one use its transport's full timeout.
  for (const id of oddNames) members.push(await harness.open(id));
  await eachItsOwn(
    harness,
    members.map((to) => [from, to] as const),
  );
  // This frame is sent to all nodes except one.
  const [left, ...others] = members;
  await sendUntilReceived(from, others, bytesOf(80, 1_000));
  if (left !== undefined) await harness.flush(from, left);
  expect(
    left?.frames.every((frame) => seedOf(frame) !== 1_000) === true,
    'a node that is not in the receiver list receives nothing',
  );
}

async function provenSenders(harness: TransportHarness): Promise<void> {
  const [a, b, c] = await harness.openAll('a', 'b', 'c');
  await sendUntilReceived(a, [b, c], bytesOf(64, 1));
  await sendUntilReceived(b, [a, c], bytesOf(64, 2));
  await a.transport.close();
  const again = await harness.open('a');
  await sendUntilReceived(again, [b, c], bytesOf(64, 3));
  const ids = [a, b, again].map(({ info }) => info.id);
  for (const { frames, senders } of [a, b, c, again]) {
    for (const [index, frame] of frames.entries()) {
      const [sent, told] = [ids[seedOf(frame) - 1], senders[index]];
      expect(told === sent, `a frame is delivered with the id of its sender, ${sent}; the id was ${told}`);
    }
  }
}

async function twoClusters(harness: TransportHarness): Promise<void> {
  const [a1, b1] = await Promise.all([harness.open('a', 'one'), harness.open('b', 'one')]);
  const [a2, b2] = await Promise.all([harness.open('a', 'two'), harness.open('b', 'two')]);
  await harness.meet(a1, b1);
  await harness.meet(a2, b2);
  await eachItsOwn(harness, [
    [a1, b1],
    [a2, b2],
  ]);
  expect(a1.frames.length === 0 && a2.frames.length === 0, 'a frame stays in its cluster');
}

async function manyReceiversStay(harness: TransportHarness): Promise<void> {
  const [a1, b1, c1] = await Promise.all(['a', 'b', 'c'].map((id) => harness.open(id, 'one')));
  const [a2, b2, c2] = await Promise.all(['a', 'b', 'c'].map((id) => harness.open(id, 'two')));
  if (!(a1 && b1 && c1 && a2 && b2 && c2)) return;
  await sendUntilReceived(a1, [b1, c1], bytesOf(50, 1));
  await sendUntilReceived(a2, [b2, c2], bytesOf(50, 2));
  await harness.flush(a1, b1, c1);
  await harness.flush(a2, b2, c2);
  for (const [members, seed] of [[[b1, c1], 1] as const, [[b2, c2], 2] as const])
    for (const { frames } of members)
      expect(
        frames.every((frame) => seedOf(frame) === seed),
        'a frame for several receivers stays in its cluster',
      );
}

async function oddClusters(harness: TransportHarness): Promise<void> {
  const pairs: (readonly [RecordingNode, RecordingNode])[] = [];
  for (const name of oddNames) pairs.push([await harness.open('x', name), await harness.open('y', name)]);
  await eachItsOwn(harness, pairs);
}

async function ambiguousNames(harness: TransportHarness): Promise<void> {
  const pairs = ambiguous.map(([cluster, id], index) =>
    Promise.all([harness.open(`x${index}`, cluster), harness.open(id, cluster)]),
  );
  await eachItsOwn(harness, await Promise.all(pairs));
}

async function restartBeside(harness: TransportHarness): Promise<void> {
  const [a1, b1] = await Promise.all([harness.open('a', 'one'), harness.open('b', 'one')]);
  const [a2, b2] = await Promise.all([harness.open('a', 'two'), harness.open('b', 'two')]);
  await harness.meet(a1, b1);
  await harness.meet(a2, b2);
  await b1.transport.close();
  await harness.meet(a2, b2);
  await harness.meet(a1, await harness.open('b', 'one'));
  await harness.meet(a2, b2);
}

/** Test cases for isolation between nodes and between clusters. A frame is delivered only if the cluster name and node id match exactly. */
export const isolationCases: TransportCaseTable = [
  ['a node id may be any string of up to 255 bytes', oddIds],
  ['a frame is delivered with the id of its sender, even after a restart', provenSenders, ['provesSenders']],
  ['two clusters on one bus never receive anything from each other', twoClusters, ['multiCluster']],
  [
    'two clusters on one bus never receive anything from each other, even if a frame has several receivers',
    manyReceiversStay,
    ['multiCluster'],
  ],
  ['the name of a cluster may be any string of up to 255 bytes', oddClusters, ['multiCluster']],
  ['cluster names and node ids are never confused', ambiguousNames, ['multiCluster']],
  ['a node that restarts does not disturb its namesake in another cluster', restartBeside, ['multiCluster']],
];
