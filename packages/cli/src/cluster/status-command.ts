import { setTimeout as sleep } from 'node:timers/promises';
import type { CanStopAnswer, ClusterStatus, ProbeAnswer } from '@paxakos/admin';
import { showPath } from '@paxakos/settings/internal';
import type { Command } from 'commander';
import { addSwitch, addText } from '../cli/options.ts';
import { millisecondsOf, settingOf } from '../cli/settings.ts';
import { CommandError, exitCodes, UsageError } from '../command-error.ts';
import { demoNodesIn, isDemoRunning, printDemoStatus } from '../demo/demo-status.ts';
import { print, say } from '../terminal/output.ts';
import { withProgress } from '../terminal/progress.ts';
import { type AdminClient, clientCodes } from './admin-client.ts';
import { addClusterCommand, type ConnectionArguments, clientsOf, connect } from './connection.ts';
import { checkOfReplicas, isOfReplicas } from './directory-socket.ts';
import { hasThrown, statusLines } from './status-view.ts';

interface StatusArguments extends ConnectionArguments {
  readonly watch?: boolean;
  readonly canStop?: string;
}

const watchMs = 1_000;
const readyPollMs = 200;

/** Adds `paxakos status` and `paxakos ready`. */
export function addStatusCommands(program: Command): void {
  const status = addClusterCommand(
    program,
    'status',
    'Shows all members. Exits 0 only if all answer, a majority votes, and no handler has thrown',
  );
  addSwitch(status, '--watch', 'Keep showing the members until Ctrl-C');
  addText(status, '--can-stop <ID>', 'Exit 0 only if the cluster keeps its majority without this member');
  status.action(async (given: StatusArguments) => {
    const { canStop, watch = false } = given;
    if (canStop !== undefined && watch)
      throw new UsageError('--can-stop and --watch cannot be combined: use one of them');
    if (canStop !== undefined) await printCanStop(canStop, given);
    else await (watch ? watchStatus(given) : printStatus(given));
  });
  const ready = addClusterCommand(program, 'ready', 'Exits 0 only if /readyz of each URL succeeds');
  addText(ready, '--wait <2m>', 'Keep asking for this long');
  ready.action(printReady);
}

async function printStatus(given: StatusArguments): Promise<void> {
  const { data, json = false } = given;
  const url = settingOf('--url', given.url);
  if (
    data === undefined ? url === undefined && (await isDemoRunning()) : given.url === undefined && !isOfReplicas(data)
  )
    return await printDemoStatus(await demoNodesIn(data), json);
  const client = await connect(given);
  try {
    const cluster = await client.get<ClusterStatus>('/api/cluster');
    print(given, cluster, statusLines(cluster));
    const isWhole = cluster.hasMajority && cluster.members.every(({ isReachable }) => isReachable);
    process.exitCode = isWhole && !cluster.members.some(hasThrown) ? 0 : exitCodes.failed;
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    // The URL may belong to a node of `paxakos demo`, which has other routes.
    if (error.code === clientCodes.noEndpoint) await printDemoStatus([{ name: client.url, url: client.url }], json);
    else if (error.code !== clientCodes.unreachable) throw error;
    else {
      print(given, unreachable(client, error, exitCodes.failed), [`${client.url}  unreachable`]);
      process.exitCode = exitCodes.failed;
    }
    if (process.exitCode !== 0) throw new CommandError(error.message, { cause: error, isPrinted: true });
  }
}

function unreachable({ url }: AdminClient, { code, message }: CommandError, exitCode?: number): object {
  return { id: url, status: 'unreachable', error: { code, message, exitCode } };
}

async function printCanStop(id: string, given: ConnectionArguments): Promise<void> {
  const answer = await (await connect(given)).get<CanStopAnswer>('/api/can-stop', { id });
  print(given, answer, [`${answer.id} ${answer.canStop ? 'can' : 'must not'} stop: ${answer.reason}`]);
  process.exitCode = answer.canStop ? 0 : exitCodes.failed;
}

/** In a terminal, redraws the screen. Otherwise, prints the status whenever it has changed. Keeps polling during an outage. */
async function watchStatus(given: ConnectionArguments): Promise<never> {
  const isScreen = process.stdout.isTTY && given.json !== true && process.env.TERM !== 'dumb';
  for (let shown = ''; ; await sleep(watchMs)) {
    const client = await connect(given);
    const [value, lines] = await client.get<ClusterStatus>('/api/cluster').then(
      (cluster) => [cluster, statusLines(cluster)] as const,
      (error: unknown) => {
        if (!(error instanceof CommandError) || error.exitCode !== exitCodes.unavailable) throw error;
        return [unreachable(client, error), [error.message]] as const;
      },
    );
    if (lines.join('\n') === shown) continue;
    shown = lines.join('\n');
    if (isScreen) process.stdout.write('\u001b[H\u001b[J');
    print(given, value, [...lines, '']);
  }
}

async function printReady(given: ConnectionArguments & { readonly wait?: string }): Promise<void> {
  const timeoutMs = millisecondsOf('--timeout', given.timeout) ?? 5_000;
  const end = performance.now() + (millisecondsOf('--wait', given.wait, 0) ?? 0);
  const { data, url } = given;
  if (data !== undefined && url === undefined) {
    await withProgress(() => `waiting for a replica to use ${showPath(data)}`, untilOfReplicas(data, end));
    checkOfReplicas(data);
  }
  const clients = clientsOf(given);
  let members: Awaited<ReturnType<typeof readinessOf>>[] = [];
  const problems = (): string[] => members.flatMap(({ url, problems }) => problems.map((each) => `${url}: ${each}`));
  const ask = async (): Promise<void> => {
    for (; ; await sleep(readyPollMs)) {
      members = await Promise.all(clients.map((client) => readinessOf(client, timeoutMs)));
      if (problems().length === 0 || performance.now() >= end) return;
    }
  };
  await withProgress(() => `waiting for ${problems()[0] ?? 'an answer'}`, ask());
  const isReady = problems().length === 0;
  print(given, { isReady, members }, [isReady ? 'ready' : 'not ready']);
  for (const problem of problems()) say(problem);
  process.exitCode = isReady ? 0 : exitCodes.failed;
}

/** Waits until a replica has set up the directory. A script may run `paxakos ready` right after it has started the first replica. */
async function untilOfReplicas(directory: string, end: number): Promise<void> {
  while (!isOfReplicas(directory) && performance.now() < end) await sleep(readyPollMs);
}

async function readinessOf(
  client: AdminClient,
  timeoutMs: number,
): Promise<{ url: string; problems: readonly string[] }> {
  const problems = await client.probe<Partial<ProbeAnswer & { message: string }>>('/readyz', { timeoutMs }).then(
    ({ isOk, checks, message = 'this is no admin endpoint' }) =>
      isOk === true ? [] : (checks?.flatMap((check) => (check.isOk ? [] : (check.message ?? check.name))) ?? [message]),
    (error: CommandError) => [error.message],
  );
  return { url: client.url, problems };
}
