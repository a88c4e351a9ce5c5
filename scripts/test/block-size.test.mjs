// Goal: the limits that depend on core's size of a block keep fitting it. Method: read the constants from the source, because core does not export
// that size to other packages.
import { readFileSync } from 'node:fs';
import test from 'ava';

function kibibytesOf(file, name) {
  const source = readFileSync(new URL(`../../packages/${file}`, import.meta.url), 'utf8');
  return Number(new RegExp(`const ${name}(?:: number)? = (\\d+) \\* 1_?024;`).exec(source)?.[1]);
}

for (const [file, name] of [
  ['core/src/internal/send-queue.ts', 'largeBytesMin'],
  ['link/src/wire/message-weight.ts', 'blockBytesMin'],
  ['link/src/wire/message-weight.ts', 'largeBytesMin'],
  ['decorations/delegation/src/delegatee-session.ts', 'messageBytesMax'],
])
  test(`${name} of ${file} is 1 to 8 KiB below the size of a block, which leaves space for headers`, (t) => {
    const block = kibibytesOf('core/src/communicator/blocks/block-writer.ts', 'separateBytesMin');
    const margin = block - kibibytesOf(file, name);
    t.true(margin >= 1 && margin <= 8, `the margin is ${margin} KiB`);
  });
