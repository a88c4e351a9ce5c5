// A member module whose query leaves a buffer behind that only a full collection can free.
import { resourceLimits } from 'node:worker_threads';
import { defineMember } from '../src/index.ts';

const held: Uint8Array[] = [];
const filler = { items: [0] };
let uncollected = 0;
const registry = new FinalizationRegistry(() => {
  uncollected -= 1;
});

/** Returns the number of these buffers, of 1 MiB each, that are not freed yet. */
function litter(): number {
  const buffer = new Uint8Array(2 ** 20);
  registry.register(buffer, undefined);
  if (held.push(buffer) > 4) held.shift();
  // These arrays fill the young generation, so that the held buffers grow old.
  // oxlint-disable-next-line unicorn/no-new-array -- `Array.from` would take ten times as long
  for (let at = 0; at < 200; at += 1) filler.items = new Array(4_096).fill(at);
  uncollected += 1;
  return uncollected;
}

const empty = () => ({ entryTypes: [], apply() {}, freeze: () => null });

export const member = defineMember({
  state: { create: empty, thaw: empty },
  queries: { litter, limits: () => ({ ...resourceLimits }) },
});
