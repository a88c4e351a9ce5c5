// Goal: TLS sends and compares names as the standards say, and a file that is being written never replaces a good one.
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { createServer } from 'node:tls';
import { certificateAuthority, unusableCertificates } from '@paxakos/servers';
import test from 'ava';
import { openPeer, reach, refusalOf, refused, until } from '../open-peer.ts';

const unusable = await unusableCertificates();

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

for (const [kind, { own, other, problem }] of Object.entries(unusable))
  test(`tls: a node says what is wrong with its own certificates (${kind})`, async (t) => {
    if (kind.endsWith('Key')) return void (await t.throwsAsync(openPeer(t, 'a', { tls: own }), { message: problem }));
    const [a, b] = [await openPeer(t, 'a', { tls: own }), await openPeer(t, '127.0.0.1', { tls: other })];
    t.regex(await refusalOf(a, undefined), problem);
    const call = (): void => a.transport.send([b.info], Uint8Array.of(1));
    t.regex(await refusalOf(a, b.info.id, call), problem);
    if (kind !== 'root') t.regex(await refusalOf(b, undefined, call), /is not valid now .*: renew it/);
  });

test('tls: reports once that the certificate of a running node has expired, and works after its renewal', async (t) => {
  const authority = await certificateAuthority();
  let tls = await authority.issue('a', { notAfterDate: new Date(Date.now() + 2_000) });
  let reads = 0;
  const cert = (): string => {
    reads += 1;
    return tls.cert;
  };
  const a = await openPeer(t, 'a', { tls: { ca: tls.ca, cert, key: () => tls.key } });
  t.regex(await refusalOf(a, undefined), /of this node .* expired at/);
  const seen = reads;
  await until(() => reads > seen + 1);
  t.is(a.troubles.length, 1);
  tls = await authority.issue('a');
  await reach(a, await openPeer(t, 'b', { tls: await authority.issue('b') }), 'renewed');
});

test('tls: an expired authority is no trouble if tls.ca also has its renewed certificate, or if it signed nothing', async (t) => {
  const past = { notBeforeDate: new Date('2020-01-01'), notAfterDate: new Date('2021-01-01') };
  const [authority, retired] = [await certificateAuthority(), await certificateAuthority()];
  const own = await (await authority.intermediate()).issue('a');
  const ca = [await retired.reissued(past), await authority.reissued(past), own.ca].join('\n');
  const a = await openPeer(t, 'a', { tls: { ...own, ca } });
  await reach(a, await openPeer(t, 'b', { tls: await authority.issue('b') }), 'trusted');
  t.deepEqual(
    a.troubles.filter(({ isRefusal }) => isRefusal),
    [],
  );
});
