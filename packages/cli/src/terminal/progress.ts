import { escapeText } from '@paxakos/settings';
import { visible } from './output.ts';

/**
 * Awaits `work`, and meanwhile shows `describe()` on standard error: as one changing line in a terminal, and otherwise as a line every two
 * seconds. Quick work shows nothing. Each new result of `advise()` gets a line of its own, because the changing line is cut to the terminal's width.
 */
export async function withProgress<Result>(
  describe: () => string,
  work: Promise<Result>,
  advise?: () => string | undefined,
): Promise<Result> {
  const { stderr } = process;
  const isTerminal = stderr.isTTY && process.env.TERM !== 'dumb';
  const clear = '\r\u001b[K';
  const startedAt = performance.now();
  let advised: string | undefined;
  const show = (): void => {
    const advice = advise?.();
    if (advice !== undefined && advice !== advised) {
      advised = advice;
      stderr.write(`${isTerminal ? clear : ''}${visible(`${describe()}: ${advice}`)}\n`);
    }
    const line = escapeText(`${describe()} (${Math.round((performance.now() - startedAt) / 1_000)} s)`);
    stderr.write(isTerminal ? `${clear}${line.slice(0, (stderr.columns || 80) - 1)}` : `${line}\n`);
  };
  const timer = setInterval(show, isTerminal ? 250 : 2_000);
  try {
    return await work;
  } finally {
    clearInterval(timer);
    if (isTerminal) stderr.write(clear);
  }
}
