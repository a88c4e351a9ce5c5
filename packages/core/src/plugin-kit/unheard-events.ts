import { type Clock, escapeText } from '../contracts/index.ts';
import { causesText, thrownText } from './causes.ts';

/** Each hook is printed at most once in this many milliseconds, and at most `hooksMax` different ones. The others are counted. */
const periodMs = 60_000;
const hooksMax = 10;
const framesMax = 10;

/** Prints to the console what a node or a client would report to nobody. Not for plugins. */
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

  /** Prints a warning whose rate the caller limits. */
  warning(text: string): void {
    this.#print('warn', escapeText(text, 2_000));
  }

  #print(level: 'error' | 'warn', text: string): void {
    try {
      // A console would interpret a % in the text.
      console[level]('%s', `paxakos ${level} [${this.#id}] ${text}`);
    } catch {
      // Test runners replace the console by one that throws, and nothing is left to report that to.
    }
  }
}

/** Returns the lines of the stack. That of a cause is nearer to the fault. */
function framesOf(error: unknown): string {
  try {
    const { stack, message } = Object(Object(error).cause instanceof Error ? Object(error).cause : error) as Error;
    // The message may have lines that look like frames.
    const frames = stack?.replace(message, '').match(/^ +at .*/gm) ?? [];
    return frames
      .slice(0, framesMax)
      .map((frame) => `\n${escapeText(frame)}`)
      .join('');
  } catch {
    return '';
  }
}
