// Goal: an invalid bus address is reported in one line. Method: run the program.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '@paxakos/servers';
import { ApplicationFolder, dataFolder } from '@paxakos/testing';
import test from 'ava';
import { DemoRun, refusal } from '../demo-run.ts';
import { ran } from '../run-command.ts';

test.serial('H127 serve: refuses an open bus, and starts with the key of paxakos key', async (t) => {
  const [data, file, port] = [dataFolder(t), join(dataFolder(t), 'bus.key'), await freePort()];
  const serve = [
    'serve',
    '--id=pod-0',
    `--service=localhost:${port}`,
    '--replicas=1',
    '--admin-port=0',
    '--data',
    data,
  ];
  const open = new DemoRun(t, serve);
  // A member that starts prints its address, and would never end.
  open.process.stdout?.once('data', () => open.process.kill());
  t.is(await open.ended(), 2);
  t.regex(open.err, /^paxakos: --bus would listen at tcp:\/\/0\.0\.0\.0:\d+ without a key.* add \?keyFile=bus\.key to/);
  t.deepEqual(readdirSync(data), []);

  t.like(await ran(t, ['key', file]), { code: 0, out: '' });
  const key = readFileSync(file, 'utf8');
  t.regex(key, /^[0-9a-f]{64}\n$/);
  t.is(statSync(file).mode & 0o077, 0);
  t.like(await ran(t, ['key', file]), { code: 6 });
  t.is(readFileSync(file, 'utf8'), key);
  const run = new DemoRun(t, [...serve, '--json', `--bus=tcp://0.0.0.0:${port}?keyFile=${file}`]);
  await run.printed();
  t.like(JSON.parse(run.out), { id: 'pod-0' });
});

test.serial('demo: rejects an invalid or unsuitable bus address in one line', async (t) => {
  t.regex(
    await refusal(t, 2, ['--bus', 'nonsense']),
    /--bus cannot be used: address is "nonsense": pass a bus address/,
  );
  t.regex(await refusal(t, 2, [], { PAXAKOS_BUS: 'nonsense' }), /PAXAKOS_BUS cannot be used: address is "nonsense"/);
  t.regex(await refusal(t, 2, ['--bus', 'memory:']), /address is "memory:": each node is a process of its own: use/);
  t.regex(await refusal(t, 2, ['--bus', 'nats://me:secret@host:port']), /--bus cannot be used: address/);
  t.regex(
    await refusal(t, 2, ['--bus', 'foo://me:secret@host']),
    /: address has the unknown scheme "foo": pass a bus address/,
  );
  const port = await freePort();
  t.regex(await refusal(t, 1, ['--bus', `tcp://n1@127.0.0.1:${port}`]), /node is "n[23]": add this node, as/);
});

test.serial('demo: if the package for a bus is missing, prints the command that installs it', (t) => {
  const application = new ApplicationFolder(t, ['.', 'node_modules/paxakos']);
  const { status, stderr } = application.cli('demo', '--once', '--bus', 'nats://me:secret@127.0.0.1:4222');
  t.is(status, 1);
  t.is(
    stderr,
    'paxakos demo: --bus cannot be used: the package for nats: addresses is not installed: install @paxakos/transport-nats from the same source as @paxakos/core (see docs/packages.md)\n',
  );
});
