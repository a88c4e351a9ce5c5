// Goal: a slow cluster stays ready and says why it is slow, but a node without a majority does not. Method: call the route of nodes on a
// virtual clock.
import { defineDecoration } from '@paxakos/core';
import { ensureLeadership } from '@paxakos/ensure-leadership';
import { heartbeats } from '@paxakos/heartbeats';
import { add, DecoratedCluster } from '@paxakos/testing';
import test from 'ava';
import { AdminNode } from '../../src/cluster/admin-node.ts';
import { probeRoutes } from '../../src/routes/probe-routes.ts';

async function probedCluster() {
  const nodes = new Map<string, AdminNode>();
  const probed = defineDecoration()({
    name: 'probed',
    async install(host) {
      nodes.set(host.node.id, await AdminNode.install(host as never));
      return {};
    },
  });
  const cluster = new DecoratedCluster({
    decorate: (builder) => builder.with(heartbeats()).with(ensureLeadership()).with(probed),
  });
  const probe = async (id: string) => {
    const from = cluster.clock.now;
    let answer = { status: 0, text: '', ms: 0 };
    const text = (status: number, _type: string, body: string): void => {
      answer = { status, text: body, ms: cluster.clock.now - from };
    };
    const call = {
      installed: nodes.get(id),
      signal: new AbortController().signal,
      fields: { text: () => '' },
      reply: { text },
    };
    await cluster.clock.run(Promise.resolve(probeRoutes.find(({ path }) => path === '/readyz')?.answer(call as never)));
    return answer;
  };
  await cluster.startAll();
  await cluster.append('a', add());
  return { cluster, nodes, probe };
}

for (const id of ['a', 'b']) {
  test(`readyz: ${id} stays ready on a slow network, answers in time, and still notices a lost majority`, async (t) => {
    const { cluster, probe } = await probedCluster();
    t.notRegex((await probe(id)).text, /\[[!-]\]/);
    cluster.network.setAll({ delayMs: 750 });
    await cluster.clock.pass(30_000);
    t.is((await probe(id)).status, 200);
    t.like(await cluster.clock.run(cluster.node(id).health()), { isHealthy: true, details: [{ code: 'slowNetwork' }] });
    for (let count = 0; count < 4; count += 1) {
      await cluster.clock.pass(10_000);
      const { status, text, ms } = await probe(id);
      t.deepEqual([status, ms], [200, 700]);
      t.regex(text, /^\[!\] slowNetwork: the network is slow: a round trip takes 1\.5 s$/m);
    }
    cluster.network.cut(id);
    await cluster.clock.pass(5_000);
    await probe(id);
    await cluster.clock.pass(5_000);
    t.like(await probe(id), { status: 503, ms: 700 });
    await cluster.stopAll();
  });
}

test('a node is current, and gets the status of a peer, if the answers arrive during a block of its event loop', async (t) => {
  const { cluster, nodes } = await probedCluster();
  const node = nodes.get('a') as AdminNode;
  const answers = Promise.all([
    node.isCurrent(700, new AbortController().signal),
    node.peers.status({ id: 'b' }, 2_000),
  ]);
  await cluster.block('a', 3_000);
  const [isCurrent, status] = await cluster.clock.run(answers);
  t.deepEqual([isCurrent, status !== undefined], [true, true]);
  await cluster.stopAll();
});
