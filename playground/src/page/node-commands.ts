import type { Action } from '../engine/action.ts';
import { type DecorationName, nodeIds } from '../engine/settings.ts';
import { isRunning, leaderOf, type Moment, type NodeView } from '../engine/view.ts';

/** A button. If it cannot be used now, `obstacle` says why. */
export interface Command {
  readonly label: string;
  readonly action: Action;
  readonly hint: string;
  readonly obstacle?: string | undefined;
}

export interface CommandGroup {
  readonly title: string;
  readonly commands: readonly Command[];
}

const command = (label: string, action: Action, hint: string, obstacle?: string): Command => ({
  label,
  action,
  hint,
  obstacle,
});

/** Returns why a call cannot be made on a node, or `undefined` if it can. */
function obstacleOf({ settings }: Moment, node: NodeView, needs?: DecorationName): string | undefined {
  if (needs !== undefined && !settings.decorations.includes(needs)) return `Switch on ${needs} under Decorations.`;
  return node.status === undefined ? `Node ${node.id} does not run.` : undefined;
}

function applicationCommands(moment: Moment, node: NodeView): Command[] {
  const { id } = node;
  const [down, noLocks] = [obstacleOf(moment, node), obstacleOf(moment, node, 'locks')];
  return [
    command('Append', ['append', id], 'Appends an entry that adds a number to the counter.', down),
    node.lock === undefined
      ? command('Take lock', ['lock', id], 'Starts a worker that takes a lock, and then writes to a database.', noLocks)
      : command('Release lock', ['unlock', id], 'Ends the worker, so that the next one gets the lock.', noLocks),
  ];
}

function readCommands(moment: Moment, node: NodeView): Command[] {
  const { id } = node;
  const [down, noLeases] = [obstacleOf(moment, node), obstacleOf(moment, node, 'masterLeases')];
  return [
    command('Stale', ['read', id, 'stale'], 'Reads this node’s counter at once, however old it is.', down),
    command('Linearizable', ['read', id, 'linearizable'], 'Asks a majority first, so the value is never old.', down),
    command('Lease', ['read', id, 'lease'], 'The leader reads at once under its lease. Never old.', noLeases),
    command('Lax lease', ['read', id, 'laxLease'], 'A lease read that also works while the members change.', noLeases),
  ];
}

function processCommands(node: NodeView): Command[] {
  const { id, process } = node;
  const down = isRunning(node) ? undefined : `Node ${id} does not run.`;
  return [
    command('Kill', ['kill', id], 'Ends the process at once, as kill -9 does. Its disk stays.', down),
    process === 'paused'
      ? command('Resume', ['resume', id], 'Wakes the process up.')
      : command('Pause', ['pause', id], 'Freezes the process, as a long garbage collection does.', down),
    command('Stop', ['stop', id], 'Stops the node cleanly. It first hands over its locks and its leadership.', down),
    down === undefined
      ? command('Restart', ['restart', id], 'Stops the node cleanly, and starts it again.')
      : command('Start', ['restart', id], 'Starts the node from its disk.'),
  ];
}

function dataCommands(moment: Moment, node: NodeView): Command[] {
  const { id } = node;
  const { snapshot } = moment;
  const down = obstacleOf(moment, node);
  const install = `Installs the snapshot of round ${snapshot?.round} from node ${snapshot?.from}, if it is ahead.`;
  return [
    command('Corrupt state', ['corrupt', id], 'Makes the counter wrong in this node’s memory.', down),
    command('Verify now', ['verify', id], 'Compares the states of all nodes.', obstacleOf(moment, node, 'verify')),
    command('Take snapshot', ['takeSnapshot', id], 'Takes a snapshot, which you can install on another node.', down),
    command('Install snapshot', ['installSnapshot', id], install, snapshot ? down : 'Take a snapshot first.'),
    command('Wipe disk', ['wipe', id], 'Kills the process, and erases all that it has stored.'),
    command('Leave a gap', ['appendAhead', id], 'Appends an entry three rounds ahead of the log.', down),
  ];
}

function memberCommands(moment: Moment, node: NodeView): Command[] {
  const { id } = node;
  const leader = leaderOf(moment);
  const noTransfer = leader === undefined ? 'No node leads.' : obstacleOf(moment, leader, 'leadership');
  return [
    command(
      'Make leader',
      ['transfer', id],
      'Asks the leader to hand over to this node.',
      leader === node ? `Node ${id} leads already.` : noTransfer,
    ),
    moment.members.includes(id)
      ? command('Remove', ['remove', id], 'Removes this member through the log, and then stops it.')
      : command('Add', ['add', id], 'Starts this node, and adds it through the log.'),
  ];
}

/** Returns the buttons for one node. Their places never change, so the focus stays where it is. */
export const nodeCommands = (moment: Moment, node: NodeView): CommandGroup[] => [
  { title: 'Application', commands: applicationCommands(moment, node) },
  { title: 'Process', commands: processCommands(node) },
  { title: 'Read', commands: readCommands(moment, node) },
  { title: 'Data', commands: dataCommands(moment, node) },
  { title: 'Member', commands: memberCommands(moment, node) },
];

/** Returns the few buttons that a phone always shows. */
export const shortcutCommands = (moment: Moment, node: NodeView): Command[] =>
  [...applicationCommands(moment, node), ...processCommands(node)].filter(({ action: [name] }) =>
    ['append', 'kill', 'pause', 'resume', 'restart'].includes(name),
  );

/** Returns the command that adds a node which the run has not had yet. */
export function newMemberCommand({ nodes }: Moment): Command {
  const id = nodeIds.find((each) => nodes.every((node) => node.id !== each));
  const obstacle = id === undefined ? `The playground has room for ${nodeIds.length} nodes.` : undefined;
  return command('Add a member', ['add', id ?? 'a'], `Starts node ${id}, and adds it through the log.`, obstacle);
}

/** Returns the buttons with which to try a decoration that has no others. */
export function trialCommands(moment: Moment, node: NodeView): Partial<Record<DecorationName, Command>> {
  const { id } = node;
  const down = obstacleOf(moment, node);
  return {
    schemas: command('Append −99', ['appendInvalid', id], 'The schema refuses an amount that is not positive.', down),
    clients: command('Append from a client', ['appendAsClient'], 'A process that is not a member appends an entry.'),
    presence: command('Join a group', ['joinGroup', id], `Node ${id} joins, and counts the live processes.`, down),
    schedules: command('Run a schedule', ['schedule', id], `Node ${id} offers to run a job every 8 s.`, down),
    maps: command('Set a key', ['setKey', id], `Sets a key of a shared map, on node ${id}.`, down),
  };
}
