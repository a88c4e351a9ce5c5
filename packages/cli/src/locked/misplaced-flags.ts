import type { Command } from 'commander';
import { UsageError } from '../command-error.ts';
import { say } from '../terminal/output.ts';

const remedy = 'put the options of paxakos first, and -- before the command';

/**
 * Checks the flags that follow the user's command if no `--` precedes it. `paxakos` consumes them, although they may be meant for that
 * command. Throws a `UsageError` for an unknown flag, and for one that would allow several holders. Warns about the others.
 */
export function checkMisplacedFlags({ options }: Command, args: readonly string[]): void {
  const taken: string[] = [];
  for (let at = 0, operands = 0; at < args.length; at++) {
    const arg = args[at] as string;
    if (arg === '--') {
      if (operands >= 2) taken.push(arg);
      break;
    }
    if (!/^-[^\d.]/.test(arg)) {
      operands += 1;
      continue;
    }
    const [, flag = '', inline] = /^(--[^=]*|-.)(?:=(.*))?/s.exec(arg) ?? [];
    const option = options.find(({ long }) => long === flag);
    const value = inline ?? (option?.required ? args[++at] : undefined);
    // An unknown flag before the command is left to Commander, which reports it or prints the help.
    if (operands < 2 && option === undefined) return;
    if (operands < 2) continue;
    if (option === undefined) throw new UsageError(`${flag} follows the command, but would not reach it: ${remedy}`);
    if (flag === '--limit' ? value !== '1' : flag === '--shared' && !/^(false|no|n|off|0)$/i.test(value ?? ''))
      throw new UsageError(`${flag} follows the command, but would let several jobs hold the lock: ${remedy}`);
    taken.push(flag);
  }
  if (taken.length > 0) say(`warning: paxakos takes ${taken.join(', ')} away from the command: ${remedy}`);
}
