import type { Command } from 'commander';
import { addPath, addSwitch, addText } from '../cli/options.ts';
import { addToken, adminPortDefault } from '../cluster/connection.ts';
import { ignoredSignals } from '../locked/signals.ts';
import type { OutputArguments } from '../terminal/output.ts';
import type { DevArguments } from './dev.ts';
import { type ServeArguments, settingsOf } from './serve-settings.ts';

const rulesHelp = 'JSON file with the rules that authorize clients (Default: they may do everything)';

function handleSignals(): void {
  const ignoresHangUp = ignoredSignals().includes('SIGHUP');
  process.on('SIGHUP', () => ignoresHangUp || process.kill(process.pid, 'SIGTERM'));
  // Ignore SIGUSR1, which tools that rotate logs send. Without a listener, Node.js would open its debugger to every user of the machine.
  process.on('SIGUSR1', () => {});
}

/** Adds `paxakos serve` and `paxakos dev`. Each loads the library only if it runs. */
export function addServeCommands(program: Command): void {
  const serve = program
    .command('serve')
    .description('Runs a member with locks, elections, maps, schedules and presence for clients');
  addText(serve, '--id <ID>', 'Id of this member');
  addText(
    serve,
    '--members <LIST>',
    'Founders, such as a=tcp://10.0.0.1:7000,b=…; or a,b,c if the bus needs no addresses',
  );
  addText(serve, '--address <ADDRESS>', 'Address of this member on the bus (Default: that in --members)');
  addText(
    serve,
    '--service <HOST:PORT>',
    'Headless Service of a StatefulSet. The id and the members follow from the host name',
  );
  addText(serve, '--replicas <N>', 'With --service: number of founders (Default: 3)');
  addText(
    serve,
    '--bus <ADDRESS>',
    'Bus, such as tcp://0.0.0.0:7000?keyFile=bus.key or nats://host:4222 (Default: TCP)',
  );
  addPath(serve, '--bus-file <FILE>', 'File with that address, if it has a password');
  addPath(serve, '--data <DIR>', 'Directory of this member');
  addText(serve, '--cluster <NAME>', 'Name of the cluster (Default: paxakos)');
  addText(
    serve,
    '--admin-host <HOST>',
    'Address of the admin endpoint; any but loopback needs a token (Default: 127.0.0.1)',
  );
  addText(serve, '--admin-port <PORT>', `Port of the admin endpoint (Default: ${adminPortDefault})`);
  addText(serve, '--allowed-hosts <LIST>', 'Further names under which the admin endpoint is reached');
  addToken(serve);
  addPath(
    serve,
    '--member <FILE>',
    'Module that exports the result of defineMember() as member: a state, queries and more',
  );
  addPath(serve, '--rules <FILE>', rulesHelp);
  addText(serve, '--format-version-max <N>', 'Highest format that the cluster may write, to keep a downgrade possible');
  addSwitch(serve, '--json', 'Print the id and the URL as JSON');
  serve.addHelpText('after', '\nEach setting also has a variable: PAXAKOS_ID, PAXAKOS_ADMIN_PORT, and so on.');
  serve.action(async (given: ServeArguments & OutputArguments) => {
    const settings = settingsOf(given);
    await (await import('./serve.ts')).serve(settings, given);
  });

  const dev = program.command('dev').description('Runs a local cluster of three members, with its status page');
  addPath(dev, '--data <DIR>', 'Keep the data in this folder (Default: a temporary one)');
  addText(dev, '--port <PORT>', 'First of three ports for the bus; 0 for any (Default: 7101)');
  addText(
    dev,
    '--admin-port <PORT>',
    `First of three ports for the admin endpoints; 0 for any (Default: ${adminPortDefault})`,
  );
  addToken(dev);
  addPath(dev, '--rules <FILE>', rulesHelp);
  addSwitch(dev, '--json', 'Print the addresses as JSON');
  dev.action(async (given: DevArguments) => (await import('./dev.ts')).dev(given));
  for (const command of [serve, dev]) command.hook('preAction', handleSignals);
}
