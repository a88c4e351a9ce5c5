// Parses the addresses of all buses. Error messages show only those parts of an address that cannot be a password.
import { cleanSetting, InvalidError, type NodeId, showText } from '@paxakos/core/contracts';
import { malformedAddress, splitAddress } from '@paxakos/core/internal';
import { hostText, readHost } from './host.ts';

/** What the addresses of one bus look like. */
export interface AddressRules {
  /** The name of the setting, for errors. */
  readonly option: string;
  /** The schemes, in lower case. */
  readonly schemes: readonly string[];
  /** The names of the parameters that may follow `?`. */
  readonly parameters: readonly string[];
  /** The remedy for a malformed address, such as `write foo://host:port`. */
  readonly remedy: string;
}

/** The parts that every address has. */
export interface BusAddress {
  /** The scheme of the address, in lower case. It is one of `AddressRules.schemes`. */
  readonly scheme: string;
  /** The value of each parameter, without surrounding white space and quotes. The keys are spelled as in `AddressRules.parameters`. */
  readonly parameters: Readonly<Partial<Record<string, string>>>;
}

/** The address of a broker: `scheme://user:password@host:port,host:port/path?parameters`. */
export interface ServerAddress extends BusAddress {
  /**
   * `user` and `password` are the percent-decoded text before and after the first colon of the login. They may contain the line end of a file,
   * so pass them to `cleanSecret`.
   */
  readonly user: string | undefined;
  readonly password: string | undefined;
  readonly servers: readonly { readonly host: string; readonly port: number }[];
  /** The digits after `/`, such as the number of a database; empty if there are none. */
  readonly path: string;
}

/** The address of a bus without a broker. Exactly one of `listen`, `nodes` and `directory` is defined. */
export interface PeerAddress extends BusAddress {
  /** The `host:port` of `scheme://host:port`. */
  readonly listen?: string;
  /** The `host:port` of each id of `scheme://id@host:port,id@host:port`. */
  readonly nodes?: ReadonlyMap<NodeId, string>;
  /** The path of `scheme:///directory`, without a final slash. */
  readonly directory?: string;
}

/** The address syntax of a bus without a broker. */
export interface PeerAddressRules extends AddressRules {
  /** The scheme whose addresses name a directory of Unix sockets, such as `tcp+unix`. */
  readonly directoryScheme: string;
  /** Allows `*` as the host and the port at which a node listens. */
  readonly hasWildcards?: boolean;
}

const hostRemedy = 'write host:port (port up to 65535); put an IPv6 address in brackets';

/**
 * Reads the address of a broker. A password may contain `@`, `#` and `/` as they are.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if the address is malformed or ambiguous.
 */
export function readServerAddress(address: unknown, rules: AddressRules, defaultPort: number): ServerAddress {
  const { scheme, body, query } = partsOf(address, rules);
  const [login, list] = splitLogin(withoutRepeatedScheme(body, scheme), rules);
  const [, hosts = '', path = ''] = /^([^/]+)(?:\/(\d*))?$/.exec(list.replace(/\/\s*,/g, ',').trim()) ?? [];
  const parameters = readParameters(query, rules);
  if (hosts === '') throw malformedAddress(`${scheme}://${body}`, rules);
  const servers = entriesOf(hosts).map((entry) => {
    const { host, port = defaultPort } = readHost(entry.trim()) ?? {};
    if (host !== undefined && port > 0) return { host, port };
    // Hide the text after the colon: if the `@` is missing, it may be a password. That happens if a `.env` file cuts a password off at a `#`.
    const shown = login === '' ? entry.replace(/:.*[^\d\s\p{C}].*$/su, ':…') : entry;
    const hint = shown === entry ? '' : '; write a login as user:password@host, and # in a password as %23';
    throw invalid(`${rules.option}: server`, shown, hostRemedy + hint);
  });
  return { scheme, parameters, servers, path, ...readLogin(login, rules) };
}

/**
 * Reads the address of a bus without a broker.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if the address is malformed or ambiguous.
 */
export function readPeerAddress(address: unknown, rules: PeerAddressRules): PeerAddress {
  const { scheme, body, query } = partsOf(address, rules);
  const common = { scheme, parameters: readParameters(query, rules) };
  if (scheme === rules.directoryScheme) return { ...common, directory: readDirectory(body, rules) };
  const hosts = body.trim().replace(/\/$/, '');
  if (/[,@]/.test(hosts)) return { ...common, nodes: readNodes(hosts, scheme, rules) };
  return { ...common, listen: checkedHost(hosts, rules, rules.hasWildcards === true) };
}

/**
 * Reads a parameter that needs no value, such as `?insecure`. Returns false if the address lacks it.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if the value is neither empty, `true` nor `false`.
 */
export function readSwitch({ parameters }: Pick<BusAddress, 'parameters'>, name: string): boolean {
  const value = parameters[name] ?? 'false';
  if (/^(|true|1)$/i.test(value)) return true;
  if (/^(false|0)$/i.test(value)) return false;
  throw new InvalidError(`address: ?${name}`, undefined, 'write it without a value', 'is neither true nor false');
}

/** Returns the error for a node that is missing from the list of nodes in a bus address. */
export function unlistedNode(id: NodeId, nodes: ReadonlyMap<NodeId, string>): InvalidError {
  const alike = [...nodes.keys()].find((each) => each.toLowerCase() === id.toLowerCase());
  if (alike !== undefined)
    return invalid(
      'address: node',
      id,
      `ids are case-sensitive, so write ${showText(id)} for ${showText(alike)} in the bus address`,
    );
  // Hide the text after a colon in an id: it may be the password of a login that was meant for another bus.
  const listed = [...nodes.keys()].slice(0, 16).map((each) => showText(each.replace(/:.*/s, ':…')));
  const remedy = `add this node, as id@host:port, or give it an address; the bus address lists ${listed.join(', ')}`;
  return invalid('address: node', id, remedy);
}

function partsOf(address: unknown, rules: AddressRules): { scheme: string; body: string; query: string | undefined } {
  const { scheme, rest } = splitAddress(address, rules);
  const [, body, query] = /^\/\/([^?]+)(?:\?(.*))?$/s.exec(rest) ?? [];
  if (body === undefined || !rules.schemes.includes(scheme)) throw malformedAddress(`${scheme}:${rest}`, rules);
  return { scheme, body, query };
}

function readParameters(query: string | undefined, rules: AddressRules): BusAddress['parameters'] {
  const { option, parameters: known } = rules;
  const parameters: Record<string, string> = {};
  for (const [given, value] of new URLSearchParams(query)) {
    const name = known.find((each) => each.toLowerCase() === given.trim().toLowerCase());
    if (name !== undefined) {
      parameters[name] ??= cleanSetting(value);
      if (parameters[name] !== cleanSetting(value))
        throw new InvalidError(`${option}: ?${name}`, undefined, 'keep one of them', 'has several values');
    } else if (query?.includes('@') === true)
      throw new InvalidError(
        option,
        undefined,
        'write ? in a password as %3F, and check the parameters',
        'is ambiguous',
      );
    else {
      const remedy = known.length === 0 ? 'remove the ? and everything after it' : `use any of ${known.join(', ')}`;
      // Never show the value, which may be a secret. If the query has no `=` at all, the name may be a secret too.
      const shown = query?.includes('=') === true ? showText(given).slice(1, -1) : '…';
      throw new InvalidError(`${option}: ?${shown}`, undefined, remedy, 'is not supported');
    }
  }
  return parameters;
}

/** Splits a list at its commas. A final comma is allowed. */
function entriesOf(list: string): readonly string[] {
  return list.replace(/,\s*$/, '').split(',');
}

/** Removes the scheme after each comma, because lists of servers often repeat it: `nats://a:4222,nats://b:4222`. */
function withoutRepeatedScheme(list: string, scheme: string): string {
  return list.replace(new RegExp(`,\\s*${RegExp.escape(scheme)}://`, 'gi'), ',');
}

/**
 * Splits an address into its login and its hosts, at the last `@`. Each server of a list may repeat the login. Throws an `InvalidError` if those
 * logins differ.
 */
function splitLogin(body: string, { option }: AddressRules): readonly [login: string, hosts: string] {
  const at = body.lastIndexOf('@');
  if (!/@[^@]*,[^@]*@/.test(body)) return [body.slice(0, Math.max(0, at)), body.slice(at + 1)];
  const entries = entriesOf(body).map((entry) => entry.trim());
  const [first = ''] = entries;
  const login = first.slice(0, first.lastIndexOf('@') + 1);
  const hosts = entries.map((entry) => entry.slice(login.length)).join();
  if (entries.every((entry) => entry.startsWith(login)) && !hosts.includes('@')) return [login.slice(0, -1), hosts];
  const remedy = 'write one login before the first server, and write @ in a password as %40';
  throw new InvalidError(option, undefined, remedy, 'is ambiguous, because it seems to contain several logins');
}

function readLogin(login: string, { option }: AddressRules): Pick<ServerAddress, 'user' | 'password'> {
  if (login === '') return { user: undefined, password: undefined };
  const [user = '', ...rest] = login.split(':');
  try {
    return {
      user: decodeURIComponent(user),
      password: rest.length > 0 ? decodeURIComponent(rest.join(':')) : undefined,
    };
  } catch {
    const remedy = 'write special characters as %XX, and % as %25';
    throw new InvalidError(`${option}: user and password`, undefined, remedy, 'cannot be decoded');
  }
}

function readNodes(list: string, scheme: string, rules: PeerAddressRules): ReadonlyMap<NodeId, string> {
  const nodes = new Map<NodeId, string>();
  const entries = entriesOf(withoutUrlEscapes(list)).map((entry) => {
    const at = entry.lastIndexOf('@');
    const literal = entry.slice(0, Math.max(0, at));
    const encoded = cleanSetting(withoutRepeatedScheme(`,${literal}`, scheme).slice(1));
    if (encoded === '') throw invalid(`${rules.option}: node`, entry, rules.remedy);
    if (encoded.includes('@'))
      throw new InvalidError(rules.option, undefined, 'separate the nodes by commas', 'has two @ in one entry');
    const id = decoded(encoded, rules);
    if (nodes.has(id)) throw invalid(`${rules.option}: node`, id, 'list each node only once');
    const host = checkedHost(entry.slice(at + 1).trim(), rules, rules.hasWildcards === true && /@\*:\d+$/.test(entry));
    nodes.set(id, host);
    return [decoded(literal, rules), host] as const;
  });
  // Also register each id exactly as it was written, with any white space or quotes. An existing cluster may have an id such as ` b`, from a list
  // with spaces after the commas.
  for (const [literal, host] of entries) nodes.getOrInsert(literal, host);
  return nodes;
}

/** Undoes the escaping by a `URL` object, which treats everything before the last `@` in a list of nodes as a login, and percent-encodes it. */
function withoutUrlEscapes(list: string): string {
  if (!/^[^,@]*%40[^@]*,[^,@]*@[^@]*$/.test(list)) return list;
  const at = list.lastIndexOf(',');
  const others = list.slice(0, at).replace(/%(40|3A|5B|5D)/gi, decodeURIComponent);
  return (others + list.slice(at)).replace(/(%20)*,(%20)*/g, ',');
}

function checkedHost(text: string, { option }: AddressRules, hasWildcards: boolean): string {
  const { host, port } = readHost(hasWildcards ? text.replace(/^\*:/, '0:').replace(/:\*$/, ':0') : text) ?? {};
  if (host === undefined || port === undefined) throw invalid(`${option}: host`, text, hostRemedy);
  return text.includes('*') ? text : hostText(host, port);
}

function readDirectory(encoded: string, rules: PeerAddressRules): string {
  if (encoded.startsWith('/')) return decoded(encoded, rules).replace(/\/+$/, '');
  const remedy = `write ${rules.directoryScheme}:///directory, with an absolute path`;
  throw invalid(`${rules.option}: directory`, encoded.replace(/^.*@/s, '…@'), remedy);
}

function decoded(text: string, { option }: AddressRules): string {
  try {
    return decodeURIComponent(text);
  } catch {
    throw invalid(option, text.replace(/:.*/s, ':…'), 'write special characters as %XX');
  }
}

function invalid(option: string, text: string, remedy: string): InvalidError {
  return new InvalidError(option, text, remedy, `is ${showText(text)}`);
}
