import { hostname } from 'node:os';
import { InvalidError, type Member } from '@paxakos/core';
import { checkNames } from '@paxakos/core/plugin-kit';
import { splitAddress } from '@paxakos/settings';
import {
  clusterNameOf,
  clusterSettingsOf,
  contactsOf,
  formatLimitOf,
  foundersOf,
  withBusKey,
} from './cluster-settings.ts';
import { ownNames } from './own-names.ts';
import { type Environment, type Setting, SettingSource } from './setting-source.ts';

/** The options with which a client finds its cluster. */
export interface ClusterOfClient {
  /** From `PAXAKOS_MEMBERS`, or else from `PAXAKOS_SERVICE` and `PAXAKOS_REPLICAS`. */
  readonly members: readonly Member[];
  /** From `PAXAKOS_BUS` or `PAXAKOS_BUS_FILE`; by default TCP, if the members have addresses. It contains the key of `PAXAKOS_BUS_KEY`. */
  readonly transport: string;
  /** From `PAXAKOS_CLUSTER`. */
  readonly cluster?: string;
}

/** The options with which a replica or a node identifies itself and finds its cluster. */
export interface ClusterOfMember extends ClusterOfClient {
  /** From `PAXAKOS_ID`, or the name of the pod. */
  readonly id: string;
  /** From `PAXAKOS_ADDRESS`, or the address in `members`. */
  readonly address?: string;
  /** From `PAXAKOS_DATA`. */
  readonly storage?: string;
  /** From `PAXAKOS_FORMAT_VERSION_MAX`. */
  readonly formatVersionMax?: number;
}

/**
 * If the variable for any of these flags is set, such as `PAXAKOS_ID` for `--id`, the process belongs to a cluster. It must then not fall back to
 * running alone, or it would grant locks that the cluster grants too.
 */
const busFlags = ['--bus', '--bus-file', '--address', '--service', '--replicas'];
const clusterFlags = ['--id', '--members', '--cluster', ...busFlags];

/** Matches the start of a bus address of the form `tcp://host:port`, at which a member listens. The match excludes the query parameters. */
const listening = /^tcp:\/\/[^@?]*(?=\?|$)/i;

const busForms = 'a bus such as nats://host:4222, redis://host:6379 or tcp://a@host:7000,b@host:7000';

/**
 * Reads the variables of `paxakos serve`, such as `PAXAKOS_ID`, `PAXAKOS_MEMBERS` and `PAXAKOS_BUS`. Spread the result after the options that
 * apply without them. A sole replica needs only `PAXAKOS_MEMBERS=a`.
 *
 * @returns The options for these variables; an empty object if none is set.
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if a variable is invalid, or needs another one. Its `option` is the name of that variable.
 * @example
 * ```ts
 * const replica = await startReplica({ storage: 'data', ...clusterFromEnvironment(process.env) });
 * ```
 */
export function clusterFromEnvironment(environment: Environment): Partial<ClusterOfMember>;
/** Reads the options of a replica or a node that must not run without its variables. */
export function clusterFromEnvironment(environment: Environment, options: { readonly as: 'member' }): ClusterOfMember;
/**
 * Reads the options of `connect` from the variables of any member, without taking its id or its port. With `PAXAKOS_SERVICE`, the name of the
 * StatefulSet comes from `PAXAKOS_ID`, from the host name in one of its own pods, or else from the Service.
 */
export function clusterFromEnvironment(environment: Environment, options: { readonly as: 'client' }): ClusterOfClient;
export function clusterFromEnvironment(
  environment: Environment,
  options: { readonly as?: string } = {},
): Partial<ClusterOfMember> {
  if (typeof environment !== 'object' || environment === null)
    throw new InvalidError('environment', undefined, 'pass process.env', 'is not an object');
  if (typeof options !== 'object' || options === null || ![undefined, 'member', 'client'].includes(options.as))
    throw new InvalidError('as', options?.as ?? options, "pass { as: 'member' } or { as: 'client' }");
  checkNames('clusterFromEnvironment', options, ['as']);
  const source = new SettingSource(environment);
  if (options.as === 'client') return ofClient(source);
  const data = source.get('--data');
  const alone = options.as === undefined ? ofSoleMember(source) : undefined;
  return { ...(alone ?? ofMember(source)), ...(data && { storage: data.text }) };
}

/** Returns the options of a process without a bus: one that has no variables of a cluster, or is the only member. Otherwise, returns `undefined`. */
function ofSoleMember(source: SettingSource): Partial<ClusterOfMember> | undefined {
  const isSet = (flag: string): boolean => source.get(flag) !== undefined;
  if (!clusterFlags.some(isSet)) return formatLimitOf(source);
  if (!isSet('--members') || busFlags.some(isSet)) return undefined;
  const own = source.get('--id');
  const members = foundersOf(source, own);
  const [only] = members;
  if (only === undefined || members.length > 1 || only.address !== undefined) return undefined;
  if (own !== undefined && own.text !== only.id) return undefined;
  return { id: only.id, members, ...clusterNameOf(source), ...formatLimitOf(source) };
}

function ofMember(source: SettingSource): ClusterOfMember {
  if ((source.get('--id') ?? source.get('--service')) === undefined)
    throw source.missing('--id', "the id of this member. For connect(), pass { as: 'client' } as the second argument");
  const { bus, busDefault, ...settings } = clusterSettingsOf(source, hostname());
  return { ...settings, transport: checkedBus(source, bus, busDefault) };
}

function ofClient(source: SettingSource): ClusterOfClient {
  const members = contactsOf(source, ownNames);
  const bus = source.secret('--bus');
  // A single member may have no address in the member list. Its address then comes from `PAXAKOS_ADDRESS` or `PAXAKOS_BUS`.
  const ownAddress = source.get('--address')?.text ?? listening.exec(bus?.text ?? '')?.[0];
  const isOwn = members.length === 1 && members[0]?.id === source.get('--id')?.text;
  const unlisted = (isOwn && ownAddress) || '';
  const listed = members.flatMap(({ id, address = unlisted }) =>
    /^tcp:\/\//i.test(address) ? `${encodeURIComponent(id)}@${address.slice('tcp://'.length).replace(/\/$/, '')}` : [],
  );
  const list = listed.length === 0 ? undefined : `tcp://${listed.join()}`;
  // Replace the member's listen address with the member list, so that the client binds no port. Keep the query parameters of the address, because
  // they contain the keys that secure the connections.
  const transport = checkedBus(source, bus, list).replace(listening, (own) => list ?? own);
  return { members, transport: withBusKey(source, transport), ...clusterNameOf(source) };
}

function checkedBus(source: SettingSource, bus: Setting | undefined, busDefault: string | undefined): string {
  if (bus !== undefined) splitAddress(bus.text, { option: bus.name, remedy: `name ${busForms}` });
  const address = bus?.text ?? busDefault;
  if (address === undefined) throw source.missing('--bus', busForms);
  return address;
}
