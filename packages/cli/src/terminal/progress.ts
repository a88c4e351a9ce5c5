import { escapeText } from '@paxakos/settings';

/**
 * Awaits `work`, and meanwhile shows `describe()` on standard error: as one changing line in a terminal, and otherwise as a line every two
 * seconds. Quick work shows nothing.
 */
export async function withProgress<Result>(describe: () => string, work: Promise<Result>): Promise<Result> {
  const { stderr } = process;
  const isTerminal = stderr.isTTY && process.env.TERM !== 'dumb';
  const clear = '\r\u001b[K';
  const startedAt = performance.now();
  const show = (): void => {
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
