import { applyWith, type LogEntry, startNode } from 'paxakos';
import { z } from 'zod';

// A member refuses an entry that does not match the schema of its type.
const schemas = { add: z.object({ value: z.number() }) };
type Add = LogEntry<'add', z.infer<typeof schemas.add>, number>;

const sum = (total = 0) => ({
  apply: applyWith<Add>({ add: ({ value }) => (total += value) }),
  freeze: () => total,
});

const members = [{ id: 'a' }, { id: 'b' }, { id: 'c' }];
const state = { create: sum, thaw: sum };
const start = (id: string) => startNode({ id, members, state, schemas, transport: 'memory:reads' });
const [a, b, c] = await Promise.all([start('a'), start('b'), start('c')]);

const commit = await a.append({ id: crypto.randomUUID(), type: 'add', value: 5 });

// A linearizable read sees every append that has resolved, on any node.
console.log(`b reads ${await b.read((state) => state.freeze(), { consistency: 'linearizable' })}`);

// A stale read with minRound sees at least this commit. It asks the other nodes only if c has not applied the round yet.
console.log(`c reads ${await c.read((state) => state.freeze(), { consistency: 'stale', minRound: commit.round })}`);

// The third argument is the level that the read got.
console.log(await b.read((_state, _round, level) => `b got a ${level} read`, { consistency: 'stale' }));

await Promise.all([a.stop(), b.stop(), c.stop()]);
