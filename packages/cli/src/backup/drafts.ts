// A result is written under another name first, so that it appears complete or not at all.
import { randomBytes } from 'node:crypto';
import { rmSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { constants } from 'node:os';
import { join } from 'node:path';

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** Calls `write` with an unused path in `folder`. Deletes whatever is left there, also after a signal. Syncs the folder if `write` succeeds. */
export async function withDraft<Result>(folder: string, write: (draft: string) => Promise<Result>): Promise<Result> {
  const draft = join(folder, `.paxakos-${randomBytes(8).toString('hex')}.tmp`);
  const remove = (): void => rmSync(draft, { recursive: true, force: true, maxRetries: 3 });
  const onSignal = (signal: NodeJS.Signals): void => {
    remove();
    process.exit(128 + constants.signals[signal]);
  };
  for (const signal of signals) process.on(signal, onSignal);
  try {
    const result = await write(draft);
    const handle = await open(folder, 'r');
    try {
      await handle.sync();
    } finally {
      await handle.close();
    }
    return result;
  } finally {
    remove();
    for (const signal of signals) process.off(signal, onSignal);
  }
}
