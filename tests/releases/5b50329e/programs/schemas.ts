import { applyWith, connect, type LogEntry, startNode } from 'paxakos';
import { z } from 'zod';

const tag = z.object({ name: z.string() });
type Op = LogEntry<'tag', z.infer<typeof tag>, number>;

const tags = (names: string[] = []) => ({
  apply: applyWith<Op>({ tag: ({ name }) => names.push(name.toLowerCase()) }),
  freeze: () => [...names],
});

const cluster = { members: [{ id: 'a' }], transport: 'memory:schemas' };
const node = await startNode({ ...cluster, id: 'a', state: { create: tags, thaw: tags }, schemas: { tag } });
const client = await connect(cluster);

// Without the schema, this entry would make the handler throw on every member.
await client.append({ id: '1', type: 'tag' }).catch((error) => console.log(error.message));
const commit = await client.append({ id: '2', type: 'tag', name: 'Red' });
console.log('tags:', await commit.applied());

await client.stop();
await node.stop();
