import { readFile } from 'node:fs/promises';
import type { ConnectionOptions } from 'node:tls';
import { InvalidError, TransportError } from '@paxakos/core/contracts';
import { thrownText } from '@paxakos/core/internal';
import { cleanSecret, cleanSetting, escapeText } from '@paxakos/settings';
import type { RedisOptions } from 'ioredis';
import type { Address } from './address.ts';

/** A value, or a function that returns its current version. The transport calls the function before each connection attempt. */
export type Renewable<Value> = Value | (() => Value | Promise<Value>);

/** The TLS options of Node.js. Certificates and keys can also come from functions or files, which are read for each connection. */
export interface RedisTlsOptions extends Omit<ConnectionOptions, 'ca' | 'cert' | 'key'> {
  /** The trusted certificate authorities, in PEM format. */
  readonly ca?: Renewable<ConnectionOptions['ca']>;
  /** The certificate of this client, in PEM format. */
  readonly cert?: Renewable<ConnectionOptions['cert']>;
  /** The private key of this client, in PEM format. */
  readonly key?: Renewable<ConnectionOptions['key']>;
  /** The path of a file to use instead of `ca`. */
  readonly caFile?: string;
  /** The path of a file to use instead of `cert`. */
  readonly certFile?: string;
  /** The path of a file to use instead of `key`. */
  readonly keyFile?: string;
}

type Login = Pick<RedisOptions, 'username' | 'password'>;

/** The current login and TLS settings. */
export interface Credentials {
  readonly tls?: ConnectionOptions | undefined;
  /** Lacks each part that the options do not set, so that the settings of a given `client` apply. */
  readonly login?: Login;
}

/** Resolves to the current credentials. Rejects with a `TransportError` that names the option. */
export type ReadCredentials = () => Promise<Credentials>;

interface CredentialOptions {
  readonly username?: string;
  readonly password?: Renewable<string>;
  readonly passwordFile?: string;
  readonly tls?: RedisTlsOptions;
}

/** Returns a function that reads the credentials. Throws an `InvalidError` if a file option is invalid. */
export function credentialsOf(options: CredentialOptions, address: Address): ReadCredentials {
  const { ca, cert, key, caFile, certFile, keyFile, ...otherTls } = options.tls ?? {};
  const readPassword = readerOf('password', options.password, options.passwordFile);
  const readCa = readerOf('tls.ca', ca, caFile);
  const readCert = readerOf('tls.cert', cert, certFile);
  const readKey = readerOf('tls.key', key, keyFile);
  return async () => {
    const password = (await readPassword()) ?? address.password;
    const tls = { ...otherTls, ca: await readCa(), cert: await readCert(), key: await readKey() };
    if (typeof password !== 'string' && options.password !== undefined) {
      throw new TransportError('the function in password did not return a string: return the password');
    }
    const username = options.username ?? address.username;
    const login = {
      ...(username !== undefined && { username: cleanSecret(username) }),
      ...(password !== undefined && { password: cleanSecret(password) }),
    };
    return { login, ...(options.tls === undefined ? {} : { tls }) };
  };
}

function readerOf<Value>(
  option: string,
  given: Renewable<Value> | undefined,
  file: string | undefined,
): () => Promise<Value | string | undefined> {
  if (file === undefined) return () => currentValue(option, given);
  if (typeof file !== 'string' || file === '') throw new InvalidError(`${option}File`, file, 'pass the path of a file');
  if (given !== undefined) {
    throw new InvalidError(`${option}File`, undefined, 'pass only one of them', `cannot be combined with ${option}`);
  }
  return async () => {
    try {
      return await readFile(cleanSetting(file), 'utf8');
    } catch (cause) {
      const { code } = cause as NodeJS.ErrnoException;
      throw new TransportError(`cannot read ${escapeText(file)} (${code}): check ${option}File`, { cause });
    }
  };
}

async function currentValue<Value>(option: string, given: Renewable<Value>): Promise<Value> {
  if (typeof given !== 'function') return given;
  try {
    return await (given as () => Value | Promise<Value>)();
  } catch (cause) {
    throw new TransportError(`the function in ${option} failed: ${escapeText(thrownText(cause))}`, { cause });
  }
}
