// The controls of a release are the parts of its API that no declaration shows: admin routes, commands, and their fields and flags.
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { mock } from 'node:test';
import { pathToFileURL } from 'node:url';

const load = (...path) => import(pathToFileURL(join(...path)));

async function routesOf(folder) {
  const { allRoutes } = await load(folder, 'dist/routes/all-routes.js');
  return allRoutes().flatMap(({ method, path, fields = [] }) => [
    `${method} ${path}`,
    ...fields.map((field) => `${method} ${path} ${field}`),
  ]);
}

/** Resolves to the root of the tree of commands, which the package does not export. */
async function programOf(folder) {
  const { Command } = await load(createRequire(join(folder, 'package.json')).resolve('commander'));
  const { runCli } = await load(folder, 'dist/index.js');
  const parsing = mock.method(Command.prototype, 'parseAsync', async () => {}, { times: 1 });
  await runCli([]);
  return parsing.mock.calls[0].this;
}

/** Leaves out the hidden commands, which only paxakos itself starts. */
function usesOf(command, before = '') {
  const visible = command.createHelp().visibleCommands(command);
  const flags = command.options.flatMap(({ short, long, required }) =>
    [short, long].filter(Boolean).map((flag) => (required ? `${flag} VALUE` : flag)),
  );
  const places = command.registeredArguments.map((_, at) => `ARGUMENT ${at + 1}`);
  return [command.name(), ...command.aliases()].flatMap((name) => [
    before + name,
    ...[...places, ...flags].map((each) => `${before}${name} ${each}`),
    ...command.commands.filter((each) => visible.includes(each)).flatMap((each) => usesOf(each, `${before}${name} `)),
  ]);
}

/** Resolves to one line for each control of a built workspace, such as `GET /api/locks prefix` or `paxakos serve --id VALUE`. */
export async function controlsOf(workspace) {
  const routes = await routesOf(join(workspace, 'packages/admin'));
  return [...routes, ...usesOf(await programOf(join(workspace, 'packages/cli')))];
}
