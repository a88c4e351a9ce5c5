import { applyWith, defineMember, type LogEntry, StateMap, startNode } from 'paxakos';

type Import = LogEntry<'import', { accounts: [id: string, cents: number][] }, void>;

const bank = (frozen?: StateMap<number>) => {
  const balances = new StateMap(frozen);
  const apply = applyWith<Import>({
    // An account that exists is skipped, so the import can be repeated.
    import({ accounts }) {
      for (const [id, cents] of accounts) if (!balances.has(id)) balances.set(id, cents);
    },
  });
  return { balances, apply, freeze: () => balances.freeze() };
};
const member = defineMember({
  state: { create: bank, thaw: bank },
  queries: { count: ({ balances }) => balances.size },
});
await using node = await startNode({ id: 'a', members: ['a'], transport: 'memory:', member });

const oldAccounts = Array.from({ length: 2_500 }, (_, at): [string, number] => [`account ${at}`, at]);
for (let from = 0; from < oldAccounts.length; from += 1_000)
  await node.append({ id: crypto.randomUUID(), type: 'import', accounts: oldAccounts.slice(from, from + 1_000) });
console.log(`accounts: ${await node.query('count')}`);
