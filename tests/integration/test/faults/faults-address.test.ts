// Goal: nodes find each other if names or addresses change, and a silent resolver does not disturb the nodes that are connected (H92).
// Method: three nodes in this process, whose resolver the test replaces.
import { setTimeout as sleep } from 'node:timers/promises';
import { freePort, TestResolver } from '@paxakos/servers';
import { casesOf, until } from '@paxakos/testing';
import test from 'ava';
import { brokers } from './fault-brokers.ts';
import { directBuses } from './fault-buses.ts';
import { FaultTrio, ids, type TrioId } from './fault-trio.ts';

const resolver = new TestResolver();

async function freePorts(): Promise<Record<TrioId, number>> {
  return { a: await freePort(), b: await freePort(), c: await freePort() };
}

for (const [name, bus] of Object.entries(directBuses)) {
  test.serial(
    `H92 ${name}: appends continue while a peer is down and the resolver is silent, and the peer may move`,
    async (t) => {
      t.teardown(() => resolver.resume());
      const ports = await freePorts();
      // The name of node b has only an IPv6 address.
      const hosts = { a: '127.0.0.1', b: '[::1]', c: '127.0.0.1' };
      const publish = (id: TrioId) => resolver.names.set(`${id}.test`, [hosts[id].replace(/[[\]]/g, '')]);
      ids.forEach(publish);
      const trio = await FaultTrio.start(t, {
        transportOf: (id) => bus.listeningAt(`tcp://${hosts[id]}:${ports[id]}`),
        addressOf: (id) => `tcp://${id}.test:${ports[id]}`,
      });
      resolver.silence();
      await trio.stop('c');
      await until('a node asks for the name of the stopped peer', () => resolver.openQuestions > 0);
      await trio.appendOn('a', 'b');
      hosts.c = '[::1]';
      publish('c');
      resolver.resume();
      await trio.start('c');
      await trio.verify();
    },
  );
}

for (const [name, bus] of casesOf(directBuses, 'TCP')) {
  test(`${name}: two of three nodes that move at once meet if their options name the new addresses`, async (t) => {
    const [ports, next] = [await freePorts(), await freePorts()];
    const addressOf = (id: TrioId) => `tcp://127.0.0.1:${ports[id]}`;
    const trio = await FaultTrio.start(t, { transportOf: (id) => bus.listeningAt(addressOf(id)), addressOf });
    await trio.stop('b', 'c');
    Object.assign(ports, { b: next.b, c: next.c });
    await trio.start('b', 'c');
    // Node a keeps running, and knows only the old addresses.
    await trio.appendOn('b', 'c');
    for (const id of ['b', 'c'] as const) await trio.node('b').members.setAddress(id, addressOf(id));
    await trio.verify();
  });
}

for (const [name, broker] of Object.entries(brokers)) {
  test.serial(
    `H92 ${name}: appends continue while the resolver is silent, and resume if the broker restarts meanwhile`,
    async (t) => {
      t.teardown(() => resolver.resume());
      const server = await broker.start(t);
      resolver.names.set('broker.test', ['127.0.0.1']);
      const trio = await FaultTrio.start(t, { transportOf: () => `${broker.scheme}://broker.test:${server.port}` });
      resolver.silence();
      await trio.appendOn(...ids);
      await server.kill();
      await until('a node asks for the name of the broker', () => resolver.openQuestions > 0);
      await server.start();
      await sleep(500);
      resolver.resume();
      await trio.verify();
    },
  );
}
