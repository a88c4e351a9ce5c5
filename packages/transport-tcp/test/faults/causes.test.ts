// Goal: if two nodes cannot talk, both learn the cause and the remedy, and a node that is merely down is not called refused.
import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import { type AddressInfo, connect, createServer, type Server } from 'node:net';
import { certificateAuthority, freePort, TcpProxy } from '@paxakos/servers';
import test, { type ExecutionContext } from 'ava';
import { tcpTransport } from '../../src/index.ts';
import { openPeer, type Peer, reach, refusalOf, refused, until } from '../open-peer.ts';

async function addressOf(t: ExecutionContext, server: Server): Promise<string> {
  t.teardown(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `tcp://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

const isBack = ({ troubles }: Peer, id: string) =>
  troubles.some(({ type, peer }) => type === 'reconnected' && peer === id);

test('trouble: both sides name both clusters, with invisible characters, and report the end', async (t) => {
  const [a, c] = [await openPeer(t, 'a'), await openPeer(t, 'c', { cluster: 'main\n' })];
  const reason = /different names \("c" has "main\\n", and the listener has "main"\): give all nodes the same cluster/;
  t.regex(await refusalOf(c, 'a', () => c.transport.send([a.info], Uint8Array.of(1))), reason);
  t.regex(await refusalOf(a, 'c'), reason);
  await c.transport.close();
  t.false(isBack(a, 'c'));
  await reach(await openPeer(t, 'c'), a, 'corrected');
  t.true(isBack(a, 'c'));
});

test('trouble: both sides name the node that answers at the address of another', async (t) => {
  const [a, b] = [await openPeer(t, 'a'), await openPeer(t, 'b')];
  const reason = /"a" expects "c" there, but finds "b"\): give each node its own address/;
  t.regex(await refusalOf(a, 'c', () => a.transport.send([{ ...b.info, id: 'c' }], Uint8Array.of(1))), reason);
  t.regex(await refusalOf(b, 'a'), reason);
});

test('trouble: both sides learn that a running node listens at another port than its peer expects', async (t) => {
  const [a, c] = [await openPeer(t, 'a'), await openPeer(t, 'c')];
  const wrong = { id: 'c', address: `tcp://127.0.0.1:${await freePort()}` };
  const talk = (): void => {
    a.transport.send([wrong], Uint8Array.of(1));
    c.transport.send([a.info], Uint8Array.of(1));
  };
  const cause = `${wrong.address}: nothing listens there (ECONNREFUSED): give the node the same reachable address on all nodes`;
  t.is(await refusalOf(a, 'c', talk), `"c" is running, but not at ${cause}`);
  t.is(
    await refusalOf(c, 'a', talk),
    `"a" cannot reach this node, which listens at "${c.info.address}"; it reports ${cause}`,
  );
  await reach(a, c, 'corrected');
  t.true(isBack(a, 'c') && isBack(c, 'a'));
});

test('trouble: one long attempt that fails, as during a pause, does not make an address wrong', async (t) => {
  const [a, c] = [await openPeer(t, 'a'), await openPeer(t, 'c')];
  let attempts = 0;
  const front = createServer((socket) => {
    socket.on('error', () => {});
    if (++attempts === 1) return void setTimeout(() => socket.destroy(), 2_500);
    const onward = connect(Number(new URL(c.info.address as string).port), '127.0.0.1').on('error', () => {});
    socket.pipe(onward).pipe(socket);
  });
  const address = await addressOf(t, front);
  await reach(c, a, 'first');
  const talking = setInterval(() => c.transport.send([a.info], Uint8Array.of(1)), 50);
  t.teardown(() => clearInterval(talking));
  await reach(a, { ...c, info: { id: 'c', address } }, 'second');
  t.false([...a.troubles, ...c.troubles].some(({ isRefusal }) => isRefusal));
});

test('trouble: a program that is not a node is a refusal, whether it speaks first or waits', async (t) => {
  const a = await openPeer(t, 'a');
  const broker = createServer((socket) => socket.on('error', () => {}).end('INFO {}\r\n'));
  const [b, c] = [await addressOf(t, broker), await addressOf(t, createHttpServer())];
  const talk = () =>
    a.transport.send(
      [
        { id: 'b', address: b },
        { id: 'c', address: c },
      ],
      Uint8Array.of(1),
    );
  t.regex(await refusalOf(a, 'b', talk), /does not speak this protocol \(it begins with "INFO {}\\r"\): correct/);
  t.regex(await refusalOf(a, 'c', talk), /does not speak this protocol \(it begins with "HTTP\/1.1"\)/);
});

test('trouble: both sides learn that only one uses TLS, or that a certificate is not trusted', async (t) => {
  const [authority, other] = [await certificateAuthority(), await certificateAuthority()];
  const tls = await authority.issue('a');
  const [a, plain] = [await openPeer(t, 'a', { tls }), await openPeer(t, 'b')];
  const untrusted = await openPeer(t, 'c', { tls: { ...(await other.issue('c')), ca: tls.ca } });
  const talk = (): void => {
    a.transport.send([plain.info, untrusted.info], Uint8Array.of(1));
    for (const { transport } of [plain, untrusted]) transport.send([a.info], Uint8Array.of(1));
  };
  t.regex(await refusalOf(a, 'b', talk), /does not use TLS: set tls on all nodes/);
  t.regex(await refusalOf(plain, 'a', talk), /expects TLS.*: set tls on all nodes/);
  t.regex(await refusalOf(plain, undefined, talk), /the caller uses TLS, and this node does not/);
  t.regex(await refusalOf(a, 'c', talk), /its certificate is not trusted .*tls\.ca/);
  t.regex(await refusalOf(untrusted, 'a', talk), /does not trust the certificate of this node/);
});

test('trouble: a node that restarts, even behind a proxy, and a name that does not resolve are not refusals', async (t) => {
  const lookup = (_name: string, _options: unknown, done: (error: Error, found: []) => void) =>
    process.nextTick(done, Object.assign(new Error('no such name'), { code: 'ENOTFOUND' }), []);
  const [a, b] = [await openPeer(t, 'a', { lookup }), await openPeer(t, 'b')];
  await using proxy = await TcpProxy.start(b.port);
  const proxied = { id: 'b', address: `tcp://127.0.0.1:${proxy.port}` };
  await reach(a, b, 'first', proxied);
  await reach(b, a, 'first');
  await b.transport.close();
  await refused(a, { id: 'c', address: 'tcp://c.test:1' }, /the name does not resolve \(ENOTFOUND\): start the node/);
  await refused(
    a,
    { id: 'd', address: `tcp://127.0.0.1:${await freePort()}` },
    /nothing listens there \(ECONNREFUSED\): start the node/,
  );
  await until(() => a.troubles.some(({ peer }) => peer === 'b'));
  await reach(a, await openPeer(t, 'b', { listen: b.info.address }), 'second', proxied);
  t.true(isBack(a, 'b'));
  t.deepEqual(
    a.troubles.filter(({ isRefusal }) => isRefusal),
    [],
  );
});

test('trouble: a member that listens on loopback says so if a peer on another machine is down', async (t) => {
  const port = await freePort();
  // No packet to 0.0.0.0 leaves the machine, and the resolver reads the name 127.1 as 127.0.0.1.
  const remote = { id: 'b', address: `tcp://0.0.0.0:${port}` };
  for (const [host, advice] of [
    ['127.1', /because its name "127.1" resolves to 127.0.0.1 .*\/etc\/hosts/],
    ['localhost', /because its name "localhost" resolves to /],
    ['127.0.0.1', /at 127.0.0.1: write the IP address of its machine/],
  ] as const) {
    const a = await openPeer(t, 'a', { listen: `tcp://${host}:0` });
    const reason = await refusalOf(a, 'b', () => a.transport.send([remote], Uint8Array.of(1)));
    t.regex(reason, /ECONNREFUSED\): this member listens only on loopback/);
    t.regex(reason, advice);
    await refused(a, { id: 'c', address: `tcp://127.0.0.1:${port}` }, /start the node/);
  }
});

test('checkedAddress: returns the clean address, and refuses one without a scheme or of another bus', (t) => {
  const check = (address?: string, options = {}) =>
    tcpTransport(options).checkedAddress?.({ id: 'd', ...(address && { address }) });
  for (const typed of ['tcp://h:1', ' "TCP://h:1/"\r\n']) t.is(check(typed), 'tcp://h:1');
  t.is(check('unix:///run/d.sock\n'), 'unix:///run/d.sock');
  t.is(check('pod-4', { addressOf: () => 'tcp://h:1' }), 'pod-4');
  for (const wrong of [undefined, 'h:1', 'tcp://h', 'tcp://h :1', 'ipc:///d', 'nats://u:s3cret@h:1']) {
    const expected = { code: 'PAXAKOS_INVALID', message: /^address of "d" is .*: write tcp:\/\/host:port/ };
    t.notRegex(t.throws(() => check(wrong), expected).message, /s3cret/);
  }
});
