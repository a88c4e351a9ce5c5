import { InvalidError } from '@paxakos/core/contracts';
import { readServerAddress, type ServerAddress, splitAddress } from '@paxakos/settings';

/** The host and the port of a server. */
export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

/** The parts of an address. */
export interface Address {
  readonly isTls: boolean;
  readonly isCluster: boolean;
  readonly username: string | undefined;
  readonly password: string | undefined;
  readonly endpoints: readonly [Endpoint, ...Endpoint[]];
  readonly parameters: ServerAddress['parameters'];
}

const schemes = ['redis', 'rediss', 'redis+cluster', 'rediss+cluster'];
const remedy = 'write redis://[user:password@]host[:port], rediss:// for TLS, or redis+cluster://host:port,host:port';

/** Matches `host:port,password=…`, and the other settings that Azure lists after a host. */
const connectionString = /^[^@,]*,(.*,)?\s*(password|ssl|abortConnect)=/is;

/** Returns the error for a setting that keeps the keys of two applications apart, but not their channels. */
export function sharedChannels(option: string, problem: string, remedy: string): InvalidError {
  const separate =
    'To keep clusters on one server apart, give each its own prefix (an option, or ?prefix=staging in a bus address)';
  return new InvalidError(option, undefined, `${remedy}. ${separate}`, `${problem}, which does not apply to channels`);
}

/** Reads an address that may have these parameters. Throws an `InvalidError` that describes the problem and contains no credentials. */
export function readAddress(option: string, url: unknown, names: readonly string[] = []): Address {
  const rules = { option, schemes, parameters: names, remedy };
  if (connectionString.test(splitAddress(url, rules).rest)) {
    const equivalent = 'for host:port,password=…,ssl=True, write rediss://:PASSWORD@host:port';
    throw new InvalidError(option, undefined, equivalent, 'is a connection string of Azure or .NET');
  }
  const { scheme, user, password, servers, path, parameters } = readServerAddress(url, rules, 6379);
  if (Number(path) !== 0) throw sharedChannels(option, `names the database ${path}`, `remove /${path}`);
  const isCluster = scheme.endsWith('+cluster');
  if (servers.length > 1 && !isCluster) {
    const instead = 'write one host, or redis+cluster:// for a Redis Cluster';
    throw new InvalidError(option, undefined, instead, 'contains several hosts');
  }
  if (user !== undefined && password === undefined)
    throw new InvalidError(`${option}: user`, undefined, 'write user:password@, or :password@', 'has no password');
  const endpoints = servers as Address['endpoints'];
  return {
    isTls: scheme.startsWith('rediss'),
    isCluster,
    username: user || undefined,
    password,
    endpoints,
    parameters,
  };
}
