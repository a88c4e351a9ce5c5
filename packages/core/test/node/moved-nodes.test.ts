// Goal: nodes that have moved find each other, and stay in contact. Method: a network that delivers a frame only if it is sent to the
// address at which its receiver runs.
import test from 'ava';
import type { Transport } from '../../src/index.ts';
import { TestCluster } from './test-cluster.ts';
import { add } from './test-state.ts';

class AddressedCluster extends TestCluster {
  /** The addresses in the `members` option, and those at which the nodes run, are `<id>@<place>`. */
  configured = 'old';
  readonly places = new Map(this.ids.map((id) => [id, 'old']));

  override optionsOf(id: string): ReturnType<TestCluster['optionsOf']> {
    const options = super.optionsOf(id);
    const inner = options.transport as Transport;
    const transport: Transport = {
      frameBytesMax: inner.frameBytesMax,
      open: (self, deliver, cluster) => inner.open(self, deliver, cluster),
      send: (receivers, frame) => {
        const reached = receivers.filter((node) => node.address === `${node.id}@${this.places.get(node.id)}`);
        inner.send(reached, frame);
      },
      close: () => inner.close(),
    };
    const members = this.ids.map((each) => ({ id: each, address: `${each}@${this.configured}` }));
    return { ...options, members, transport };
  }
}

async function founded(seed: number): Promise<AddressedCluster> {
  const cluster = new AddressedCluster({ disks: true, seed });
  await cluster.startAll();
  await cluster.append('a', add());
  return cluster;
}

test('a cluster whose nodes have all moved accepts appends, even after it has been idle', async (t) => {
  for (const [seed, delayMs] of [1, 1, 1, 50, 700].entries()) {
    const cluster = await founded(seed + 1);
    await cluster.stopAll();
    cluster.configured = 'new';
    cluster.network.setAll({ delayMs });
    for (const id of cluster.ids) cluster.places.set(id, 'new');
    for (const id of cluster.ids) {
      await cluster.start(id);
      await cluster.clock.pass(cluster.random() * 3_000);
    }
    t.is(await cluster.append('a', add()), 2);
    await cluster.clock.pass(20_000);
    t.is(await cluster.append('b', add()), 3);
    await cluster.stopAll();
  }
});

test('a node that has moved votes at its new address, even if links are slow and the options name the old one', async (t) => {
  const cluster = await founded(1);
  await cluster.clock.run(cluster.node('a').members.setAddress('c', 'c@new'));
  await cluster.level();
  await cluster.stop('c');
  cluster.kill('b');
  cluster.places.set('c', 'new');
  cluster.network.setAll({ delayMs: 700 });
  await cluster.start('c');
  for (let sum = 2; sum < 6; sum += 1) t.is(await cluster.append('a', add()), sum);
  await cluster.stopAll();
});
