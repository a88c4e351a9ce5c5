// Goal: every command for locked directories does what Troubleshooting says. Method: kill real processes, change their directories,
// and run the commands.
import test from 'ava';
import { commandsOf, StockFolder } from '../stock-folder.ts';

const guide = 'docs/troubleshooting.md';
const startA = 'node stock.ts a 7101';

test('locked directories guide: a directory that is in use opens once its holder is killed', async (t) => {
  const folder = await StockFolder.create(t);
  const holder = await folder.start(startA);
  const message = /is in use by process \d+ on .*, which is running or paused: stop the other node/;
  await t.throwsAsync(folder.start(startA), { message });
  await holder.kill();
  await t.notThrowsAsync(folder.start(startA));
});

test('locked directories guide: a directory that may be in use opens once its claim is deleted', async (t) => {
  const folder = await StockFolder.create(t);
  await (await folder.start(startA)).kill();
  await folder.shell('rm stock-data/a/holder.sock');
  // Without the socket, only the process id can prove the end. Here another process has got that id. A new file would look like a copy.
  await folder.shell(
    `claim=$(sed 's/"pid":[0-9]*/"pid":${process.pid}/' stock-data/a/claim-1) && printf %s "$claim" > stock-data/a/claim-1`,
  );
  const message = /may be in use by process .*: make sure that it has ended, and only then delete .*a\/claim-1/;
  await t.throwsAsync(folder.start(startA), { message });
  const commands = await commandsOf(guide, 'The directory may be in use');
  const [show = '', remove = ''] = commands.map(({ line }) => line.replace('data/', 'stock-data/a/'));
  t.regex(await folder.shell(show), /"pid":\d+,"pidSpace":.*"host":.*"boot":/);
  await folder.shell(remove);
  await t.notThrowsAsync(folder.start(startA));
});

test('H98: an idle node fails if its directory is deleted, and votes again after a restart', async (t) => {
  const folder = await StockFolder.create(t);
  const startC = 'node stock.ts c 7103';
  const [a, , c] = await Promise.all([
    folder.start(startA),
    folder.start('node stock.ts b 7102'),
    folder.start(startC),
  ]);
  t.is(await a.putApples(5), 5);
  await c.applies(1);
  await folder.loseDisk('c');
  await c.reaches('node.status', 'failed');
  t.regex(await c.type('node.failure.code'), /PAXAKOS_STORAGE_POISONED/);
  await c.kill();
  await (await folder.start(startC)).votes();
});
