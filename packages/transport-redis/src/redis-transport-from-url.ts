import { readFileSync } from 'node:fs';
import { InvalidError } from '@paxakos/core/contracts';
import { readAddress } from './address.ts';
import { type RedisTransport, redisTransport } from './redis-transport.ts';
import type { RedisTransportOptions } from './redis-transport-options.ts';

const names = ['prefix', 'protocol', 'ca'];

/**
 * Creates a transport from an address. The address has the form of the `url` option. After `?`, it can contain `prefix=…` and
 * `protocol=2|3`. With TLS, it can also contain `ca=/path`, which names the certificate authority's PEM file.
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
  const ca = given.get('ca');
  if (ca !== null && !isTls) throw new InvalidError('address: ?ca', ca, 'use it with rediss:// or rediss+cluster://');
  const options: RedisTransportOptions = {
    url: url.split('?', 1)[0] ?? url,
    ...(prefix === null ? {} : { prefix }),
    ...(protocol === null ? {} : { protocol: protocol === '2' ? 2 : 3 }),
    ...(ca === null ? {} : { tls: { ca: readAuthority(ca) } }),
  };
  return redisTransport(options);
}

function readAuthority(file: string): Buffer {
  try {
    return readFileSync(file);
  } catch (error) {
    const { code = String(error) } = error as NodeJS.ErrnoException;
    throw new InvalidError(
      'address: ?ca',
      file,
      'write the path of a PEM file',
      `is ${JSON.stringify(file)}, which cannot be read (${code})`,
    );
  }
}
