import type { LocksAnswer, RevokeAnswer } from '@paxakos/admin';
import type { Command } from 'commander';
import type { LockStatus } from 'paxakos';
import { addName, addSwitch, addText } from '../cli/options.ts';
import { integerOf } from '../cli/settings.ts';
import { CommandError, exitCodes } from '../command-error.ts';
import { checkMisplacedFlags } from '../locked/misplaced-flags.ts';
import { checkLockName, runLocked } from '../locked/run-locked.ts';
import { addConfirmation, type ConfirmArguments, confirm } from '../terminal/confirm.ts';
import { print, tableOf } from '../terminal/output.ts';
import { withProgress } from '../terminal/progress.ts';
import type { AdminClient } from './admin-client.ts';
import { addClusterCommand, addReadingCommand, type ConnectionArguments, connect, longMs } from './connection.ts';
import { pagesOf, warnIfStale } from './pages.ts';

/** The number of revocations that run at once. A member refuses more than 128. */
const revocationsMax = 64;

/** Adds `paxakos locks`. */
export function addLockCommands(program: Command): void {
  const locks = program.command('locks').description('Lists and revokes locks, and runs a command under a lock');
  const list = addReadingCommand(locks, 'list', 'Lists the locks with their holders and waiters');
  addName(list, '--prefix <PREFIX>', 'List only the names that begin with this text');
  list.action(printLocks);
  const revoke = addClusterCommand(locks, 'revoke <NAME>', 'Takes a lock away from its holders');
  addText(revoke, '--holder <TOKEN>', 'Revoke only the holder with this fencing token');
  addConfirmation(revoke);
  revoke.action(revokeLock);
  const run = addClusterCommand(
    locks,
    'run <NAME> <COMMAND...>',
    'Runs a command under a lock, and ends it if the lock is lost',
  );
  addText(run, '--wait <30s>', 'Give up if the lock is not free within this time; 0 does not wait (Default: no limit)');
  addText(run, '--ttl <10s>', 'Time after which a silent caller loses the lock: 1s to 60s (Default: 10s)');
  addText(run, '--label <TEXT>', 'Name of this holder in lists (Default: host and process id)');
  addSwitch(run, '--shared', 'Share the lock with other shared holders');
  addText(run, '--limit <N>', 'Number of holders that the lock may have');
  addSwitch(run, '--hide-token', "Keep the admin token out of the command's environment");
  addText(
    run,
    '--ignore-signal <HUP>',
    'Signals that neither paxakos nor the command obeys (Default: inherited ones, if visible)',
  );
  locks.hook('preSubcommand', ({ args }, chosen) => {
    if (chosen === run) checkMisplacedFlags(run, args.slice(1));
  });
  run.usage('[options] <NAME> -- <COMMAND...>').action(runLocked);
}

async function printLocks(given: ConnectionArguments & { readonly prefix?: string }): Promise<void> {
  const client = await connect(given);
  const locks: LockStatus[] = [];
  let isStale = false;
  const pages = pagesOf<LocksAnswer>(client, '/api/locks', { prefix: given.prefix }, (page) => page.locks.at(-1)?.name);
  for await (const page of pages) {
    locks.push(...page.locks);
    isStale ||= page.isStale;
  }
  warnIfStale({ isStale });
  print(
    given,
    { locks, isStale },
    tableOf([['NAME', 'HOLDER', 'TOKEN', 'HELD FOR', 'WAITERS'], ...locks.flatMap(rowsOf)]),
  );
}

function rowsOf({ name, holders, waiters, waiterCount }: LockStatus): string[][] {
  const next = waiters.slice(0, 3).map(({ label }) => label);
  const waiting =
    waiterCount === 0 ? '0' : `${waiterCount}: ${next.join(', ')}${waiterCount > next.length ? ', …' : ''}`;
  if (holders.length === 0) return [[name, '-', '-', '-', waiting]];
  return holders.map(({ ageMs, isRevoked, label, token }) => [
    name,
    isRevoked ? `${label} (revoked)` : label,
    `${token}`,
    ageMs === undefined ? '-' : `${Math.round(ageMs / 1_000)} s`,
    waiting,
  ]);
}

async function holdersOf(client: AdminClient, name: string): Promise<LockStatus['holders']> {
  const page = await client.get<LocksAnswer>('/api/locks', { prefix: name, limit: 1 });
  warnIfStale(page);
  return page.locks.find((lock) => lock.name === name)?.holders ?? [];
}

/** Revokes the holder of each token. `undefined` stands for all holders. */
async function revokeEach(
  client: AdminClient,
  name: string,
  tokens: readonly (number | undefined)[],
): Promise<RevokeAnswer> {
  const revoked: RevokeAnswer['revoked'][] = [];
  for (let at = 0; at < tokens.length; at += revocationsMax) {
    const requests = tokens
      .slice(at, at + revocationsMax)
      .map((token) => client.post<RevokeAnswer>('/api/locks/revoke', { name, token }));
    revoked.push(...(await Promise.all(requests)).map((answer) => answer.revoked));
  }
  return { revoked: revoked.flat() };
}

async function revokeLock(
  name: string,
  given: ConnectionArguments & ConfirmArguments & { readonly holder?: string },
): Promise<void> {
  checkLockName(name);
  const token = given.holder === undefined ? undefined : integerOf({ name: '--holder', text: given.holder }, 1);
  const client = await connect(given, longMs);
  const notFound = (problem: string): CommandError =>
    new CommandError(`${problem}: see paxakos locks list`, { exitCode: exitCodes.notFound });
  // The lock may change hands while the question is open. So revoke only the holders that the question has named.
  const shown =
    token === undefined && given.yes !== true && process.stdin.isTTY ? await holdersOf(client, name) : undefined;
  if (shown?.length === 0) throw notFound(`${name} has no holder`);
  await confirm(given, [
    `${token === undefined ? `The holders of ${name} are` : `The holder of ${name} with the token ${token} is`} told to stop, and the work may remain half done. ${token === undefined ? 'The next waiter gets the lock' : 'Other holders keep the lock, and a waiter gets it only if its limit permits'}.`,
    ...(shown ?? []).map((holder) => `${holder.label} holds it with the token ${holder.token}.`),
  ]);
  const asked = revokeEach(client, name, shown?.map((holder) => holder.token) ?? [token]);
  const answer = await withProgress(() => 'waiting until the holders have lost the lock', asked);
  if (answer.revoked.length === 0) {
    if (shown !== undefined) throw notFound(`nothing was revoked, because these holders have lost ${name} meanwhile`);
    throw notFound(token === undefined ? `${name} has no holder` : `no holder of ${name} has the token ${token}`);
  }
  print(
    given,
    answer,
    answer.revoked.map((holder) => `${holder.label} has lost ${name}, with the token ${holder.token}`),
  );
}
