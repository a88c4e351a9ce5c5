// Goal: the change of the program in the reference of versions does what that page says. Method: restart real processes one at a time with the
// changed program, and append entries after each restart.
import { readFileSync } from 'node:fs';
import test from 'ava';
import { changedProgram, type PageCommand, StockFolder, type StockNode } from '../stock-folder.ts';

const page = 'docs/reference/versions.md';
const [, append = ''] =
  /`(await node\.append\(.*?\))`/.exec(readFileSync(new URL(`../../../../${page}`, import.meta.url), 'utf8')) ?? [];

/** Three nodes that are restarted one at a time. */
class StockCluster {
  readonly #folder: StockFolder;
  readonly nodes: Map<string, StockNode> = new Map();

  constructor(folder: StockFolder) {
    this.#folder = folder;
  }

  /** Runs a command that starts a node. If the node is running already, stops it first. */
  async restart({ line }: PageCommand): Promise<StockNode> {
    const id = line.split(' ')[2] ?? '';
    await this.nodes.get(id)?.end();
    const node = await this.#folder.start(line);
    this.nodes.set(id, node);
    return node;
  }
}

test('upgrades guide: nodes restart one at a time, and refuse a new type of entry until every node is upgraded', async (t) => {
  const folder = await StockFolder.create(t);
  const cluster = new StockCluster(folder);
  const founders = ['a 7101', 'b 7102', 'c 7103'].map((args) => `node stock.ts ${args}`);
  await Promise.all(founders.map((line) => cluster.restart({ kind: 'sh', line })));
  let apples = 1;
  // On a starved machine, the first election can take longer than the 30 s of an append.
  await cluster.nodes.get('a')?.appends();
  t.is(await cluster.nodes.get('a')?.putApples(1), apples);
  const upgrade = async (command: PageCommand): Promise<StockNode> => {
    const node = await cluster.restart(command);
    await node.votes();
    apples += 1;
    await node.appends();
    t.is(await node.putApples(1), apples, command.line);
    return node;
  };

  const program = await changedProgram(t, page, 'Add a type of entry');
  await folder.edit(() => program);
  const restarts = founders.toReversed().map((line): PageCommand => ({ kind: 'sh', line }));
  for (const [index, command] of restarts.entries()) {
    const node = await upgrade(command);
    if (index === restarts.length - 1) break;
    await t.throwsAsync(node.type(append), { message: /PAXAKOS_UPGRADE/ });
    t.regex(await node.type('node.versions.lowest'), /^1$/m);
  }
  for (const node of cluster.nodes.values()) {
    await node.type(append);
    t.regex(await node.type('node.versions.lowest'), /^2$/m);
  }
  t.is(await cluster.nodes.get('a')?.putApples(1), 1, 'the apples were cleared');
  for (const node of cluster.nodes.values()) t.is(await node.end(), 0);
});
