import { setTimeout as sleep } from 'node:timers/promises';
import type { ClusterStatus, MembersAnswer, NodeStatus, TransferAnswer } from '@paxakos/admin';
import type { Command } from 'commander';
import { addSwitch, addText } from '../cli/options.ts';
import { millisecondsOf } from '../cli/settings.ts';
import { CommandError, exitCodes, UsageError } from '../command-error.ts';
import { addConfirmation, type ConfirmArguments, confirm } from '../terminal/confirm.ts';
import { print, say, tableOf } from '../terminal/output.ts';
import { withProgress } from '../terminal/progress.ts';
import type { AdminClient } from './admin-client.ts';
import { marginLines, withChangeProgress } from './change-report.ts';
import {
  addClusterCommand,
  addReadingCommand,
  type ConnectionArguments,
  clientsOf,
  connect,
  longMs,
} from './connection.ts';
import { warnIfStale } from './pages.ts';

interface ChangeArguments extends ConnectionArguments, ConfirmArguments {
  readonly force?: boolean;
  readonly address?: string;
  readonly learner?: boolean;
}

const forcedDanger =
  'With --force, the change is made even if the members that run cannot carry it. The cluster may then stop.';
const removalDanger = (id: string): string =>
  `${id} stops being a member, and its vote no longer counts. If it still runs, keep it running until this command ends.`;

/** Adds `paxakos members`, `paxakos leader` and `paxakos force-active`. */
export function addMemberCommands(program: Command): void {
  const members = program.command('members').description('Lists and changes the members');
  addReadingCommand(members, 'list', 'Lists the members').action(async (given: ConnectionArguments) =>
    printMembers(given, await (await connect(given)).get('/api/members')),
  );
  addNewMember(addChange(members, 'add <ID>', 'Adds a member. It votes once it has started and caught up')).action(
    (id: string, given: ChangeArguments) => change('add', { member: memberOf(id, given) }, given, []),
  );
  addChange(members, 'remove <ID>', 'Removes a member').action((id: string, given: ChangeArguments) =>
    change('remove', { id }, given, [removalDanger(id)]),
  );
  addNewMember(addChange(members, 'replace <OLD> <NEW>', 'Replaces a member in one step')).action(
    (id: string, other: string, given: ChangeArguments) =>
      change('replace', { id, member: memberOf(other, given) }, given, [
        removalDanger(id),
        `Until ${other} has started and caught up, the cluster has one voter fewer.`,
      ]),
  );
  addChange(members, 'promote <ID>', 'Makes a learner a voter, once it has caught up').action(
    (id: string, given: ChangeArguments) => change('promote', { id }, given, []),
  );
  addChange(members, 'set-address <ID> <ADDRESS>', 'Records the new address of a member').action(
    (id: string, address: string, given: ChangeArguments) => change('set-address', { id, address }, given, []),
  );
  const leader = program.command('leader').description('Moves the leadership');
  addClusterCommand(leader, 'transfer [ID]', 'Hands the leadership to this member, or to any other').action(transfer);
  const force = addClusterCommand(
    program,
    'force-active [ID]',
    'Makes a member vote, if most disks are lost or were moved',
  );
  addSwitch(force, '--force', 'Do so even if a majority runs, or if the member lags');
  addConfirmation(force);
  force.action(forceActive);
}

function addChange(parent: Command, usage: string, description: string): Command {
  const command = addClusterCommand(parent, usage, description);
  addSwitch(command, '--force', 'Make the change even if the members that run now cannot carry it');
  addConfirmation(command);
  return command;
}

function addNewMember(command: Command): Command {
  addText(command, '--address <ADDRESS>', 'Address of the new member on the bus, such as tcp://10.0.0.4:7000');
  addSwitch(command, '--learner', 'The new member receives every entry, but does not vote');
  return command;
}

function memberOf(id: string, { address, learner }: ChangeArguments): object {
  if (/=.*:\/\//.test(id)) throw new UsageError(`the id is ${id}: pass only the id, and the address with --address`);
  return { id, address, ...(learner === true && { votes: false }) };
}

async function change(name: string, fields: object, given: ChangeArguments, danger: readonly string[]): Promise<void> {
  const { force = false } = given;
  const client = await connect(given, longMs);
  if (force || danger.length > 0) await confirm(given, force ? [...danger, forcedDanger] : danger);
  const answer = client.post<MembersAnswer>(`/api/members/${name}`, { ...fields, force });
  printMembers(given, await withChangeProgress(client, answer));
  for (const line of await marginLines(client)) say(line);
}

function printMembers(given: ConnectionArguments, answer: MembersAnswer): void {
  warnIfStale(answer);
  for (const { message, remedy } of answer.warnings ?? []) say(`warning: ${message}: ${remedy}`);
  const rows = answer.members.map(({ id, address = '-', votes }) => [
    id,
    votes === false ? 'learner' : 'voter',
    address,
  ]);
  print(given, answer, tableOf([['ID', 'ROLE', 'ADDRESS'], ...rows]));
}

async function transfer(to: string | undefined, given: ConnectionArguments): Promise<void> {
  const asked = (await connect(given, longMs)).post<TransferAnswer>('/api/leader/transfer', { to });
  const answer = await withProgress(() => 'waiting for the new leader', asked);
  print(given, answer, [`${answer.leader} leads`]);
}

async function forceActive(named: string | undefined, given: ChangeArguments): Promise<void> {
  const { force = false } = given;
  const { client, id } = await memberNamed(named, given);
  await confirm(given, [
    `${id} will vote although it has forgotten its earlier votes. Entries that only the lost disks had are gone,`,
    'even acknowledged ones, so fencing tokens jump ahead. If a lost disk returns, the cluster can split.',
    'Go on only if most disks are permanently gone or were moved, and every member that still has its disk is running.',
  ]);
  if (!force) await withProgress(() => `waiting until ${id} has fetched the log`, caughtUp(client, id, given));
  const answer = await client.post<NodeStatus>('/api/force-active', { id, force });
  print(given, answer, [`${id} votes again`]);
}

/** Finds the URL of the named member. A forced vote affects one specific node, so the command must not pick any ready member. */
async function memberNamed(
  named: string | undefined,
  given: ConnectionArguments,
): Promise<{ client: AdminClient; id: string }> {
  const clients = clientsOf(given);
  if (named === undefined && clients.length > 1)
    throw new UsageError('several URLs are set: name the member that must vote, as in paxakos force-active b');
  const answers = await Promise.allSettled(
    clients.map(async (client) => ({ client, id: (await client.get<NodeStatus>('/api/status')).id })),
  );
  for (const answer of answers)
    if (answer.status === 'fulfilled' && answer.value.id === (named ?? answer.value.id)) return answer.value;
  const failure: unknown = answers.find((answer) => answer.status === 'rejected')?.reason;
  throw failure ?? new UsageError(`no URL leads to ${named}: set --url to the admin endpoint of this member`);
}

/**
 * Waits until the member `id` has fetched the log of the voters that still have their disks. If it were forced to vote before that, even the entries
 * that those voters still have could be lost.
 */
async function caughtUp(client: AdminClient, id: string, given: ConnectionArguments): Promise<void> {
  const end = performance.now() + (millisecondsOf('--timeout', given.timeout) ?? longMs);
  for (; performance.now() < end; await sleep(200)) {
    const { hasMajority, members } = await client.get<ClusterStatus>('/api/cluster');
    const own = members.find((member) => member.id === id);
    // If all members run and none votes, as after a move of all directories, there is no voter to wait for.
    const isMoved = members.every((member) => member.isReachable && !member.isVoting);
    const survivors = isMoved ? members : members.filter((member) => member.id !== id && member.isVoting);
    const hasAll = survivors.every(({ appliedRound }) => (appliedRound ?? 0) <= (own?.appliedRound ?? 0));
    // If a majority runs, stop waiting: the member will refuse the forced vote anyway.
    if (hasMajority || (own?.isCaughtUp === true && survivors.length > 0 && hasAll)) return;
  }
  const message = `${id} has not fetched the log of a voter that still has its disk: start that voter, or restore a backup`;
  throw new CommandError(message, { exitCode: exitCodes.refused });
}
