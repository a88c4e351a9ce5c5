import { hostText } from '@paxakos/settings/internal';
import type { RedisOptions } from 'ioredis';
import type { Endpoint } from './address.ts';
import { redactArguments } from './redact-arguments.ts';

const sentinelPort = 26379;

/** No sentinel has told where the primary is. The message has the answer of each sentinel. */
export class SentinelError extends Error {
  /** True if all sentinels have refused the login, so that another attempt cannot succeed. */
  readonly isRefusal: boolean;

  constructor(message: string, isRefusal: boolean) {
    super(message);
    this.isRefusal = isRefusal;
  }
}

/** Returns the sentinels in the options, with the defaults of ioredis. */
export function sentinelsOf({ sentinels }: RedisOptions): Endpoint[] {
  return (sentinels ?? []).map((each) => ({
    ...each,
    host: each.host ?? 'localhost',
    port: each.port ?? sentinelPort,
  }));
}

const addressOf = ({ host, port }: Endpoint): string => hostText(host, port);

/** Returns the addresses of the sentinels in the options, for error messages. */
export const sentinelsText = (options: RedisOptions): string =>
  `${sentinelsOf(options).map(addressOf).join(' or ')} (sentinel)`;

/**
 * Collects why each sentinel could not name the primary. ioredis asks them in turn, and then reports only that all are unreachable, even if
 * they have refused the login. Its errors have neither codes nor fields, so this class reads their texts. If a text changes, the user sees the
 * error of ioredis instead.
 */
export class SentinelFailures {
  readonly #options: RedisOptions;
  /** The reason for each sentinel, by its address. */
  readonly #reasons = new Map<string, string>();
  /** The sentinels that had failed before another one led to the primary. */
  #passed: readonly string[] = [];
  /** How often a sentinel has failed in the current attempt to connect. */
  #failures = 0;

  constructor(options: RedisOptions) {
    this.#options = options;
  }

  /** Takes the argument of a `sentinelError` event. */
  add({ message }: Error): void {
    this.#failures += 1;
    const [, host, port, reason = ''] = /sentinel (\S+):(\w+) (?:because |successfully, )(.*)/s.exec(message) ?? [];
    if (host !== undefined) this.#reasons.set(hostText(host, Number(port) || sentinelPort), redactArguments(reason));
  }

  noteAttempt(): void {
    this.#failures = 0;
  }

  noteConnected(): void {
    this.#passed = [...this.#reasons.keys()];
    this.#reasons.clear();
  }

  /** Returns the options for a further connection. That one asks the failed sentinels last, so that it does not wait for them again. */
  withFailedLast(options: RedisOptions): RedisOptions {
    if (this.#passed.length === 0) return options;
    const rankOf = (sentinel: Endpoint): number => Number(this.#passed.includes(addressOf(sentinel)));
    return { ...options, sentinels: sentinelsOf(options).sort((one, other) => rankOf(one) - rankOf(other)) };
  }

  /**
   * Returns true if the error blames all sentinels before each one has failed. Before version 6.1, ioredis begins an attempt behind the sentinel
   * that answered last, and reports that error when it reaches the end of its list. Then it asks the others.
   */
  isPremature(error: Error): boolean {
    return endsRound(error) && this.#failures < (this.#options.sentinels?.length ?? 0);
  }

  /** Returns a `SentinelError` in place of the error with which ioredis ends a round of questions. Returns any other error as it is. */
  explain(error: Error): Error {
    if (this.#reasons.size === 0 || !endsRound(error)) return error;
    const reasons = [...this.#reasons];
    this.#reasons.clear();
    const { name, sentinels } = this.#options;
    const refusals = reasons.filter(([, reason]) => isRefusedLogin(reason));
    return new SentinelError(
      `no Redis sentinel has named the primary ${JSON.stringify(name)}: ${reasons.map(problemOf).join('; ')}`,
      refusals.length === reasons.length && refusals.length >= (sentinels?.length ?? 0),
    );
  }
}

const endsRound = ({ message }: Error): boolean => message.startsWith('All sentinels');

const isRefusedLogin = (reason: string): boolean => /^(WRONGPASS|NOAUTH)|invalid password/.test(reason);

function problemOf([sentinel, reason]: readonly [string, string]): string {
  if (isRefusedLogin(reason))
    return `${sentinel} refused the login: check sentinelUsername and sentinelPassword of the client (${reason})`;
  if (/No such master|invalid reply: null/.test(reason))
    return `${sentinel} does not know this name: check the name of the client`;
  if (/^(Connection is closed|Command timed out)/.test(reason))
    return `${sentinel} cannot be reached: start it, or check sentinels and sentinelTLS of the client`;
  return `${sentinel} has failed (${reason})`;
}
