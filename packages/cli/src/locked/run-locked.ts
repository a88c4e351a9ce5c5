import { existsSync } from 'node:fs';
import { hostname } from 'node:os';
import { showText } from '@paxakos/settings';
import { integerOf, millisecondsOf } from '../cli/settings.ts';
import { type ConnectionArguments, clientsOf, tokenOf } from '../cluster/connection.ts';
import { CommandError, UsageError } from '../command-error.ts';
import { say } from '../terminal/output.ts';
import { commandEnvironment } from './command-environment.ts';
import { GuardedCommand, type Outcome } from './guarded-command.ts';
import { Hold } from './hold.ts';
import { type LockRequest, LockWait } from './lock-wait.ts';
import { runExitCodes } from './run-exit-codes.ts';
import { ignoredSignals, ignoring, SignalRelay } from './signals.ts';

/** The options of `paxakos locks run`. */
export interface RunArguments extends ConnectionArguments {
  readonly wait?: string;
  readonly ttl?: string;
  readonly label?: string;
  readonly shared?: boolean;
  readonly limit?: string;
  readonly hideToken?: boolean;
  readonly ignoreSignal?: string;
}

/** Runs a command while the cluster holds a lock for it. Sets the exit code to that of the command. */
export async function runLocked(name: string, typed: readonly string[], given: RunArguments): Promise<void> {
  const [program = ''] = typed;
  if (program === '') throw new UsageError('the command is empty: name a program after --');
  const ignored = ignoredSignals(given.ignoreSignal);
  const relay = new SignalRelay(ignored);
  const request = requestOf(name, given);
  // Read the token only once, because its file may be a pipe.
  const token = tokenOf(given);
  const clients = clientsOf(given, undefined, token);
  const timeoutMs = millisecondsOf('--timeout', given.timeout) ?? 10_000;
  const inherited = commandEnvironment(given.hideToken === true ? { token } : undefined);
  const command = ignoring(ignored, typed);
  const guarded = await GuardedCommand.prepare(inherited);
  const ended = new AbortController();
  try {
    const grant = await new LockWait(clients, request, timeoutMs, ended.signal).granted();
    const hold = new Hold(grant, guarded);
    let outcome: Outcome = { type: 'unstarted' };
    if (await hold.confirm()) {
      const env = { ...inherited, PAXAKOS_LOCK_NAME: name, PAXAKOS_LOCK_TOKEN: `${grant.token}` };
      guarded.send({ type: 'start', name, command, env, deadline: hold.deadline });
      relay.target = (signal) => guarded.send({ type: 'signal', signal });
      void hold.keep();
      outcome = await guarded.outcome;
    }
    relay.holdBack();
    hold.end();
    const isReleased = outcome.type === 'ended' && outcome.survivors.length > 0 ? false : await hold.release();
    relay.finish(exitCodeOf(outcome, name, program, hold.lossReason));
    if (!isReleased) say(`warning: the lock ${name} was not released, and stays taken until it expires`);
  } finally {
    ended.abort();
    guarded.close();
  }
}

/** Throws a `UsageError` unless a lock can have this name. */
export function checkLockName(name: string): void {
  if (name === '' || name.length > 1_024)
    throw new UsageError(`the name of the lock is ${showText(name)}: use 1 to 1,024 characters`);
}

function requestOf(name: string, given: RunArguments): LockRequest {
  const { label = `${hostname().slice(0, 100)}:${process.pid}`, limit, shared } = given;
  const waitMs = millisecondsOf('--wait', given.wait, 0);
  checkLockName(name);
  if (label.length > 128 || /\p{Cc}/u.test(label))
    throw new UsageError(`--label is ${showText(label)}: use one line of at most 128 characters`);
  if (shared === true && limit !== undefined)
    throw new UsageError('--shared and --limit cannot be combined: use one of them');
  return {
    name,
    ttlMs: millisecondsOf('--ttl', given.ttl, 1_000, 60_000) ?? 10_000,
    label,
    ...(waitMs !== undefined && { waitMs }),
    ...(shared === true && { shared }),
    ...(limit !== undefined && { limit: integerOf({ name: '--limit', text: limit }, 1) }),
  };
}

function exitCodeOf(outcome: Outcome, name: string, program: string, lossReason: string | undefined): number {
  if (outcome.type === 'failed') throw startError(program, outcome.code);
  const reason = outcome.reason ?? lossReason ?? 'no renewal was confirmed in time';
  const code = 'PAXAKOS_LEASE_LOST';
  if (outcome.type === 'unstarted')
    throw new CommandError(`the command was not started: ${reason}`, { code, exitCode: runExitCodes.failed });
  const { exitCode, hasOverrun, isLost, survivors } = outcome;
  if (!isLost) return exitCode;
  let fate = 'so the command was ended';
  if (hasOverrun) fate = `but the command could not be ended, and ran on without it until it exited with ${exitCode}`;
  if (survivors.length > 0)
    fate = `but the command could not be ended, and still runs as process ${survivors.join(', ')}`;
  throw new CommandError(`the lock ${name} was lost, ${fate}: ${reason}`, { code, exitCode: runExitCodes.lost });
}

function startError(program: string, code: string | undefined): CommandError {
  const isMissing = code === 'ENOENT';
  let remedy = 'name an executable program after --';
  if (isMissing && existsSync(program))
    remedy = program.includes('/') ? 'correct the interpreter in its first line' : `write ./${program}`;
  if (code === 'E2BIG') remedy = 'shorten its arguments or its environment';
  const exitCode = isMissing ? runExitCodes.notFound : runExitCodes.notExecutable;
  // Cut the name of a missing program after its first `=` or space. In `-- PASSWORD=x job` and `-- 'job --password x'`, the rest is a secret.
  const shown = existsSync(program) ? program : program.replace(/(?<=[=\s]).+/s, '…');
  return new CommandError(`${shown} cannot be run (${code}): ${remedy}`, { code, exitCode });
}
