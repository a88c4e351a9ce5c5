import { readFileSync } from 'node:fs';
import { InvalidError } from '@paxakos/core/contracts';
import { readAddress } from './address.ts';
import { type RedisTransport, redisTransport } from './redis-transport.ts';
import type { RedisTransportOptions } from './redis-transport-options.ts';

const tlsNames = ['ca', 'cert', 'key'];
const names = ['prefix', 'protocol', ...tlsNames, 'passwordFile'];

/**
 * Creates a transport from an address. The address has the form of the `url` option. After `?`, it can contain `prefix=…`,
 * `protocol=2|3` and `passwordFile=/path`. With TLS, it can also name PEM files: `ca=/path`, `cert=/path` and `key=/path`. The transport
 * reads all files again before each connection attempt.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if the address is malformed. The message contains no credentials.
 * @example
 * ```ts
 * const transport = transportFromUrl('rediss://user:password@10.0.0.1:6379?ca=/etc/ca.pem');
 * ```
 */
export function redisTransportFromUrl(url: string): RedisTransport {
  const { isTls, query } = readAddress('address', url);
  const given = new URLSearchParams(query);
  for (const name of given.keys()) {
    if (!names.includes(name)) {
      throw new InvalidError(`address: ?${name}`, undefined, `use any of ${names.join(', ')}`, 'is not supported');
    }
  }
  const prefix = given.get('prefix');
  const protocol = given.get('protocol');
  if (protocol !== null && protocol !== '2' && protocol !== '3') {
    throw new InvalidError('address: ?protocol', protocol, 'write 2 or 3');
  }
  const tls: Record<string, string> = {};
  for (const name of tlsNames) {
    const file = given.get(name);
    if (file === null) continue;
    if (!isTls) throw new InvalidError(`address: ?${name}`, file, 'use it with rediss:// or rediss+cluster://');
    tls[`${name}File`] = checkedFile(name, file);
  }
  const passwordFile = given.get('passwordFile');
  const options: RedisTransportOptions = {
    url: url.split('?', 1)[0] ?? url,
    ...(prefix === null ? {} : { prefix }),
    ...(protocol === null ? {} : { protocol: protocol === '2' ? 2 : 3 }),
    ...(passwordFile === null ? {} : { passwordFile: checkedFile('passwordFile', passwordFile) }),
    ...(isTls ? { tls } : {}),
  };
  return redisTransport(options);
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
      'write the path of a readable file',
      `is ${JSON.stringify(file)}, which cannot be read (${code})`,
    );
  }
}
