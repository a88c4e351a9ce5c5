import { hostname } from 'node:os';
import type { Member } from '@paxakos/core';
import { hostText, isLoopback, readHost, showText } from '@paxakos/settings';
import { pathOf } from '../cli/options.ts';
import { integerOf, membersOf, type Setting, secretOf, settingOf, variableOf } from '../cli/settings.ts';
import { adminPortDefault, type TokenArguments, tokenOf } from '../cluster/connection.ts';
import { UsageError } from '../command-error.ts';
import { say } from '../terminal/output.ts';
import type { Rule } from './client-rules.ts';
import { rulesOf } from './rules-file.ts';

/** The options of `paxakos serve`. */
export interface ServeArguments extends TokenArguments {
  readonly id?: string;
  readonly members?: string;
  readonly address?: string;
  readonly service?: string;
  readonly replicas?: string;
  readonly bus?: string;
  readonly busFile?: string;
  readonly data?: string;
  readonly cluster?: string;
  readonly adminHost?: string;
  readonly adminPort?: string;
  readonly allowedHosts?: string;
  readonly formatVersionMax?: string;
  readonly rules?: string;
  readonly member?: string;
}

/** All that a ready-made member needs. */
export interface MemberSettings {
  readonly id: string;
  readonly members: readonly Member[];
  readonly address?: string;
  /** Absent only with `member`, whose module may have a transport. */
  readonly transport?: string;
  readonly member?: { readonly file: string; readonly busDefault: string | undefined };
  readonly storage: string;
  readonly cluster?: string;
  readonly formatVersionMax?: number;
  readonly rules: readonly Rule[] | undefined;
  readonly admin: {
    readonly port: number;
    readonly host?: string | undefined;
    readonly token: string | undefined;
    readonly allowedHosts?: readonly string[] | undefined;
  };
}

type Place = Pick<MemberSettings, 'id' | 'members' | 'address'> & { readonly busDefault: string | undefined };

const busPortDefault = 7_000;

/** Reads the settings from the options, or else from the environment. Throws a `UsageError` if one is missing or invalid. */
export function settingsOf(given: ServeArguments, host: string = hostname()): MemberSettings {
  const service = settingOf('--service', given.service);
  const { busDefault, ...place } = service === undefined ? listedPlace(given) : podPlace(given, service, host);
  const module = settingOf('--member', given.member);
  const member = module && { file: given.member ?? pathOf(module.name, module.text), busDefault };
  const transport = secretOf('--bus', given.bus, given.busFile)?.text ?? (member ? undefined : busDefault);
  if (transport === undefined && member === undefined)
    throw missing('--bus', `a bus such as nats://host:4222, or set the --address of ${place.id}`);
  if (/^memory:/i.test(transport ?? ''))
    throw new UsageError('the bus is memory:, which no other process can reach: use paxakos dev');
  const data = settingOf('--data', given.data);
  if (data === undefined) throw missing('--data', 'a directory that outlasts the process');
  const cluster = settingOf('--cluster', given.cluster)?.text;
  const version = settingOf('--format-version-max', given.formatVersionMax);
  return {
    ...place,
    ...(transport !== undefined && { transport }),
    ...(member && { member }),
    storage: given.data ?? pathOf(data.name, data.text),
    ...(cluster !== undefined && { cluster }),
    ...(version !== undefined && { formatVersionMax: integerOf(version, 1, 254) }),
    rules: rulesOf(given.rules),
    admin: adminOf(given, service),
  };
}

function missing(option: string, what: string): UsageError {
  return new UsageError(`${option} is missing: set it, or ${variableOf(option)}, to ${what}`);
}

function listedPlace(given: ServeArguments): Place {
  const id = settingOf('--id', given.id)?.text;
  if (id === undefined) throw missing('--id', 'the id of this member; in a StatefulSet, set --service instead');
  const list = settingOf('--members', given.members);
  if (list === undefined)
    throw missing('--members', 'all founders, such as a=tcp://10.0.0.1:7000,b=tcp://10.0.0.2:7000');
  const members = membersOf(list);
  const replicas = settingOf('--replicas', given.replicas);
  if (replicas !== undefined)
    say(`warning: ${replicas.name} has no effect without --service: list all founders in ${list.name}`);
  const address = settingOf('--address', given.address)?.text ?? members.find((member) => member.id === id)?.address;
  return {
    id,
    members,
    ...(address !== undefined && { address }),
    busDefault: /^tcp:/i.test(address ?? '') ? address : undefined,
  };
}

/** A StatefulSet calls its pods NAME-0, NAME-1 and so on, and its headless Service gives each the DNS name POD.SERVICE. */
function podPlace(given: ServeArguments, service: Setting, host: string): Place {
  const list = settingOf('--members', given.members);
  if (list !== undefined) throw new UsageError(`${list.name} and ${service.name} are both set: set only one of them`);
  const read = readHost(service.text);
  if (read === undefined)
    throw new UsageError(`${service.name} is ${showText(service.text)}: name the headless Service, as in paxakos:7000`);
  const port = read.port ?? busPortDefault;
  const id = settingOf('--id', given.id)?.text ?? host.split('.')[0] ?? '';
  const [, name] = /^(.+)-\d+$/.exec(id) ?? [];
  if (name === undefined)
    throw new UsageError(
      `${service.name} is set, but ${showText(id)} is no name of a pod of a StatefulSet, such as paxakos-0: set --members instead`,
    );
  const addressOf = (pod: string): string => `tcp://${hostText(`${pod}.${read.host}`, port)}`;
  const replicas = settingOf('--replicas', given.replicas);
  const pods = Array.from(
    { length: replicas === undefined ? 3 : integerOf(replicas, 1, 99) },
    (_, at) => `${name}-${at}`,
  );
  return {
    id,
    members: pods.map((pod) => ({ id: pod, address: addressOf(pod) })),
    address: settingOf('--address', given.address)?.text ?? addressOf(id),
    // The name of a pod may not resolve yet, or may still have its former address.
    busDefault: `tcp://0.0.0.0:${port}`,
  };
}

/** A pod reaches the Service `a.b.svc` also as `a`, as `a.b`, and under its full name. */
function namesOf(service: Setting): readonly string[] {
  const labels = (readHost(service.text)?.host ?? '')
    .replace(/\.$/, '')
    .replace(/\.svc$/, '.svc.cluster.local')
    .split('.');
  return labels.map((_, at) => labels.slice(0, at + 1).join('.'));
}

function adminOf(given: ServeArguments, service: Setting | undefined): MemberSettings['admin'] {
  const port = settingOf('--admin-port', given.adminPort);
  const host = settingOf('--admin-host', given.adminHost);
  const token = tokenOf(given);
  if (token === undefined && host !== undefined && host.text !== 'localhost' && !isLoopback(host.text))
    throw new UsageError(
      `${host.name} is ${showText(host.text)}, which other machines can reach: set PAXAKOS_TOKEN or --token-file too`,
    );
  return {
    port: port === undefined ? adminPortDefault : integerOf(port, 0, 65_535),
    host: host?.text,
    token,
    allowedHosts: [
      ...(settingOf('--allowed-hosts', given.allowedHosts)?.text.match(/[^\s,]+/g) ?? []),
      ...(service ? namesOf(service) : []),
    ],
  };
}
