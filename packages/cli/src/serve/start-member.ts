import { admin } from '@paxakos/admin';
import { isPaxakosError, loadMember, type StartedNode, startNode } from 'paxakos';
import { CommandError, exitCodes } from '../command-error.ts';
import { say } from '../terminal/output.ts';
import { authorizeBy } from './client-rules.ts';
import { checkRecipes } from './rule-methods.ts';
import type { MemberSettings } from './serve-settings.ts';

/** A running member, and the address of its status page. */
export interface ServedMember {
  readonly node: StartedNode;
  readonly url: string;
}

/** The command-line flag for each option of the library, for error messages. */
const flags: ReadonlyMap<string, string> = new Map([
  ['admin.port', '--admin-port'],
  ['admin.host', '--admin-host'],
  ['admin.allowedHosts', '--allowed-hosts'],
  ['id', '--id'],
  ['members', '--members'],
  ['cluster', '--cluster'],
  ['transport', '--bus'],
  ['storage', '--data'],
  ['member', '--member'],
  ['authorize', '--rules'],
  ['formatVersionMax', '--format-version-max'],
]);

/** Starts a member with everything that stateless clients use. It stops on SIGTERM and SIGINT, and then ends the process. */
export function startMember(settings: MemberSettings): Promise<ServedMember> {
  return start(settings).catch((cause: unknown) => {
    if (!isPaxakosError(cause, 'PAXAKOS_INVALID')) throw cause;
    const flag = flags.get(cause.option.replace(/\[\d+\]$/, ''));
    const message = flag === undefined ? cause.message : cause.message.replace(cause.option, flag);
    throw new CommandError(message, { cause, code: cause.code, exitCode: exitCodes.usage });
  });
}

/** Resolves once the member has failed, and sets the exit code. It prints nothing, because the node has already logged the error. */
export async function failureOf({ node }: ServedMember): Promise<void> {
  if (node.status !== 'failed') await new Promise((resolve) => node.on('failure', resolve));
  process.exitCode = exitCodes.failed;
}

async function start({ rules, member, ...settings }: MemberSettings): Promise<ServedMember> {
  const definition = member && (await loadMember(member.file)).definition;
  const recipes = (definition?.decorations ?? []).map((decoration) => Object(decoration).name);
  checkRecipes(rules ?? [], recipes, say);
  // Use the default bus only if the member module defines no transport.
  const busDefault = definition?.transport === undefined ? member?.busDefault : undefined;
  const node = await startNode({
    ...(busDefault !== undefined && { transport: busDefault }),
    ...(definition && { member: definition as never }),
    ...settings,
    admin: admin(settings.admin),
    features: rules === undefined ? {} : { clients: { authorize: authorizeBy(rules, say) } },
    elections: true,
    schedules: true,
    presence: true,
    // No map needs to be declared here, because a member stores any map that a client uses.
    maps: {} as Record<string, true>,
    stopOnSignals: true,
  });
  return { node, url: node.admin.url ?? '' };
}
