// Goal: every command in the guide to lost disks does what the guide says. Method: kill real processes, delete their directories, and run
// the commands.
import test, { type ExecutionContext } from 'ava';
import { addedCodeOf, commandsOf, type PageCommand, StockFolder, type StockNode } from '../stock-folder.ts';

const guide = 'docs/guides/lost-disks.md';
const founders = ['node stock.ts a 7101', 'node stock.ts b 7102', 'node stock.ts c 7103'];

async function startedCluster(t: ExecutionContext) {
  const folder = await StockFolder.create(t);
  const [a, b, c] = await Promise.all(founders.map((command) => folder.start(command)));
  if (a === undefined || b === undefined || c === undefined) throw new Error('not all nodes have started');
  t.is(await a.putApples(5), 5);
  return { folder, a, b, c };
}

/** Kills nodes and deletes their directories. */
async function lose(folder: StockFolder, nodes: Readonly<Record<string, StockNode>>): Promise<void> {
  for (const [id, node] of Object.entries(nodes)) {
    await node.kill();
    await folder.loseDisk(id);
  }
}

test('lost disks guide: a node that has lost its disk restarts with an empty directory, and votes again', async (t) => {
  const { folder, a, b, c } = await startedCluster(t);
  await lose(folder, { c });
  const [again] = await folder.run(await commandsOf(guide, 'One disk is lost'));
  await again?.votes();
  await b.kill();
  t.is(await a.putApples(1), 6, 'b is dead, and c votes');
});

test('lost disks guide: if two of three disks are lost, one affected node is forced to vote, and the other one rejoins', async (t) => {
  const { folder, a, b, c } = await startedCluster(t);
  await lose(folder, { b, c });
  const commands = await commandsOf(guide, 'Most disks are lost');
  const isShell = ({ kind }: PageCommand): boolean => kind === 'sh';
  const [second, third] = await folder.run(commands.filter(isShell));
  await second?.applies(1);
  await folder.run(
    commands.filter((command) => !isShell(command)),
    second,
  );
  await third?.votes();
  t.is(await a.putApples(1), 6);
});

test('lost disks guide: if all disks are lost, a new cluster continues from the backup', async (t) => {
  const { folder, a, b, c } = await startedCluster(t);
  const commands = await commandsOf(guide, 'All disks are lost');
  const isShell = ({ kind }: PageCommand): boolean => kind === 'sh';
  await folder.run(
    commands.filter((command) => !isShell(command)),
    a,
  );
  await lose(folder, { a, b, c });
  const option = await addedCodeOf(guide, 'All disks are lost');
  await folder.edit((program) =>
    `import { readFile } from 'node:fs/promises';\n${program}`.replace('createNode({', `createNode({\n${option}`),
  );
  const [first] = await folder.run(commands.filter(isShell));
  t.is(await first?.putApples(1), 6);
});
