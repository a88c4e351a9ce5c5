import { type Clock, type CommunicatorTrouble, isPaxakosError } from '@paxakos/core/contracts';
import { causesText, thrownText } from '@paxakos/core/internal';
import { escapeText } from '@paxakos/settings';
import { detailsOf } from './error-details.ts';
import { loggedError } from './logged-error.ts';
import { type Logger, type LoggerOption, loggerOf } from './logger.ts';

/** The same line is logged at most once in this many milliseconds. Lines that differ only in their numbers count as the same. */
const repeatMs = 60_000;
/** The maximum number of lines of one level within `repeatMs`. Anyone on the bus can cause distinct lines by inventing ids. */
const linesMax = 60;
/** Beyond `linesMax`, this many lines of one level within `repeatMs` may have the topic of an earlier line. So a flood on one topic hides no other. */
const variantsMax = 20;
/**
 * The maximum number of lines about operators' actions, for each level, within `repeatMs`. They do not count towards `linesMax`, so that neither kind
 * of line can suppress the other.
 */
const actionsMax = 600;
/** The maximum length of a line, in characters. */
const lineLengthMax = 2_000;

export type LogLevel = keyof Logger;

/** The fields of a line. `code` names its kind. */
export interface LogDetails {
  readonly code: string;
  readonly peer?: string | undefined;
  readonly err?: unknown;
  /** True if a job has thrown `err`. A logger that takes only text, such as `console`, then gets the stack and the causes after the message. */
  readonly isThrown?: boolean | undefined;
  /** A text that similar lines share. Only a few of them are logged. By default, each line is a topic of its own. */
  readonly topic?: string | undefined;
}

interface Period {
  readonly endsAt: number;
  /** The lines that were logged in this period, by topic. Their numbers are masked, so that lines that differ only in numbers count as repeats. */
  readonly logged: Map<string | symbol, Set<string | symbol>>;
  /** The number of logged lines that were not the first of their topic. */
  variants: number;
  /** The number of lines that were left out since the last one. */
  omitted: number;
}

/** Writes the lines of one node or client. Each message becomes one line of plain text with the causes of its error, and repeats are limited. */
export class ProblemLog {
  readonly #logger: Logger;
  readonly #clock: Clock;
  readonly #node: string;
  readonly #periods = new Map<string, Period>();
  /** The peers whose loss was logged as a warning. `undefined` stands for the bus. */
  readonly #lost = new Set<string | undefined>();

  /** @throws `InvalidError` (`PAXAKOS_INVALID`) if `logger` is no logger. */
  constructor(logger: LoggerOption, clock: Clock, node: string) {
    this.#logger = loggerOf(logger);
    this.#clock = clock;
    this.#node = escapeText(node);
  }

  /** Logs a message, unless it repeats a recent one. Returns true if it was logged. */
  limited(level: LogLevel, message: string, details: LogDetails): boolean {
    if (this.#logger[level] === undefined) return false;
    const keyOf = (text: string): string => `${details.peer} ${shapeOf(lineOf(text, details.err))}`;
    const suffix = this.#admit(level, linesMax, keyOf(message), details.topic && keyOf(details.topic));
    if (suffix !== undefined) this.always(level, message + suffix, details);
    return suffix !== undefined;
  }

  /** Logs what an operator has done, even if it repeats a recent line. */
  action(level: LogLevel, message: string): void {
    const suffix = this.#admit(`${level} action`, actionsMax, Symbol());
    if (suffix !== undefined) this.always(level, message + suffix, { code: 'action' });
  }

  /**
   * Applies the rate limit to a line. Returns `undefined` if the line must be left out. Otherwise, returns a suffix for it, which counts the lines
   * that were left out before, or is empty.
   */
  #admit(lane: string, max: number, key: string | symbol, topic = key): string | undefined {
    const now = this.#clock.now();
    const last = this.#periods.get(lane);
    const period: Period =
      last && now < last.endsAt
        ? last
        : { endsAt: now + repeatMs, logged: new Map(), variants: 0, omitted: last?.omitted ?? 0 };
    this.#periods.set(lane, period);
    const similar = period.logged.get(topic);
    if (similar === undefined ? period.logged.size >= max : similar.has(key) || period.variants >= variantsMax) {
      period.omitted += 1;
      return undefined;
    }
    if (similar !== undefined) period.variants += 1;
    period.logged.set(topic, (similar ?? new Set()).add(key));
    const { omitted } = period;
    period.omitted = 0;
    return omitted === 0 ? '' : ` (repeated lines left out before this one: ${omitted})`;
  }

  /** Logs a message without a rate limit. The caller must limit the rate. */
  always(level: LogLevel, message: string, { code, peer, err, isThrown }: LogDetails): void {
    const shown = err !== undefined && { err: loggedError(err) };
    const fields = { node: this.#node, code, ...(peer !== undefined && { peer }), ...shown };
    const line = lineOf(message, err);
    // An unknown logger may treat its first argument as the message, so the fields convert to the text of the line.
    Object.defineProperty(fields, 'toString', { value: () => `[${this.#node}] ${line}` });
    Object.defineProperty(fields, 'details', { value: () => (isThrown ? detailsOf(err) : '') });
    try {
      Promise.resolve(this.#logger[level]?.(fields, line)).catch(() => {});
    } catch {
      // A logger that throws must not affect the node, and nothing is left to report it to.
    }
  }

  /** Logs a `hookError` event. If the error comes from the library, the line does not blame the application's function. */
  hookError(hook: string, error: unknown): void {
    const isOwn = isPaxakosError(error) && error.code !== 'PAXAKOS_INVALID';
    const effect = hook.endsWith('state.freeze')
      ? ', so this node can neither store snapshots nor compare its state'
      : '';
    const line = isOwn
      ? `${hook} has failed${effect}: ${thrownText(error)}`
      : `the function for ${hook} has failed: ${thrownText(error)}. Correct the function`;
    this.limited('error', line, { code: 'hookError', err: error });
  }

  /** Logs a `trouble` event. Routine trouble, as during the restart of a peer, is logged below the level `warn`. */
  trouble(trouble: CommunicatorTrouble): void {
    const { type, peer, reason, isHarmless, isRefusal, error, isThrown, topic } = trouble;
    const details = { code: type, peer, err: error, isThrown, topic };
    const subject = peer === undefined ? 'the bus' : `peer "${peer}"`;
    const cause = reason === undefined ? '' : `: ${reason}`;
    if (type === 'reconnected') {
      this.limited(this.#lost.delete(peer) ? 'warn' : 'debug', `${subject} is connected`, details);
    } else if (type === 'disconnected') {
      const isWarning = isRefusal === true || peer === undefined;
      const isLogged = this.limited(isWarning ? 'warn' : 'debug', `${subject} cannot be reached${cause}`, details);
      if (isWarning && isLogged && this.#lost.size < linesMax) this.#lost.add(peer);
    } else {
      const isRoutine = type === 'dropped' && isRefusal !== true;
      const about = peer === undefined ? '' : `${subject}${type === 'refused' ? ' is refused' : ''}: `;
      this.limited(isRoutine ? 'debug' : isHarmless ? 'info' : 'warn', about + (reason ?? type), details);
    }
  }
}

/** Appends the causes of the error to the message. If the line is too long, the message is truncated, and the causes are kept. */
function lineOf(message: string, error: unknown): string {
  const causes = causesText(escapeText(message, lineLengthMax), error);
  return escapeText(message, Math.max(lineLengthMax / 4, lineLengthMax - causes.length)) + causes;
}

/** Returns a message without the times and counts in it. Digits within names and addresses stay. */
export function shapeOf(message: string): string {
  return message.slice(0, lineLengthMax).replace(/(?<=^|[ (])\d[\d.,]*/g, '#');
}
