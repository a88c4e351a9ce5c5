// Goal: an outage does not multiply the bytes that a client sends. Method: a transport that counts, on a virtual clock.
import test from 'ava';
import { add, type ClientCluster, startedCluster } from '../client-cluster.ts';

const outages: Readonly<Record<string, (cluster: ClientCluster, member: string) => void>> = {
  'the other members are down': ({ ids, network }, member) => {
    for (const id of ids) if (id !== member) network.cut(id);
  },
  'the members cannot reach each other': ({ ids, network }) => {
    for (const id of ids) for (const other of ids) if (id < other) network.cut(id, other);
  },
};

for (const [outage, begin] of Object.entries(outages))
  for (const [role, member] of Object.entries({ leader: 'a', follower: 'c' }))
    for (const bytes of [500, 10_000])
      test(`outage: a client of the ${role} does not repeat entries of ${bytes} bytes while ${outage}`, async (t) => {
        const cluster = await startedCluster();
        const { clock, network } = cluster;
        const transport = network.transport('w');
        const send = transport.send.bind(transport);
        let sent = 0;
        transport.send = (receivers, frame) => {
          sent += Buffer.from(frame).toString('latin1').split('<padding>').length - 1;
          send(receivers, frame);
        };
        const client = await cluster.connect('w', member, { transport });
        await clock.run(client.append(add(0)));
        const members = [member];
        client.on('memberChange', (event) => members.push(event.member));
        begin(cluster, member);
        const padding = '<padding>'.padEnd(bytes);
        const appends = Array.from({ length: 20 }, () => client.append(Object.assign(add(1), { padding })));
        await clock.pass(20_000);
        network.heal();
        await clock.run(Promise.all(appends));
        t.true(sent >= 20 && sent <= 20 * members.length, `${sent} copies for ${members.join()}`);
        t.true(members.length <= 2);
        t.is(await cluster.sumAt('b'), 20);
      });
