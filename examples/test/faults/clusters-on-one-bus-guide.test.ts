// Goal: the commands in the guide to clusters on one bus do what the guide says. Method: run two clusters in real processes on one NATS
// server.
import { natsServer } from '@paxakos/servers';
import test from 'ava';
import { changedProgram, commandsOf, StockFolder } from '../stock-folder.ts';

const guide = 'docs/guides/clusters-on-one-bus.md';
const heading = 'Start two clusters';

test('clusters guide: two clusters with the same node ids share a bus, and a directory remembers its cluster name', async (t) => {
  await using nats = await natsServer();
  const program = (await changedProgram(t, guide, heading)).replace('nats://127.0.0.1:4222', nats.url);
  const commands = await commandsOf(guide, heading);
  const [put = '', showId = ''] = commands.filter(({ kind }) => kind === 'js').map(({ line }) => line);
  const startCluster = async (name: string) => {
    const folder = await StockFolder.create(t);
    await folder.edit(() => program.replace('north', name));
    const nodes = await folder.run(commands.filter(({ kind }) => kind === 'sh'));
    const [a] = nodes;
    if (a === undefined) return t.fail('the guide starts no node');
    await a.appends();
    t.regex(await a.type(put), /^3$/m, name);
    return { folder, nodes, a, id: /[0-9a-f]{32}/.exec(await a.type(showId))?.[0] };
  };
  const north = await startCluster('north');
  const south = await startCluster('south');
  t.not(north.id, south.id);
  t.is(await north.a.putApples(1), 4, 'north has not applied the entry of south');
  for (const node of [...north.nodes, ...south.nodes]) t.is(await node.end(), 0);

  await north.folder.edit(() => program.replace('north', 'west'));
  await t.throwsAsync(north.folder.start('node stock.ts a 7101'), { message: /PAXAKOS_STORAGE_FOREIGN/ });
});
