import { InvalidError } from '@paxakos/core/contracts';
import { checkPlain } from '@paxakos/core/internal';
import { checkedInteger, receiverListBytesMax } from '@paxakos/core/plugin-kit';
import { cleanSetting } from '@paxakos/settings';
import type { Cluster, Redis, RedisOptions } from 'ioredis';
import { type Address, readAddress, sharedChannels } from './address.ts';
import { credentialsOf, type ReadCredentials, type RedisTlsOptions, type Renewable } from './credentials.ts';

/** A `Redis` or a `Cluster` of another copy of `ioredis` than that of this package. TypeScript takes the classes of two versions as different. */
export interface OtherRedisClient {
  readonly isCluster: boolean;
  readonly options: object;
  readonly status: string;
}

/** The options of `redisTransport`. */
export interface RedisTransportOptions {
  /**
   * The address of the server: `redis://[user:password@]host[:port]`, or `rediss://…` for TLS. For a Redis Cluster, use
   * `redis+cluster://host:port,host:port` or `rediss+cluster://…` with some of its servers. A database number must be 0, because
   * all databases share their channels. Use `prefix` instead.
   * @defaultValue `redis://127.0.0.1:6379`
   */
  readonly url?: string;
  /**
   * The user name.
   * @defaultValue the user in `url`, if there is one
   */
  readonly username?: string;
  /**
   * The password, or a function that returns it. The transport calls the function before each connection attempt.
   * @defaultValue the password in `url`, if there is one
   */
  readonly password?: Renewable<string>;
  /**
   * The path of a file that contains the password. The transport reads the file before each connection attempt, and ignores a final line
   * break.
   * @defaultValue none
   */
  readonly passwordFile?: string;
  /**
   * The settings for TLS, such as `{ caFile }`. If they are set, the connection uses TLS.
   * @defaultValue the TLS defaults of Node.js if `url` begins with `rediss`, otherwise no TLS
   */
  readonly tls?: RedisTlsOptions;
  /**
   * The version of the RESP protocol.
   * @defaultValue 3, or 2 if the server supports only that
   */
  readonly protocol?: 2 | 3;
  /**
   * Your application's `ioredis` client, used instead of all the options above. The transport creates its own connections with this
   * client's settings, and never uses or closes the client itself. A client for a Redis Cluster must be connected or connecting.
   * If the client has a `db` or a `keyPrefix`, which do not apply to channels, `prefix` is required.
   */
  readonly client?: Redis | Cluster | OtherRedisClient;
  /**
   * The first part of every channel name. It consists of letters, digits, `-`, `_`, `.` and `:`, and must be the same on every
   * node.
   * @defaultValue `'paxakos'`
   */
  readonly prefix?: string;
  /**
   * The maximum size of a frame, in bytes. It can be up to 512 MiB minus 1,024 bytes. The server sends 64 KiB to a subscriber at a time.
   * The rest of a larger frame waits in an output buffer. The server disconnects any subscriber whose buffer fills up.
   * @defaultValue 64 KiB
   */
  readonly frameBytesMax?: number;
  /**
   * The maximum number of sent bytes that the server has not acknowledged yet. The frames that wait for slow nodes have a separate
   * limit of the same size. Beyond these limits, frames are dropped. The value must be at least `frameBytesMax`.
   * @defaultValue 32 MiB, or `frameBytesMax` if that is larger
   */
  readonly queueBytesMax?: number;
  /**
   * The maximum time that `open` spends trying to reach a server, in milliseconds.
   * @defaultValue 10,000
   */
  readonly openMsMax?: number;
  /**
   * Allows a server beyond loopback without a password or a client certificate. Whoever reaches that server can read and change all data.
   * @defaultValue false
   */
  readonly insecure?: boolean;
}

/** The checked options, with all defaults filled in. */
export interface ResolvedRedisOptions {
  readonly address: Address;
  readonly client: Redis | Cluster | undefined;
  /** The settings of a connection, for the client library. */
  readonly connection: Pick<RedisOptions, 'tls' | 'protocol'>;
  readonly credentials: ReadCredentials;
  readonly prefix: string;
  readonly frameBytesMax: number;
  readonly queueBytesMax: number;
  readonly openMsMax: number;
  /** True if a server beyond loopback is allowed, whatever the settings of `client` are. */
  readonly allowsRemote: boolean;
}

const kibibyte = 1024;
const mebibyte = 1024 * kibibyte;
const int32Max = 2 ** 31 - 1;
const connectionNames = ['url', 'username', 'password', 'passwordFile', 'tls', 'protocol'] as const;
const names: readonly string[] = [
  ...connectionNames,
  'client',
  'prefix',
  'frameBytesMax',
  'queueBytesMax',
  'openMsMax',
  'insecure',
] satisfies (keyof RedisTransportOptions)[];

function checkClient(options: RedisTransportOptions): void {
  const { client } = options;
  if (typeof client !== 'object' || typeof client?.status !== 'string' || typeof client.options !== 'object') {
    throw new InvalidError('client', undefined, 'pass a Redis or a Cluster from ioredis', 'is not an ioredis client');
  }
  const { db, keyPrefix } = client.options as RedisOptions;
  if (options.prefix === undefined && (Number(db ?? 0) !== 0 || Boolean(keyPrefix))) {
    const remedy = "pass the option prefix; a running cluster has prefix: 'paxakos'";
    throw sharedChannels('client', keyPrefix ? 'has a keyPrefix' : `uses the database ${db}`, remedy);
  }
  const other = connectionNames.find((name) => options[name] !== undefined);
  if (other === undefined) return;
  // The message does not contain the value, because it may be a secret.
  throw new InvalidError(other, undefined, 'set it when you create the client', 'cannot be combined with client');
}

function checkConnection({ username, password, tls, protocol }: RedisTransportOptions): void {
  if (username !== undefined && typeof username !== 'string') {
    throw new InvalidError('username', undefined, 'pass a string', 'is not a string');
  }
  if (password !== undefined && typeof password !== 'string' && typeof password !== 'function') {
    throw new InvalidError('password', undefined, 'pass a string, or a function that returns one', 'is not a string');
  }
  if (tls !== undefined && (typeof tls !== 'object' || tls === null)) {
    throw new InvalidError('tls', undefined, 'pass TLS options, such as { ca }, or {}', 'is not an object');
  }
  if (protocol !== undefined && protocol !== 2 && protocol !== 3) {
    throw new InvalidError('protocol', protocol, 'pass 2 or 3');
  }
}

function connectionOf(options: RedisTransportOptions, address: Address): ResolvedRedisOptions['connection'] {
  const { protocol } = options;
  return {
    ...(protocol === undefined ? {} : { protocol }),
    ...(address.isTls || options.tls !== undefined ? { tls: {} } : {}),
  };
}

/** Returns the options with all defaults filled in. `given` replaces `url`. Throws an `InvalidError` that names an invalid option. */
export function resolveOptions(options: RedisTransportOptions, given?: Address): ResolvedRedisOptions {
  checkPlain('redisTransport', options, names);
  const unknown = Object.keys(options).find((name) => !names.includes(name));
  // The message does not contain the value, because it may be a secret.
  if (unknown !== undefined)
    throw new InvalidError(unknown, undefined, `the options are ${names.join(', ')}`, 'is not an option');
  const client = options.client as Redis | Cluster | undefined;
  const { frameBytesMax = 64 * kibibyte, openMsMax = 10_000, insecure = false, tls } = options;
  if (typeof insecure !== 'boolean') throw new InvalidError('insecure', insecure, 'pass true or false');
  if (client !== undefined) checkClient(options);
  checkConnection(options);
  const address = given ?? readAddress('url', options.url ?? 'redis://127.0.0.1:6379');
  const prefix = typeof options.prefix === 'string' ? cleanSetting(options.prefix) : (options.prefix ?? 'paxakos');
  if (typeof prefix !== 'string' || !/^[\w.:-]+$/.test(prefix)) {
    throw new InvalidError('prefix', prefix, 'pass letters, digits, -, _, . and :, such as paxakos:orders');
  }
  // Redis limits a value to 512 MiB, and the list of receivers is part of the value.
  checkedInteger('frameBytesMax', frameBytesMax, 1, 512 * mebibyte - receiverListBytesMax);
  checkedInteger('openMsMax', openMsMax, 1, int32Max);
  const { queueBytesMax = Math.max(32 * mebibyte, frameBytesMax) } = options;
  checkedInteger('queueBytesMax', queueBytesMax, 1, int32Max);
  if (queueBytesMax < frameBytesMax) {
    throw new InvalidError('queueBytesMax', queueBytesMax, `pass at least frameBytesMax, ${frameBytesMax}`);
  }
  const connection = connectionOf(options, address);
  const credentials = credentialsOf(options, address);
  const login = address.password || options.password || options.passwordFile || tls?.cert || tls?.certFile || tls?.pfx;
  const allowsRemote = insecure || Boolean(login);
  return { address, client, connection, credentials, prefix, frameBytesMax, queueBytesMax, openMsMax, allowsRemote };
}
