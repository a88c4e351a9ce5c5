import { applyWith, type LogEntry, startNode } from 'paxakos';
import { z } from 'zod';

// A member refuses an entry that does not match the schema of its type.
const schemas = { deposit: z.object({ amount: z.int() }) };
type Deposit = LogEntry<'deposit', z.infer<typeof schemas.deposit>, number>;

const account = (balance = 0) => ({
  apply: applyWith<Deposit>({ deposit: ({ amount }) => (balance += amount) }),
  freeze: () => balance,
});

const members = [{ id: 'a' }, { id: 'b' }, { id: 'c' }];
const state = { create: account, thaw: account };
const start = (id: string) => startNode({ id, members, state, schemas, transport: 'memory:tickets' });
const [a, b, c] = await Promise.all([start('a'), start('b'), start('c')]);

const session = await a.session();
const ticket = session.next();
const deposit = { id: crypto.randomUUID(), type: 'deposit', amount: 100 } as const;

// Suppose that the answer to this append never reaches the caller, because node a goes away.
await a.append(deposit, { session: ticket });
await a.stop();

// The caller repeats the append on another node, with the same entry and the same ticket.
const commit = await b.append(deposit, { session: ticket });
session.acknowledge(ticket);
console.log(`the outcome is ${await commit.applied()}`);
console.log(`the balance is ${await c.read(({ freeze }) => freeze(), { consistency: 'linearizable' })}`);

await Promise.all([b.stop(), c.stop()]);
