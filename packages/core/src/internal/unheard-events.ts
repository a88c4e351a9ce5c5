import { type Clock, escapeText } from '../contracts/index.ts';
import { isError } from '../contracts/is-error.ts';
import { causesText, thrownText } from './causes.ts';

/**
 * In each period of this many milliseconds, the errors of at most `hooksMax` hooks are printed, one for each hook. Further
 * errors are only counted.
 */
const periodMs = 60_000;
const hooksMax = 10;
const framesMax = 10;

/** Prints the errors and warnings of a node or a client to the console, if no listener receives them. */
export class UnheardEvents {
  readonly #clock: Clock;
  readonly #id: string;
  readonly #printed = new Set<string>();
  #periodEndsAt = Number.NEGATIVE_INFINITY;
  #omitted = 0;

  constructor(clock: Clock, id: string) {
    this.#clock = clock;
    this.#id = escapeText(id);
  }

  /** Prints the error with its causes and its stack, unless this hook was printed recently. */
  hookError(hook: string, error: unknown): void {
    const now = this.#clock.now();
    if (now >= this.#periodEndsAt) {
      this.#periodEndsAt = now + periodMs;
      this.#printed.clear();
    }
    if (this.#printed.has(hook) || this.#printed.size >= hooksMax) {
      this.#omitted += 1;
      return;
    }
    this.#printed.add(hook);
    const problem = escapeText(`${hook} has failed: ${thrownText(error)}`);
    const omitted = this.#omitted === 0 ? '' : ` (errors left out before this one: ${this.#omitted})`;
    this.#omitted = 0;
    const remedy = 'Correct the cause, or listen for hookError';
    this.#print('error', `${problem}${causesText(problem, error)}. ${remedy}${omitted}${framesOf(error)}`);
  }

  /** Prints a warning. The caller must limit how often it does so. */
  warning(text: string): void {
    this.#print('warn', escapeText(text, 2_000));
  }

  #print(level: 'error' | 'warn', text: string): void {
    try {
      // Passes the text as an argument of `%s`, because the console would treat a % in its first argument as a placeholder.
      console[level]('%s', `paxakos ${level} [${this.#id}] ${text}`);
    } catch {
      // Some test runners install a console that throws. There is nowhere left to report that error.
    }
  }
}

/** Returns the stack frames of an error. Prefers those of its cause, which are closer to the fault. */
function framesOf(error: unknown): string {
  try {
    const { stack, message } = Object(isError(Object(error).cause) ? Object(error).cause : error) as Error;
    // Removes the message from the stack first, because the message may have lines that look like stack frames.
    const frames = stack?.replace(message, '').match(/^ +at .*/gm) ?? [];
    return frames
      .slice(0, framesMax)
      .map((frame) => `\n${escapeText(frame)}`)
      .join('');
  } catch {
    return '';
  }
}
