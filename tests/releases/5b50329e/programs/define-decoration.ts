import { applyWith, defineDecoration, type LogEntry, startNode } from 'paxakos';

/** A plugin that counts the appends of this node and measures their duration. */
const appendStats = () =>
  defineDecoration()({
    name: 'appendStats',
    install({ clock, aroundAppend }) {
      const stats = { count: 0, totalMs: 0 };
      aroundAppend((next) => async (entry, options) => {
        const startedAt = clock.now();
        const commit = await next(entry, options);
        stats.count += 1;
        stats.totalMs += clock.now() - startedAt;
        return commit;
      });
      return { read: () => Promise.resolve({ ...stats }) };
    },
  });

const sum = (total = 0) => ({
  apply: applyWith<LogEntry<'add', { value: number }, number>>({ add: ({ value }) => (total += value) }),
  freeze: () => total,
});

const node = await startNode({
  id: 'a',
  members: ['a'],
  transport: 'memory:',
  state: { create: () => sum(), thaw: sum },
  decorations: [appendStats()], // PAXAKOS_FLAGS="appendStats=off" makes calls to node.appendStats reject
});

await node.append({ id: '1', type: 'add', value: 1 });
console.log((await node.appendStats.read()).count);
await node.stop();
