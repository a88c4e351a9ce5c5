// Goal: an invalid bus address is reported in one line. Method: run the program.
import { freePort } from '@paxakos/servers';
import { ApplicationFolder } from '@paxakos/testing';
import test from 'ava';
import { refusal } from '../demo-run.ts';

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
