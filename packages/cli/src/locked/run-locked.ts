import { hostname } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import type { HoldLine, HoldRequest, RenewAnswer } from '@paxakos/admin';
import { integerOf, millisecondsOf } from '../cli/settings.ts';
import { type AdminClient, errorOf } from '../cluster/admin-client.ts';
import { type ConnectionArguments, connect } from '../cluster/connection.ts';
import { CommandError, exitCodes, UsageError } from '../command-error.ts';
import { reasonOf } from '../reason-of.ts';
import { say } from '../terminal/output.ts';
import { machineNow } from './guard.ts';
import { GuardedCommand, type Outcome } from './guarded-command.ts';

/** The options of `paxakos locks run`. */
export interface RunArguments extends ConnectionArguments {
  readonly wait?: string;
  readonly ttl?: string;
  readonly label?: string;
  readonly shared?: boolean;
  readonly limit?: string;
}

type Held = Extract<HoldLine, { readonly type: 'held' }>;

/** Commands seldom use these codes. The last three mean the same as for `timeout` and `env`. */
const runExitCodes = { lost: 123, busy: 124, failed: 125, notExecutable: 126, notFound: 127 } as const;
const forwarded = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT'] as const;
/** A lock that is not released in this many milliseconds expires by itself. */
const releaseMs = 2_000;

/** Runs a command while a member holds a lock for it. Sets the exit code to that of the command. */
export async function runLocked(name: string, command: readonly string[], given: RunArguments): Promise<void> {
  if (command[0] === '') throw new UsageError('the command is empty: name a program after --');
  const request = requestOf(name, given);
  const client = await connect(given);
  const guarded = await GuardedCommand.prepare();
  const ended = new AbortController();
  try {
    const hold = new Hold(client, guarded, request, ended.signal);
    const { outcome, reason } = await hold.run(command, millisecondsOf('--timeout', given.timeout) ?? 10_000);
    process.exitCode = exitCodeOf(
      outcome,
      command[0] ?? '',
      `the lock ${name} was lost, so the command was ended: ${reason}`,
    );
  } finally {
    ended.abort();
    guarded.close();
  }
}

function requestOf(name: string, given: RunArguments): HoldRequest & { readonly ttlMs: number } {
  const waitMs = millisecondsOf('--wait', given.wait, 0);
  return {
    name,
    ttlMs: millisecondsOf('--ttl', given.ttl, 1_000, 60_000) ?? 10_000,
    label: given.label ?? `${hostname().slice(0, 100)}:${process.pid}`,
    ...(waitMs !== undefined && { waitMs }),
    ...(given.shared === true && { shared: true }),
    ...(given.limit !== undefined && { limit: integerOf({ name: '--limit', text: given.limit }, 1) }),
  };
}

function exitCodeOf(outcome: Outcome, program: string, lossText: string): number {
  if (outcome.type === 'failed') {
    const exitCode = outcome.code === 'ENOENT' ? runExitCodes.notFound : runExitCodes.notExecutable;
    throw new CommandError(`${program} cannot be run (${outcome.code}): name an executable program after --`, {
      exitCode,
    });
  }
  if (outcome.isLost) throw new CommandError(lossText, { code: 'PAXAKOS_LEASE_LOST', exitCode: runExitCodes.lost });
  return outcome.exitCode;
}

/** One lock that a member holds for this process. */
class Hold {
  readonly #client: AdminClient;
  readonly #guarded: GuardedCommand;
  readonly #request: HoldRequest & { readonly ttlMs: number };
  readonly #ended: AbortSignal;
  #reason: string | undefined;

  constructor(
    client: AdminClient,
    guarded: GuardedCommand,
    request: HoldRequest & { readonly ttlMs: number },
    ended: AbortSignal,
  ) {
    this.#client = client;
    this.#guarded = guarded;
    this.#request = request;
    this.#ended = ended;
  }

  async run(command: readonly string[], timeoutMs: number): Promise<{ outcome: Outcome; reason: string }> {
    const { held, lines, deadline } = await this.#take(timeoutMs).catch((cause: unknown) => {
      if (!(cause instanceof CommandError) || cause.exitCode === exitCodes.usage) throw cause;
      const exitCode = cause.code === 'PAXAKOS_LEASE_TIMEOUT' ? runExitCodes.busy : runExitCodes.failed;
      throw new CommandError(cause.message, { cause, code: cause.code, exitCode });
    });
    const env = { ...process.env, PAXAKOS_LOCK_NAME: this.#request.name, PAXAKOS_LOCK_TOKEN: `${held.token}` };
    for (const signal of forwarded) process.on(signal, () => this.#guarded.send({ type: 'signal', signal }));
    this.#guarded.send({ type: 'start', command, env, deadline });
    void this.#follow(lines);
    void this.#keep(held, deadline);
    const outcome = await this.#guarded.outcome;
    const reason = this.#reason ?? 'no renewal was confirmed in time';
    await this.#client.post('/api/locks/release', { hold: held.hold }, releaseMs).catch(() => {});
    return { outcome, reason };
  }

  async #take(timeoutMs: number): Promise<{ held: Held; lines: AsyncGenerator<HoldLine>; deadline: number }> {
    const response = await this.#client.open(
      'POST',
      '/api/locks/hold',
      { ...this.#request },
      { timeoutMs, signal: this.#ended },
    );
    const lines = this.#client.lines<HoldLine>(response);
    for (let next = await lines.next(); next.done !== true; next = await lines.next()) {
      const line = next.value;
      if (line.type === 'error') throw errorOf(line);
      if (line.type === 'waiting') say(`waiting for the lock ${this.#request.name}, in place ${line.place}`);
      if (line.type !== 'held') continue;
      // From now on, the deadline notices silence.
      response.setTimeout(0);
      // The line may have been on its way for any time, so only a renewal tells how long the lock is valid.
      return { held: line, lines, deadline: await this.#renew(line) };
    }
    throw new CommandError('the member has ended the wait: try again, or ask another member');
  }

  async #renew({ hold }: Held): Promise<number> {
    const sentAt = machineNow();
    const { validMs } = await this.#client.post<RenewAnswer>(
      '/api/locks/renew',
      { hold },
      this.#request.ttlMs,
      this.#ended,
    );
    return sentAt + validMs;
  }

  async #keep(held: Held, first: number): Promise<void> {
    for (let deadline = first; !this.#ended.aborted; ) {
      try {
        await sleep(Math.max(50, (deadline - machineNow()) / 8), undefined, { signal: this.#ended });
        deadline = await this.#renew(held);
        this.#guarded.send({ type: 'renewed', deadline });
      } catch (error) {
        // After any other error, the next renewal may succeed. Otherwise, the guard ends the command before the deadline.
        const { cause, code } = error as CommandError;
        if (code === 'PAXAKOS_LEASE_LOST') this.#guarded.send({ type: 'lost', mayLinger: true });
        if ((cause as NodeJS.ErrnoException | undefined)?.code === 'ECONNREFUSED')
          this.#guarded.send({ type: 'lost', mayLinger: false });
      }
    }
  }

  async #follow(lines: AsyncGenerator<HoldLine>): Promise<void> {
    let mayLinger = false;
    try {
      for await (const line of lines) {
        if (line.type !== 'error') continue;
        this.#reason = line.message;
        mayLinger = line.code === 'PAXAKOS_LEASE_LOST';
        break;
      }
    } catch (error) {
      this.#reason = `the connection to the member broke (${reasonOf((error as Error).cause ?? error)})`;
    }
    this.#guarded.send({ type: 'lost', mayLinger });
  }
}
