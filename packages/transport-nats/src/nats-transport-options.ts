import { InvalidError } from '@paxakos/core/contracts';
import { checkPlain } from '@paxakos/core/internal';
import { checkedInteger } from '@paxakos/core/plugin-kit';
import { cleanSecret, cleanSetting, hasInvisible, showText } from '@paxakos/settings';
import type { BusConnection } from './bus-connection.ts';
import { type ClientOptions, clientOptionNames } from './client-options.ts';

/** The options of `natsTransport`. Any option not listed here is passed to the NATS client. */
export interface NatsTransportOptions extends ClientOptions {
  /**
   * An open connection from `@nats-io/transport-node` or from the older `nats` package. It cannot be combined with NATS client options. The
   * transport never closes this connection.
   * @defaultValue none; the transport creates and closes its own connection
   */
  readonly connection?: BusConnection;
  /**
   * The first part of every subject: one or more words, joined by dots. A word consists of letters, digits, `-` and `_`. The
   * prefix has at most 255 characters, and must be the same on every node.
   * @defaultValue `'paxakos'`
   */
  readonly prefix?: string;
  /**
   * The maximum size of a frame, in bytes. If the server's limit minus 1,024 bytes is lower, that value applies instead.
   * @defaultValue the server's limit minus 1,024 bytes
   */
  readonly frameBytesMax?: number;
  /**
   * The maximum number of sent bytes that the server has not acknowledged yet. Beyond this limit, frames are dropped.
   * @defaultValue 32 MiB
   */
  readonly queueBytesMax?: number;
  /**
   * The maximum time that `open` spends trying to reach a server, in milliseconds.
   * @defaultValue 10,000
   */
  readonly openMsMax?: number;
  /**
   * Allows a server beyond loopback without a login or a client certificate. Whoever reaches that server can read and change all data.
   * @defaultValue false
   */
  readonly insecure?: boolean;
}

/** The checked options, with all defaults filled in. */
export interface ResolvedNatsOptions extends Required<Omit<NatsTransportOptions, keyof ClientOptions | 'connection'>> {
  readonly connection: BusConnection | undefined;
  readonly client: ClientOptions;
}

const int32Max = 2 ** 31 - 1;

const methods = ['publish', 'subscribe', 'flush', 'status', 'isClosed', 'closed', 'close'] as const;

function checkConnection(connection: BusConnection, client: ClientOptions): void {
  if (typeof connection !== 'object' || methods.some((name) => typeof connection?.[name] !== 'function')) {
    throw new InvalidError(
      'connection',
      undefined,
      'pass a connection from connect() of @nats-io/transport-node or nats',
      'is not a NATS connection',
    );
  }
  const [other] = Object.keys(client);
  if (other !== undefined) {
    // The message does not contain the value, because it may be a secret.
    throw new InvalidError(
      other,
      undefined,
      'set it when you create the connection',
      'cannot be combined with connection',
    );
  }
}

/** Returns an address without its credentials. */
function withoutLogin(address: string): string {
  return address.replace(/^(\w[\w+]*:\/\/)?.*@/s, '$1…@');
}

const form = 'pass an address such as nats://127.0.0.1:4222, or an array of addresses';

/** Returns the cleaned addresses. An item may itself be a comma-separated list, such as the value of an environment variable. */
function checkedServers(servers: ClientOptions['servers']): string[] {
  const all = [servers].flat().flatMap<unknown>((item) => (typeof item === 'string' ? splitServers(item) : [item]));
  if (all.length === 0) throw new InvalidError('servers', servers, form);
  for (const server of all) {
    if (typeof server !== 'string' || server === '') throw new InvalidError('servers', server, form);
    // The client would silently ignore a password in an address, and any scheme other than `nats`.
    if (server.includes('@')) {
      throw new InvalidError(
        'servers',
        withoutLogin(server),
        'remove the login, and set the options user and pass, or the option token',
      );
    }
    const scheme = /^(.*):\/\//.exec(server)?.[1] ?? 'nats';
    if (scheme === 'tls') throw new InvalidError('servers', server, 'write nats://, and set tls, for example to {}');
    if (scheme !== 'nats' || hasInvisible(server))
      throw new InvalidError('servers', server, form, `is ${showText(server)}`);
    // The message does not contain the value, because a parameter may be a secret.
    if (/[?#]|\/./.test(server.replace('nats://', '')))
      throw new InvalidError(
        'servers',
        undefined,
        'remove them, and use options such as prefix',
        'has a path or parameters',
      );
  }
  return all as string[];
}

function splitServers(list: string): readonly string[] {
  // A comma may be part of a password, which the error must not show.
  const items = list.includes('@') ? [list] : cleanSetting(list).split(',');
  return items.map((item) => cleanSetting(item).replace(/^nats:/i, 'nats:'));
}

function checkNames(client: object): void {
  for (const name of Object.keys(client)) {
    if (!Object.hasOwn(clientOptionNames, name)) {
      // The message does not contain the value, because it may be a secret.
      throw new InvalidError(name, undefined, 'see the README of @paxakos/transport-nats', 'is not an option');
    }
  }
}

/** Returns the options with all defaults filled in. Throws an `InvalidError` that names an invalid option. */
export function resolveOptions(options: NatsTransportOptions): ResolvedNatsOptions {
  checkPlain('natsTransport', options, ['connection']);
  const {
    connection,
    prefix: givenPrefix = 'paxakos',
    frameBytesMax = int32Max,
    queueBytesMax = 32 * 1024 * 1024,
    openMsMax = 10_000,
    insecure = false,
    ...client
  } = options;
  const prefix = typeof givenPrefix === 'string' ? cleanSetting(givenPrefix) : givenPrefix;
  if (typeof prefix !== 'string' || prefix.length > 255 || !/^[\w-]+(\.[\w-]+)*$/.test(prefix)) {
    throw new InvalidError(
      'prefix',
      prefix,
      'pass words of letters, digits, - and _, joined by dots, such as paxakos.orders',
    );
  }
  for (const [name, value] of Object.entries({ frameBytesMax, queueBytesMax, openMsMax }))
    checkedInteger(name, value, 1, int32Max);
  if (typeof insecure !== 'boolean') throw new InvalidError('insecure', insecure, 'pass true or false');
  checkNames(client);
  if (connection !== undefined) checkConnection(connection, client);
  if (client.servers !== undefined) client.servers = checkedServers(client.servers);
  for (const name of ['user', 'pass', 'token'] as const) {
    const given = client[name];
    if (typeof given === 'string') client[name] = cleanSecret(given);
  }
  return { connection, prefix, frameBytesMax, queueBytesMax, openMsMax, insecure, client };
}
