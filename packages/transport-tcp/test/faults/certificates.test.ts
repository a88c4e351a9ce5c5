// Goal: TLS sends and compares names as the standards say, and a file that is being written never replaces a good one.
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { createServer } from 'node:tls';
import { certificateAuthority } from '@paxakos/servers';
import test from 'ava';
import { openPeer, reach, refused, until } from '../open-peer.ts';

test('tls: sends the host name of a peer, but never an IP address', async (t) => {
  const tls = await (await certificateAuthority()).issue('a');
  const names: unknown[] = [];
  const front = createServer(tls, (socket) =>
    names.push((socket.on('error', () => {}) as { servername?: unknown }).servername),
  );
  t.teardown(() => void front.close());
  await once(front.listen(0, '127.0.0.1'), 'listening');
  for (const host of ['b.test.', '127.0.0.1']) {
    const a = await openPeer(t, 'a', {
      tls,
      lookup: (_name, _options, done) => process.nextTick(done, null, [{ address: '127.0.0.1', family: 4 }]),
    });
    const count = names.length;
    a.transport.send(
      [{ id: 'b', address: `tcp://${host}:${(front.address() as AddressInfo).port}` }],
      Uint8Array.of(1),
    );
    await until(() => names.length > count);
    await a.transport.close();
  }
  t.deepEqual([names[0], names.at(-1)], ['b.test', false]);
});

test('tls: compares the names of a certificate as RFC 5280 says', async (t) => {
  const authority = await certificateAuthority();
  const b = await openPeer(t, 'b', { tls: await authority.issue('b') });
  const same = [
    ['Node-A.Example', 'node-a.example'],
    ['node-c', 'NODE-C'],
    ['xn--bcher-kva.example', 'bücher.example'],
    ['2001:db8:0:0:0:0:0:1', '2001:db8::1'],
    ['spiffe://Example.org/a,b', 'SPIFFE://example.org/a,b'],
  ] as const;
  for (const [name, id] of same) await reach(await openPeer(t, id, { tls: await authority.issue(name) }), b, id);
  t.deepEqual(
    [...new Set(b.received.map(({ sender }) => sender))],
    same.map(([, id]) => id),
  );
  const different = [
    ['k', '\u212a'],
    ['*.example', 'a.example'],
    ['a.example', '.example'],
    ['spiffe://example.org/a', 'spiffe://example.org/A'],
    ['10.0.0.1', '10.0.0.10'],
  ] as const;
  for (const [name, id] of different)
    await refused(await openPeer(t, id, { tls: await authority.issue(name) }), b.info, /does not contain its name/);
});

for (const [where, cut] of [
  ['within a certificate', 200],
  ['between two certificates', 0],
] as const) {
  test(`tls: a ca file that is read while it ends ${where} does not replace the good one`, async (t) => {
    const [first, second] = [await certificateAuthority(), await certificateAuthority()];
    const [own, ofA] = [await first.issue('b'), await second.issue('a')];
    const whole = `${own.ca}\n${ofA.ca}`;
    // The read after the half-written one never ends, so the node keeps whatever it has taken.
    const reads = [whole, whole.slice(0, own.ca.length + cut)];
    let isRead = false;
    const ca = (): string | Promise<string> => {
      isRead = reads.length === 0;
      return reads.shift() ?? new Promise(() => {});
    };
    const b = await openPeer(t, 'b', { tls: { ...own, ca } });
    await until(() => isRead);
    await reach(await openPeer(t, 'a', { tls: { ...ofA, ca: whole } }), b, 'still trusted');
    t.is(
      b.troubles.some(({ reason }) => reason?.includes('ends within a certificate')),
      cut > 0,
    );
  });
}
