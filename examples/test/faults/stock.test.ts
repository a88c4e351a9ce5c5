// Goal: the program in the guide to createNode works without changes, and so do the commands around it. Method: real processes, on free ports.
import { until } from '@paxakos/testing';
import test from 'ava';
import { changedProgram, commandsOf, StockFolder, type StockNode } from '../stock-folder.ts';

test('stock sample: runs on three nodes, survives a kill, and accepts a fourth voter', async (t) => {
  const folder = await StockFolder.create(t);
  const commands = await commandsOf('docs/guides/create-node.md', 'Your own state on three nodes');
  const starts = commands.filter(({ line }) => line.startsWith('node stock.ts'));
  const [a, b, c] = (await folder.run(starts)) as [StockNode, StockNode, StockNode];
  const totals = await Promise.all([a, b, c].map((node) => node.putApples(3)));
  t.deepEqual(
    totals.sort((x, y) => x - y),
    [3, 6, 9],
    'each of the three nodes has added three apples to the shared state',
  );

  await a.kill();
  t.is(await b.putApples(3), 12);
  const again = await folder.start('node stock.ts a 7101');
  t.is(await again.putApples(3), 15);

  const [d] = (await folder.run(await commandsOf('docs/guides/create-node.md', 'Add a fourth node'), again)) as [
    StockNode,
  ];
  await d.votes();
  t.is(await d.putApples(3), 18);
  await b.kill();
  t.is(await c.putApples(3), 21, 'b is dead, so the other three of four members must vote, including the new one');
  t.deepEqual(await Promise.all([again.end(), c.end(), d.terminate()]), [0, 0, 0]);
});

test('stock sample: the backup of a node that is behind fails or is current, and restores the cluster', async (t) => {
  const folder = await StockFolder.create(t);
  const section = ['docs/guides/create-node.md', 'Back up and restore'] as const;
  // The helper waits for a result after each line, so it gets the function and its call as one line.
  const lines = (await commandsOf(...section)).map(({ line }) => line);
  const backup = [{ kind: 'js', line: lines.join(' ') }] as const;
  const start = (id: string): Promise<StockNode> => folder.start(`node stock.ts ${id} ${7101 + 'abc'.indexOf(id)}`);
  const [a, b, c] = await Promise.all([start('a'), start('b'), start('c')]);
  await c.putApples(1);
  await c.kill();
  t.is(await a.putApples(50), 51);
  await Promise.all([a.kill(), b.kill()]);

  const behind = await start('c');
  await t.throwsAsync(folder.run(backup, behind), { message: /PAXAKOS_NO_QUORUM/ });
  t.notRegex(await folder.shell('ls'), /backup/);
  const other = await start('a');
  await until('the backup succeeds', () => folder.run(backup, behind).then(Boolean, () => false));
  await Promise.all([behind.kill(), other.kill()]);

  for (const id of 'abc') await folder.loseDisk(id);
  const restoring = await changedProgram(t, ...section);
  await folder.edit(() => restoring);
  const [restored] = await Promise.all([start('a'), start('b'), start('c')]);
  t.is(await restored.putApples(0), 51);
});
