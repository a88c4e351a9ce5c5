// Goal: only a node that says `insecure` admits a stranger from another machine (H127). Method: real sockets, which are called over loopback.
import { authenticated, newKey } from '@paxakos/authenticated';
import { limited } from '@paxakos/conformance/transport';
import { certificateAuthority } from '@paxakos/servers';
import test from 'ava';
import { tcpTransport, transportFromUrl } from '../src/index.ts';
import { openPeer, reach, refused } from './open-peer.ts';

const key = 'k'.repeat(32);
const listen = 'tcp://0.0.0.0:0';
const ignore = (): void => {};

test('H127 open: refuses to listen beyond loopback without a key, and names the line to add', async (t) => {
  const message =
    /without a key or TLS.*"paxakos key.*add \?keyFile=bus\.key to the bus address.*no bus address, it is tcp:\S+:0\./;
  const expected = { code: 'PAXAKOS_INVALID', message };
  const addresses = [listen, 'tcp://[::]:0', 'tcp://0:0', 'tcp://a@0.0.0.0:0', `${listen}?insecure=false`];
  for (const transport of [tcpTransport(), ...addresses.map((address) => transportFromUrl(address))]) {
    t.teardown(() => transport.close());
    await t.throwsAsync(transport.open({ id: 'a', address: listen }, ignore, 'main'), expected);
    t.is(transport.address, undefined);
  }
});

test('H127 open: listens on loopback, or with a key, TLS, authenticated or insecure', async (t) => {
  const tls = await (await certificateAuthority()).issue('a');
  for (const transport of [
    transportFromUrl('tcp://localhost:0'),
    transportFromUrl(`${listen}?insecure`),
    transportFromUrl(new URL(`${listen}?insecure=true`)),
    tcpTransport({ listen, key }),
    tcpTransport({ listen, tls }),
    authenticated(transportFromUrl(listen), { key: newKey() }),
  ]) {
    t.teardown(() => transport.close());
    await t.notThrowsAsync(transport.open({ id: 'a' }, ignore, 'main'));
  }
  t.throws(() => tcpTransport({ tls, insecure: true }), { message: /^insecure has no effect with TLS/ });
  t.throws(() => tcpTransport({ insecure: 'false' as never }), { message: /^insecure is "false"/ });
  t.throws(() => transportFromUrl(`${listen}?insecure=no`), { message: /\?insecure is neither true nor false/ });
});

test('H127 open: authenticated protects a transport behind a wrapper that only passes frames on', async (t) => {
  const transport = authenticated(limited(transportFromUrl(listen), 2_048), { key: newKey() });
  t.teardown(() => transport.close());
  await t.notThrowsAsync(transport.open({ id: 'a' }, ignore, 'main'));
  const open = limited(transportFromUrl(listen), 2_048);
  t.teardown(() => open.close());
  await t.throwsAsync(open.open({ id: 'a' }, ignore, 'main'), { message: /without a key or TLS/ });
});

test('H127 greeting: a node with a key and insecure talks to nodes with and without it, which refuse each other', async (t) => {
  const both = await openPeer(t, 'both', { key, insecure: true });
  const [open, keyed] = [await openPeer(t, 'open'), await openPeer(t, 'keyed', { key })];
  for (const other of [open, keyed, await openPeer(t, 'same', { key, insecure: true })]) {
    await reach(both, other, 'there');
    await reach(other, both, other.info.id);
    t.deepEqual([both.troubles, other.troubles], [[], []]);
  }
  await refused(open, keyed.info, /different keys/);
  await refused(keyed, open.info, /different keys/);
  await refused(await openPeer(t, 'wrong', { key: `${key}?`, insecure: true }), keyed.info, /different keys/);
});
