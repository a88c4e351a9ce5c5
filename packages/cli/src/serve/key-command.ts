import { randomBytes } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { showText } from '@paxakos/settings';
import type { Command } from 'commander';
import { CommandError, exitCodes, writeError } from '../command-error.ts';
import { say } from '../terminal/output.ts';

const keyBytes = 32;

/** Adds `paxakos key`. It never replaces a file, because a running cluster may depend on the key in it. */
export function addKeyCommand(program: Command): void {
  program
    .command('key')
    .description('Writes a new key for the bus, which only this user can read')
    .argument('<FILE>', 'New file, such as bus.key')
    .action(async (file: string) => {
      const key = randomBytes(keyBytes).toString('hex');
      try {
        await writeFile(file, `${key}\n`, { flag: 'wx', mode: 0o600 });
      } catch (cause) {
        if ((cause as NodeJS.ErrnoException).code !== 'EEXIST') throw writeError(file, cause);
        const message = `${showText(file)} exists already: keep using it, or name a new file`;
        throw new CommandError(message, { cause, exitCode: exitCodes.refused });
      }
      say(`wrote ${showText(file)}: copy it to each member and client, and name it in the bus address with ?keyFile=`);
    });
}
