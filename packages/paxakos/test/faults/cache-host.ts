// A process that runs the functions of a test. It writes each result to a file, so that a test can wait for it with a blocked event loop.
import { renameSync, writeFileSync } from 'node:fs';
import * as paxakos from '../../src/index.ts';
import * as stores from '../../src/stores.ts';

const kept = { paxakos, stores };

process.on('disconnect', () => process.kill(process.pid, 'SIGKILL'));
process.on('message', (message: [string, unknown, string]) => void answer(message));

async function answer([source, argument, file]: [string, unknown, string]): Promise<void> {
  // oxlint-disable-next-line typescript/no-implied-eval -- the test sends its functions as text
  const run = async (): Promise<unknown> => new Function(`return ${source}`)()(kept, argument);
  const result = await run().then(
    (value) => ({ value }),
    (error: Error) => ({ error: error.stack }),
  );
  writeFileSync(`${file}.new`, JSON.stringify(result));
  renameSync(`${file}.new`, file);
}
