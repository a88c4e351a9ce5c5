// The options with which a command finds a member.
import type { ProbeAnswer } from '@paxakos/admin';
import { cleanSetting } from '@paxakos/settings';
import { hostText } from '@paxakos/settings/internal';
import type { Command } from 'commander';
import { addPath, addSwitch, addText } from '../cli/options.ts';
import { millisecondsOf, secretOf, settingOf } from '../cli/settings.ts';
import { UsageError } from '../command-error.ts';
import type { OutputArguments } from '../terminal/output.ts';
import { AdminClient } from './admin-client.ts';
import { accessTo } from './directory-access.ts';

/** The port at which `serve` and `dev` listen by default. */
export const adminPortDefault = 7_401;
const urlDefault = `http://127.0.0.1:${adminPortDefault}`;
/** With several URLs, a command waits this many milliseconds for a member that is ready. */
const choiceMs = 3_000;

/** The values of the options that `addToken` adds. */
export interface TokenArguments {
  readonly token?: string;
  readonly tokenFile?: string;
}

/** The values of the options that `addConnection` adds. */
export interface ConnectionArguments extends OutputArguments, TokenArguments {
  readonly url?: string;
  readonly data?: string;
  readonly member?: string;
  readonly timeout?: string;
  /** True if the user accepts data that may be out of date. Only commands that read have this option. */
  readonly stale?: boolean;
}

export function addToken(command: Command): void {
  addText(
    command,
    '--token <TOKEN>',
    'Secret of the admin endpoint. Other users can read it here, so prefer PAXAKOS_TOKEN',
  );
  addPath(command, '--token-file <FILE>', 'File with that secret (Default: PAXAKOS_TOKEN_FILE)');
}

export function tokenOf({ token, tokenFile }: TokenArguments): string | undefined {
  const setting = secretOf('--token', token, tokenFile);
  if (setting === undefined || /^[ -~]{1,1024}$/.test(setting.text)) return setting?.text;
  throw new UsageError(`the token in ${setting.name} is unusable: use one line of at most 1,024 ASCII characters`);
}

/** Adds a command that talks to a member. `usage` is its name, followed by its arguments. */
export function addClusterCommand(parent: Command, usage: string, description: string): Command {
  const command = parent.command(usage).description(description);
  const url = 'Admin endpoint of a member, or several with commas between them';
  addText(command, '--url <URL>', `${url} (Default: PAXAKOS_URL, or else ${urlDefault})`);
  // `--data` does not default to PAXAKOS_DATA. That variable is set in the container of `paxakos serve`, where commands must use the URL.
  addPath(command, '--data <DIR>', 'Directory of replicas or of a stopped member, instead of --url and a token');
  addPath(command, '--member <FILE>', 'With --data of a stopped member: its member module, for a state of its own');
  addToken(command);
  addText(command, '--timeout <10s>', 'Time limit for the answer (Default: 10s; 2m for long changes)');
  addSwitch(command, '--json', 'Print JSON');
  return command;
}

/** Adds a command that only reads. `staleHelp` describes its `--stale`. */
export function addReadingCommand(
  parent: Command,
  usage: string,
  description: string,
  staleHelp = 'With --data of a stopped member of several: accept its old data',
): Command {
  const command = addClusterCommand(parent, usage, description);
  addSwitch(command, '--stale', staleHelp);
  return command;
}

/** The help for `--stale` of a command that otherwise needs a majority, also on a running member. */
export const withoutMajority = 'Accept an old answer, which needs no majority, or that of a stopped member of several';

/**
 * Returns the default URL: where `paxakos serve` would listen, given the environment variables of this process. So a command that runs in the
 * container of `paxakos serve` finds that member.
 */
function localUrl(): string {
  const host = settingOf('--admin-host', undefined)?.text.replace(/^\[(.*)\]$/, '$1') ?? '';
  const port = settingOf('--admin-port', undefined)?.text ?? '';
  const isAnyHost = /^[0.:]*$/.test(host);
  // Ignore a port that is no number: Kubernetes sets PAXAKOS_ADMIN_PORT to a URL if a Service is called paxakos-admin.
  return `http://${hostText(isAnyHost ? '127.0.0.1' : host, Number(port) > 0 ? port : adminPortDefault)}`;
}

/** Returns a client for each URL of `--url`, or with `--data` a single client for that directory. */
export function clientsOf(
  given: ConnectionArguments,
  timeoutMsDefault = 10_000,
  token: string | undefined = tokenOf(given),
): readonly [AdminClient, ...AdminClient[]] {
  const { name, text } = settingOf('--url', given.url) ?? { name: '--url', text: localUrl() };
  const timeoutMs = millisecondsOf('--timeout', given.timeout) ?? timeoutMsDefault;
  if (given.data !== undefined) {
    if (given.url !== undefined) throw new UsageError('--url and --data are both set: use one of them');
    return [new AdminClient(accessTo(given.data, given.member, given.stale === true), undefined, timeoutMs)];
  }
  if (given.member !== undefined) throw new UsageError('--member needs --data: a running member has its module');
  const clientOf = (url: string): AdminClient => {
    if (URL.canParse(url) && /^https?:$/.test(new URL(url).protocol)) return new AdminClient(url, token, timeoutMs);
    throw new UsageError(`${name} is ${text}: use the URL of a node, such as ${urlDefault}`);
  };
  const [first = '', ...others] = text.split(',').map(cleanSetting);
  return [clientOf(first), ...others.map(clientOf)];
}

/** Resolves to a client for the member that is ready first. If none is ready, chooses one that answers. */
export async function connect(given: ConnectionArguments, timeoutMsDefault?: number): Promise<AdminClient> {
  return readyClient(clientsOf(given, timeoutMsDefault));
}

/**
 * Like `connect`, for a command that reads only to prepare a change. It does not demand `--stale` for the directory of a stopped member of a larger
 * cluster. Old data does no harm there, because such a member refuses the change anyway.
 */
export function connectForChange(given: ConnectionArguments, timeoutMsDefault?: number): Promise<AdminClient> {
  return connect({ ...given, stale: true }, timeoutMsDefault);
}

/** Resolves to the client whose member is the first to report that it is ready. If none does, chooses one that answers, or else the first. */
export async function readyClient(clients: readonly [AdminClient, ...AdminClient[]]): Promise<AdminClient> {
  if (clients.length === 1) return clients[0];
  const chosen = new AbortController();
  const answering = new Set<AdminClient>();
  const ready = async (client: AdminClient): Promise<AdminClient> => {
    const { isOk } = await client.probe<ProbeAnswer>('/readyz', { timeoutMs: choiceMs, signal: chosen.signal });
    answering.add(client);
    if (!isOk) throw new Error('not ready');
    return client;
  };
  const client = await Promise.any(clients.map(ready)).catch(() => clients.find((each) => answering.has(each)));
  chosen.abort();
  return client ?? clients[0];
}

/** The default time limit of a change that waits for other members, in milliseconds. */
export const longMs = 120_000;
