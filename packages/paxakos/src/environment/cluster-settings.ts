// Reads the id, the address and the peers of a member from flags and environment variables.
import { InvalidError, type Member } from '@paxakos/core/contracts';
import { cleanSetting, readHost, showText } from '@paxakos/settings';
import { hostText } from '@paxakos/settings/internal';
import { checkedKey, keyParameters } from '@paxakos/settings/internal/bus-access';
import { queryOf } from '../bus/keyed-address.ts';
import { bothSet, integerOf, type Setting, type SettingSource, withoutLogin, wrongSetting } from './setting-source.ts';

/** The identity of a member, and how it reaches its cluster. */
export interface ClusterSettings {
  readonly id: string;
  readonly members: readonly Member[];
  readonly address?: string;
  readonly cluster?: string;
  readonly formatVersionMax?: number;
  /** The bus address that is set, with the key of `PAXAKOS_BUS_KEY`. */
  readonly bus: Setting | undefined;
  /** The bus address to use if `bus` is not set: the TCP address at which this member listens, if it has one. */
  readonly busDefault: string | undefined;
}

type Identity = Pick<ClusterSettings, 'id' | 'members' | 'address' | 'busDefault'>;

/** The headless Service of a StatefulSet, and the port of the bus. */
interface Service {
  readonly host: string;
  readonly port: number;
}

const busPortDefault = 7_000;
const listRemedy = 'write a=tcp://host:7000,b=tcp://host:7000, or a,b,c';

/** Matches signs that an id was parsed wrongly: JSON brackets, a wrong separator, a comment, an unpaired quote, or an unexpanded variable. */
const leftover = /^[[("'$]|[\])"']$|[;|]|\s#|\$[{(]/;

/** Reads the settings of a member on the machine `host`. Throws an `InvalidError` if one is missing or invalid. */
export function clusterSettingsOf(source: SettingSource, host: string): ClusterSettings {
  const service = source.get('--service');
  const { busDefault, ...identity } =
    service === undefined ? listedIdentity(source) : podIdentity(source, service, host);
  const bus = source.secret('--bus');
  return {
    ...identity,
    bus: bus && { ...bus, text: withBusKey(source, bus.text) },
    busDefault: busDefault && withBusKey(source, busDefault),
    ...clusterNameOf(source),
    ...formatLimitOf(source),
  };
}

/** Adds the key of `PAXAKOS_BUS_KEY` or `PAXAKOS_BUS_KEY_FILE` to a bus address, unless the address has a key, or stays in this process. */
export function withBusKey(source: SettingSource, address: string): string {
  const hasKey = keyParameters.some((name) => queryOf(address).has(name));
  const key = hasKey || /^memory:/i.test(address) ? undefined : source.secret('--bus-key');
  if (key === undefined) return address;
  return `${address}${address.includes('?') ? '&' : '?'}sharedKey=${encodeURIComponent(checkedKey(key.name, key.text))}`;
}

export function clusterNameOf(source: SettingSource): Pick<ClusterSettings, 'cluster'> {
  const name = source.get('--cluster');
  return name === undefined ? {} : { cluster: name.text };
}

export function formatLimitOf(source: SettingSource): Pick<ClusterSettings, 'formatVersionMax'> {
  const version = source.get('--format-version-max');
  return version === undefined ? {} : { formatVersionMax: integerOf(version, 1, 254) };
}

/** Reads a list such as `a=tcp://10.0.0.1:7000,b=tcp://10.0.0.2:7000`, or `a,b,c` for a bus that needs no addresses. */
export function membersOf({ name, text }: Setting): Member[] {
  const items = text.replace(/,\s*$/, '').split(',');
  return items.map((item) => {
    const [, id, address] = /^([^=@:\s]+)(?:\s*=\s*(\S+))?$/.exec(cleanSetting(item)) ?? [];
    if (id !== undefined) return { id, ...(address !== undefined && { address }) };
    // If the text contains a login, show all of it with the login masked. A single item could reveal part of a password that contains a comma.
    throw wrongSetting({ name, text: withoutLogin(text) === text ? item : text }, listRemedy, 'contains');
  });
}

/** Returns the founders. Refuses ids that look wrongly parsed, because a process that is not in this list waits for the founders for ever. */
export function foundersOf(source: SettingSource, own?: Setting): readonly Member[] {
  const list = source.get('--members');
  if (list === undefined)
    throw source.missing('--members', 'all founders, such as a=tcp://10.0.0.1:7000,b=tcp://10.0.0.2:7000');
  const members = membersOf(list);
  if (members.some(({ id }) => id === own?.text)) return members;
  const misread = members.find(({ id }) => leftover.test(id));
  if (misread !== undefined) throw wrongSetting({ name: list.name, text: misread.id }, listRemedy, 'contains');
  if (own !== undefined && leftover.test(own.text)) throw wrongSetting(own, 'write only the id, such as a');
  return members;
}

function listedIdentity(source: SettingSource): Identity {
  const own = source.get('--id');
  if (own === undefined)
    throw source.missing('--id', `the id of this member; in a StatefulSet, set ${source.nameOf('--service')} instead`);
  const members = foundersOf(source, own);
  const address = source.get('--address')?.text ?? members.find(({ id }) => id === own.text)?.address;
  return {
    id: own.text,
    members,
    ...(address !== undefined && { address }),
    busDefault: /^tcp:/i.test(address ?? '') ? address : undefined,
  };
}

/**
 * Derives the id, the address and the founders of a member that runs in a pod of a Kubernetes StatefulSet. A StatefulSet calls its pods NAME-0,
 * NAME-1 and so on, and its headless Service gives each pod the DNS name POD.SERVICE.
 */
function podIdentity(source: SettingSource, service: Setting, host: string): Identity {
  const list = source.get('--members');
  if (list !== undefined) throw bothSet(list, service);
  const read = serviceOf(service);
  const id = source.get('--id')?.text ?? host.split('.')[0] ?? '';
  const [, name] = /^(.+)-\d+$/.exec(id) ?? [];
  if (name === undefined) {
    const problem = `is set, but ${showText(id)} is no name of a pod of a StatefulSet, such as paxakos-0`;
    throw new InvalidError(service.name, undefined, `set ${source.nameOf('--members')} instead`, problem);
  }
  return {
    id,
    members: podsOf(source, name, read),
    address: source.get('--address')?.text ?? podAddressOf(id, read),
    // Listen on all interfaces, and not on the pod's DNS name. That name may not resolve yet, or may still point to the pod's former IP address.
    busDefault: `tcp://0.0.0.0:${read.port}`,
  };
}

function serviceOf(setting: Setting): Service {
  const read = readHost(setting.text);
  if (read === undefined) throw wrongSetting(setting, 'name the headless Service, as in paxakos:7000');
  return { host: read.host, port: read.port ?? busPortDefault };
}

const podAddressOf = (pod: string, { host, port }: Service): string => `tcp://${hostText(`${pod}.${host}`, port)}`;

/** Returns the founding pods of the StatefulSet `name`. */
function podsOf(source: SettingSource, name: string, service: Service): readonly Member[] {
  const replicas = source.get('--replicas');
  const length = replicas === undefined ? 3 : integerOf(replicas, 1, 99);
  const pods = Array.from({ length }, (_, at) => `${name}-${at}`);
  return pods.map((id) => ({ id, address: podAddressOf(id, service) }));
}

/** Returns the members that a client contacts. `ownNames` returns the DNS names of its machine. */
export function contactsOf(source: SettingSource, ownNames: () => readonly string[]): readonly Member[] {
  const setting = source.get('--service');
  if (setting === undefined || source.get('--members') !== undefined) return foundersOf(source);
  const service = serviceOf(setting);
  // Find out whether this client runs in a pod of the members' own StatefulSet, whose name it can then take from the pod. A host name such as
  // worker-0 is not enough, because it may belong to any StatefulSet. Only a DNS name in the domain of the Service proves it.
  const domain = `${service.host.toLowerCase().replace(/\.$/, '')}.`;
  const isBelow = (name: string): boolean => `${name}.`.startsWith(domain, name.indexOf('.') + 1);
  const pod =
    source.get('--id')?.text ??
    ownNames()
      .find((name) => name.includes('.') && isBelow(name))
      ?.split('.')[0];
  // Strip the ordinal from the pod's name to get the name of the StatefulSet. Accept at most four digits, because the pods of a Deployment have a
  // random suffix of five characters, which may all be digits.
  const [, name = domain.slice(0, domain.indexOf('.'))] = /^(.+)-\d{1,4}$/.exec(pod ?? '') ?? [];
  return podsOf(source, name, service);
}
