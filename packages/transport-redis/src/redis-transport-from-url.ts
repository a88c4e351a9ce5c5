import { readFileSync } from 'node:fs';
import { InvalidError } from '@paxakos/core/contracts';
import { readSwitch, serverNameOf } from '@paxakos/settings';
import { plusRemedy, showPath } from '@paxakos/settings/internal';
import { readAddress } from './address.ts';
import { OverRedis, type RedisTransport } from './redis-transport.ts';
import { type RedisTransportOptions, resolveOptions } from './redis-transport-options.ts';

const tlsNames = ['ca', 'cert', 'key'];
const names = ['prefix', 'protocol', ...tlsNames, 'passwordFile', 'servername', 'insecure'];

/**
 * Creates a transport from an address. The address has the form of the `url` option. After `?`, it can contain `prefix=…`,
 * `protocol=2|3`, `insecure` and `passwordFile=/path`. With TLS, it can also name PEM files: `ca=/path`, `cert=/path` and `key=/path`.
 * `servername=…` is the name that each certificate must contain instead of its host. The transport
 * reads all files again before each connection attempt.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if the address is malformed. The message contains no credentials.
 * @example
 * ```ts
 * const transport = transportFromUrl('rediss://user:password@10.0.0.1:6379?ca=/etc/ca.pem');
 * ```
 */
export function redisTransportFromUrl(url: string): RedisTransport;
/** Creates a transport from an address in a `URL` object. */
export function redisTransportFromUrl(url: string | URL): RedisTransport;
export function redisTransportFromUrl(url: string | URL): RedisTransport {
  const address = readAddress('address', url, names);
  const { isTls, parameters } = address;
  const { prefix, protocol, passwordFile, servername } = parameters;
  if (protocol !== undefined && protocol !== '2' && protocol !== '3') {
    throw new InvalidError('address: ?protocol', protocol, 'write 2 or 3');
  }
  if (passwordFile !== undefined && address.password) {
    const remedy = 'remove the password from the address, as in user:@host';
    throw new InvalidError('address: ?passwordFile', undefined, remedy, 'cannot be combined with a password');
  }
  if (servername !== undefined && (!isTls || !/^[\w.-]+$/.test(servername) || serverNameOf(servername) === undefined))
    throw new InvalidError(
      'address: ?servername',
      servername,
      'write a DNS name, and use rediss:// or rediss+cluster://',
    );
  const tls: Record<string, string> = servername === undefined ? {} : { servername };
  for (const name of tlsNames) {
    const file = parameters[name];
    if (file === undefined) continue;
    if (!isTls) throw new InvalidError(`address: ?${name}`, file, 'use it with rediss:// or rediss+cluster://');
    tls[`${name}File`] = checkedFile(name, file);
  }
  const options: RedisTransportOptions = {
    insecure: readSwitch(address, 'insecure'),
    ...(prefix === undefined ? {} : { prefix }),
    ...(protocol === undefined ? {} : { protocol: protocol === '2' ? 2 : 3 }),
    ...(passwordFile === undefined ? {} : { passwordFile: checkedFile('passwordFile', passwordFile) }),
    ...(isTls ? { tls } : {}),
  };
  return new OverRedis(resolveOptions(options, address));
}

function checkedFile(name: string, file: string): string {
  try {
    readFileSync(file);
    return file;
  } catch (error) {
    const { code = String(error) } = error as NodeJS.ErrnoException;
    throw new InvalidError(
      `address: ?${name}`,
      file,
      `write the path of a readable file${plusRemedy(file)}`,
      `is ${showPath(file)}, which cannot be read (${code})`,
    );
  }
}
