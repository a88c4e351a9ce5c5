import { createInterface } from 'node:readline';
import type { Command } from 'commander';
import { addSwitch } from '../cli/options.ts';
import { UsageError } from '../command-error.ts';
import { say } from './output.ts';

/** The value of the option that `addConfirmation` adds. */
export interface ConfirmArguments {
  readonly yes?: boolean;
}

/** Adds `--yes` to a dangerous command. */
export function addConfirmation(command: Command): void {
  addSwitch(command, '--yes', 'Do not ask for confirmation');
}

/** Explains a danger, and asks whether to go on. Rejects with a `UsageError` unless the user agrees, or has passed `--yes`. */
export async function confirm({ yes }: ConfirmArguments, danger: readonly string[]): Promise<void> {
  for (const line of danger) say(line);
  if (yes === true) return;
  if (!process.stdin.isTTY || process.stdin.readableEnded)
    throw new UsageError('nothing was changed: without a terminal, confirm with --yes');
  process.stderr.write('Type yes to go on: ');
  const lines = createInterface({ input: process.stdin, terminal: false });
  const { value } = (await lines[Symbol.asyncIterator]().next()) as { readonly value?: string };
  lines.close();
  if (!/^y(es)?$/i.test(value?.trim() ?? '')) throw new UsageError('nothing was changed, because you did not confirm');
}
