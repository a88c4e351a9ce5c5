import { hostname } from 'node:os';
import type { Member } from '@paxakos/core';
import { readHost, showText } from '@paxakos/settings';
import { isLoopback } from '@paxakos/settings/internal';
import { clusterSettingsOf } from 'paxakos/internal/environment';
import { pathOf } from '../cli/options.ts';
import { integerOf, type Setting, settingOf, sourceOf, withUsageErrors } from '../cli/settings.ts';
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

/** The settings of the member that `paxakos serve` or `paxakos dev` starts. */
export interface MemberSettings {
  readonly id: string;
  readonly members: readonly Member[];
  readonly address?: string;
  /** The address of the bus. It may be absent only if `member` is set, because that module may define a transport. */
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

/** Reads the settings from the options, or else from the environment. Throws a `UsageError` if one is missing or invalid. */
export const settingsOf: (given: ServeArguments, host?: string) => MemberSettings = withUsageErrors(readSettings);

/** Converts Commander's name of an option back into its flag: `busFile` becomes `--bus-file`. */
const flagOf = (name: string): string => `--${name.replace(/[A-Z]/g, '-$&').toLowerCase()}`;

function readSettings(given: ServeArguments, host: string = hostname()): MemberSettings {
  const flags = Object.entries(given).map(([name, value]) => [flagOf(name), value]);
  const source = sourceOf(Object.fromEntries(flags));
  const { bus, busDefault, ...membership } = clusterSettingsOf(source, host);
  const [list, replicas] = [source.get('--members'), source.get('--replicas')];
  if (list !== undefined && replicas !== undefined)
    say(`warning: ${replicas.name} has no effect without --service: list all founders in ${list.name}`);
  const module = settingOf('--member', given.member);
  const member = module && { file: given.member ?? pathOf(module.name, module.text), busDefault };
  const transport = bus?.text ?? (member ? undefined : busDefault);
  if (transport === undefined && member === undefined)
    throw source.missing('--bus', `a bus such as nats://host:4222, or set the --address of ${membership.id}`);
  if (/^memory:/i.test(transport ?? ''))
    throw new UsageError('the bus is memory:, which no other process can reach: use paxakos dev');
  const data = settingOf('--data', given.data);
  if (data === undefined) throw source.missing('--data', 'a directory that survives a restart');
  return {
    ...membership,
    ...(transport !== undefined && { transport }),
    ...(member && { member }),
    storage: given.data ?? pathOf(data.name, data.text),
    rules: rulesOf(given.rules),
    admin: adminOf(given, source.get('--service')),
  };
}

/** Returns the host names under which a pod reaches a Kubernetes Service. For `a.b.svc`, those are `a`, `a.b`, and so on up to the full name. */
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
