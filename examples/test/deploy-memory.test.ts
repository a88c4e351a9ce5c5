import { readFileSync } from 'node:fs';
import test from 'ava';

const read = (path: string): string => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');

test('the manifest requests the memory that the manual advises, which covers the measured peak', (t) => {
  const sizes = read('docs/guides/sizes.md');
  const requested = Number(/memory: (\d+)Mi/.exec(read('deploy/statefulset.yaml'))?.[1]);
  // The peak was measured under a limit, by which Node.js sizes its heap.
  t.true(read('deploy/statefulset.yaml').includes(`limits: { memory: ${requested}Mi }`));
  t.true(sizes.includes(`request **${requested} MiB**`));
  t.true(requested * 2 ** 20 > 1.25e6 * Number(/default limit of bytes \| \d+ MB \| (\d+) MB/.exec(sizes)?.[1]));
});
