import { cleanSetting, InvalidError } from '@paxakos/core/contracts';
import { checkPlain } from '@paxakos/core/internal';
import { checkedInteger } from '@paxakos/core/plugin-kit';
import { readHost } from '@paxakos/settings';
import { isLoopback } from '@paxakos/settings/internal';

/** The options of `admin`. */
export interface AdminOptions {
  /** The port to listen on; 0 for any free one. Without it, nothing listens, and the application mounts `handler`. */
  readonly port?: number | undefined;
  /**
   * The address to listen at, such as `0.0.0.0`. Any address but loopback needs `token`.
   * @defaultValue `'127.0.0.1'`
   */
  readonly host?: string | undefined;
  /**
   * The secret that a request sends as `Authorization: Bearer TOKEN`. Without a token, the endpoint is read-only, and its answers leave out the
   * application's data, such as the values of maps.
   */
  readonly token?: string | undefined;
  /** Further host names that the `Host` header may have. A name that begins with a dot matches all its subdomains. */
  readonly allowedHosts?: readonly string[] | undefined;
  /** The path prefix of all routes, such as `/paxakos`. Leave it out if a framework strips the prefix, as Express does. */
  readonly basePath?: string | undefined;
}

export interface CheckedOptions {
  readonly port: number | undefined;
  readonly host: string;
  readonly token: string | undefined;
  readonly allowedHosts: readonly string[];
  /** Empty, or a path without a final slash. */
  readonly basePath: string;
}

const names = ['port', 'host', 'token', 'allowedHosts', 'basePath'];
const tokenRemedy = 'pass a secret of 1 to 1,024 visible ASCII characters, such as that of "openssl rand -hex 32"';

export const isLocalName = (host: string): boolean => host === 'localhost' || isLoopback(host);

/** Throws an `InvalidError` if an option is unknown or invalid. No message contains the token. */
export function checkedOptions(options: AdminOptions): CheckedOptions {
  if (typeof options !== 'object' || options === null || Array.isArray(options))
    throw new InvalidError('admin', options, 'pass an object, such as { port: 9100 }');
  checkPlain('admin', options, names);
  const unknown = Object.keys(options).find((name) => !names.includes(name));
  if (unknown !== undefined)
    throw new InvalidError(`admin.${unknown}`, undefined, `the options are ${names.join(', ')}`, 'does not exist');
  const { port, allowedHosts = [], basePath = '' } = options;
  if (port !== undefined) checkedInteger('admin.port', port, 0, 65_535);
  const token = options.token === undefined ? undefined : checkedToken(options.token);
  const host = checkedHost('admin.host', options.host ?? '127.0.0.1');
  if (options.host !== undefined && port === undefined)
    throw new InvalidError('admin.host', host, 'set admin.port too, or leave both out and mount the handler');
  if (token === undefined && !isLocalName(host))
    throw new InvalidError('admin.host', host, 'other machines can reach this address, so set admin.token too');
  if (!Array.isArray(allowedHosts))
    throw new InvalidError('admin.allowedHosts', allowedHosts, "pass a list of names, such as ['ops.example.com']");
  if (typeof basePath !== 'string' || !/^(\/[\w~-][\w.~-]*)*\/?$/.test(basePath))
    throw new InvalidError('admin.basePath', basePath, "pass a path such as '/paxakos'");
  return {
    port,
    host,
    token,
    allowedHosts: allowedHosts.map((name, at) => checkedHost(`admin.allowedHosts[${at}]`, name)),
    basePath: basePath.replace(/\/$/, ''),
  };
}

function checkedToken(given: unknown): string {
  if (typeof given !== 'string') throw new InvalidError('admin.token', undefined, tokenRemedy, 'is no string');
  // A secret that was read from a file usually ends with a line break.
  const token = given.trim();
  if (/^[!-~]([ -~]{0,1022}[!-~])?$/.test(token)) return token;
  throw new InvalidError('admin.token', undefined, tokenRemedy, token === '' ? 'is empty' : 'cannot be a header');
}

function checkedHost(option: string, given: unknown): string {
  const text = typeof given === 'string' ? cleanSetting(given) : '';
  const read = readHost(/^[^[]*:.*:/.test(text) ? `[${text}]` : text);
  if (read !== undefined && read.port === undefined && read.host !== '.') return read.host.toLowerCase();
  throw new InvalidError(option, given, 'pass an IP address or a name, without a scheme or a port');
}
