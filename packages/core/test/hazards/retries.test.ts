// Goal: an append that is retried on another node takes effect once and returns its original outcome (H51). Such retries require a
// state that remembers the outcome of each entry by its id. Method: use such a state, lose answers, and crash nodes.
import test from 'ava';
import { TestCluster } from '../node/test-cluster.ts';
import { add, type Ledger, ledgers, type Op } from '../node/test-state.ts';

type Outcome = ReturnType<Ledger['apply']>;

/**
 * Creates states that remember the outcome of each entry. If an entry is applied again, they return its original outcome. Their
 * snapshots contain the outcomes, too.
 */
const remembering = () => {
  const made = (ledger: Ledger, outcomes: Map<string, Outcome>): Ledger => {
    const apply = ledger.apply.bind(ledger);
    const freeze = ledger.freeze.bind(ledger);
    ledger.apply = (entry: Op, context) => {
      if (!outcomes.has(entry.id)) outcomes.set(entry.id, apply(entry, context));
      return outcomes.get(entry.id) as Outcome;
    };
    ledger.freeze = () => ({ ...freeze(), outcomes: [...outcomes] });
    return ledger;
  };
  const plain = ledgers();
  return {
    create: () => made(plain.create(), new Map()),
    thaw: (frozen: ReturnType<Ledger['freeze']>) =>
      made(plain.thaw(frozen), new Map((frozen as { readonly outcomes?: readonly [string, Outcome][] }).outcomes)),
  };
};

test('H51, H52: an append that is retried on other nodes and after restarts takes effect once, and has one outcome', async (t) => {
  const cluster = new TestCluster({ disks: true });
  const state = remembering();
  await cluster.startAll({ state, snapshotEveryBytes: 400 });
  await cluster.append('a', add());
  const entry = add(100);
  // The entry is committed, but node a crashes before its client learns of that.
  for (const id of ['b', 'c']) cluster.network.link(id, 'a').set({ isCut: true });
  const lost = cluster.node('a').append(entry);
  lost.catch(() => {});
  await cluster.clock.pass(20);
  cluster.kill('a');
  cluster.network.heal();
  t.is(await cluster.append('b', entry), 101);
  for (let count = 0; count < 10; count += 1) await cluster.append('c', add());
  t.is(await cluster.append('c', entry), 101, 'another retry returns the same outcome');
  for (const id of ['b', 'c']) cluster.kill(id);
  for (const id of cluster.ids) await cluster.start(id, { state, snapshotEveryBytes: 400 });
  t.true((cluster.disks.get('b')?.snapshot?.round ?? 0) > 0, 'the nodes restart from snapshots');
  t.is(await cluster.append('a', entry), 101);
  const sum = await cluster.clock.run(cluster.node('c').read((ledger) => ledger.sum, { consistency: 'linearizable' }));
  t.is(sum, 111);
  await cluster.stopAll();
});
