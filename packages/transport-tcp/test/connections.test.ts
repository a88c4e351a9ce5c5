// Goal: connections follow names, come back after faults, and carry answers to processes without an address.
import { once } from 'node:events';
import { connect, createServer, type LookupFunction, type Socket } from 'node:net';
import { Worker } from 'node:worker_threads';
import { freePort } from '@paxakos/servers';
import { skipUnless } from '@paxakos/testing';
import test from 'ava';
import { tcpTransport } from '../src/index.ts';
import { openPeer, reach, refused, until } from './open-peer.ts';

test('tcp: a process without an address does not listen, and gets answers over its own connection', async (t) => {
  const [member, client] = [await openPeer(t, 'a'), await openPeer(t, 'client', { listen: undefined })];
  t.is(client.transport.address, undefined);
  await reach(client, member, 'question');
  await reach(member, client, 'answer');
});

test('H92: tcp: a name is resolved again for each connection, and an address that refuses does not hide the others', async (t) => {
  const port = await freePort();
  let addresses = ['127.0.0.2'];
  const lookup: LookupFunction = (_name, _options, done) =>
    process.nextTick(
      done,
      null,
      addresses.map((address) => ({ address, family: address.includes(':') ? 6 : 4 })),
    );
  const a = await openPeer(t, 'a', { lookup });
  const info = { id: 'b', address: `tcp://b.example:${port}` };
  await refused(a, info, /b\.example/);
  addresses = ['::1', '127.0.0.1'];
  await reach(a, await openPeer(t, 'b', { listen: `tcp://127.0.0.1:${port}` }), 'moved', info);
  t.true(a.troubles.some(({ type }) => type === 'reconnected'));
});

const isLinux = process.platform === 'linux';

skipUnless(
  isLinux,
  'Linux',
  test,
)('tcp: an attempt that hangs at the former address of a name follows it to the new one', async (t) => {
  const b = await openPeer(t, 'b');
  // Linux ignores a connection while the backlog is full, as if nothing had that address.
  const blocked = `require('node:net').createServer().listen({ host: '127.0.0.2', port: ${b.port}, backlog: 1 }, () => {
      require('node:worker_threads').parentPort.postMessage('listening');
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
    })`;
  const hole = new Worker(blocked, { eval: true, execArgv: [] });
  t.teardown(async () => void (await hole.terminate()));
  await once(hole, 'message');
  const backlog = [connect(b.port, '127.0.0.2'), connect(b.port, '127.0.0.2')];
  await Promise.all(backlog.map((socket) => once(socket, 'connect')));
  for (const socket of backlog) socket.on('error', () => {}).unref();
  // The name vanishes for a while, as that of a pod does.
  const answers = ['127.0.0.2', '127.0.0.2', undefined];
  const lookup: LookupFunction = (_name, _options, done) => {
    const address = answers.length > 0 ? answers.shift() : '127.0.0.1';
    done(address === undefined ? new Error('no such name') : null, [{ address: address ?? '', family: 4 }]);
  };
  const a = await openPeer(t, 'a', { lookup, silenceMs: 600_000 });
  await reach(a, b, 'moved', { id: 'b', address: `tcp://b.example:${b.port}` });
  t.deepEqual(answers, []);
  let turns = 0;
  const inTurn: LookupFunction = (_name, _options, done) =>
    done(null, [{ address: turns++ % 2 === 0 ? '127.0.0.2' : '127.0.0.1', family: 4 }]);
  const c = await openPeer(t, 'c', { lookup: inTurn, silenceMs: 500 });
  await reach(c, b, 'in turn', { id: 'b', address: `tcp://b.example:${b.port}` });
});

test('tcp: few frames wait for a peer that is down, but the answers to a peer that is back all arrive', async (t) => {
  const b = await openPeer(t, 'b');
  let resolve: (() => void) | undefined;
  let lookups = 0;
  const lookup: LookupFunction = (_name, _options, done) => {
    lookups += 1;
    if (lookups === 1) process.nextTick(done, new Error('no such name'), []);
    else resolve = () => done(null, [{ address: '127.0.0.1', family: 4 }]);
  };
  const a = await openPeer(t, 'a', { lookup, silenceMs: 600_000 });
  const info = { id: 'b', address: `tcp://b.example:${b.port}` };
  const send = (letters: string): void => {
    for (const letter of letters) a.transport.send([info], Buffer.alloc(20_000, letter));
  };
  await refused(a, info, /no such name/);
  await until(() => resolve !== undefined);
  send('abc');
  await reach(b, a, 'question');
  send('xyz');
  resolve?.();
  await until(() => b.received.at(-1)?.text[0] === 'z');
  t.is(b.received.map(({ text }) => text[0]).join(''), 'cxyz');
});

test('H92: tcp: a resolver that does not answer gets one request, and delays no other peer', async (t) => {
  const requests: string[] = [];
  const a = await openPeer(t, 'a', { silenceMs: 500, lookup: (name) => void requests.push(name) });
  const hidden = { id: 'c', address: 'tcp://c.example:7000' };
  await refused(a, hidden, /no answer in time/);
  await reach(a, await openPeer(t, 'b'), 'by address');
  await refused(a, { id: 'd', address: 'tcp://d.example:7000' }, /d\.example/);
  t.deepEqual(requests, ['c.example', 'd.example']);
});

test('tcp: a connection that falls silent without closing is replaced, and an idle one stays open', async (t) => {
  const b = await openPeer(t, 'b', { silenceMs: 500 });
  const pairs: (readonly [Socket, Socket])[] = [];
  const proxy = createServer((near) => {
    const far = connect(b.port, '127.0.0.1');
    for (const socket of [near, far]) socket.on('error', () => {});
    pairs.push([near.pipe(far), far.pipe(near)]);
  }).listen(0, '127.0.0.1');
  t.teardown(() => {
    for (const socket of pairs.flat()) socket.destroy();
    proxy.close();
  });
  await once(proxy, 'listening');
  const info = { id: 'b', address: `tcp://127.0.0.1:${(proxy.address() as { port: number }).port}` };
  const a = await openPeer(t, 'a', { silenceMs: 500 });
  await reach(a, b, 'first', info);
  const [far, near] = pairs.at(-1) as readonly [Socket, Socket];
  // Each side sends 4 bytes for each idle tick, and five silent ticks would close the connection.
  const before = far.bytesRead;
  await until(() => far.bytesRead >= before + 4 * 8);
  t.false(near.closed);
  far.unpipe().pause();
  near.unpipe().pause();
  await refused(a, info, /fallen silent/);
  await reach(a, b, 'second', info);
});

test('tcp: an idle connection stays open if the two nodes have different values of silenceMs', async (t) => {
  for (const isCallerPatient of [true, false]) {
    const [patient, hasty] = [
      await openPeer(t, 'a', { silenceMs: 600_000 }),
      await openPeer(t, 'b', { silenceMs: 300 }),
    ];
    const [caller, listener] = isCallerPatient ? [patient, hasty] : [hasty, patient];
    let patientBytes = 0;
    let near: Socket | undefined;
    const proxy = createServer((socket) => {
      near = socket.on('error', () => {});
      const far = connect(listener.port, '127.0.0.1').on('error', () => {});
      socket.pipe(far).pipe(socket);
      (isCallerPatient ? socket : far).on('data', ({ length }) => {
        patientBytes += length;
      });
    }).listen(0, '127.0.0.1');
    t.teardown(() => void proxy.close());
    await once(proxy, 'listening');
    const address = `tcp://127.0.0.1:${(proxy.address() as { port: number }).port}`;
    await reach(caller, listener, 'first', { id: listener.info.id, address });
    const [before, first] = [patientBytes, near as Socket];
    await until(() => first.closed || patientBytes >= before + 4 * 8);
    t.false(first.closed);
  }
});

// The test blocks the process, so it must run alone.
test.serial(
  'tcp: connects to an address that answers after 300 ms, if the other address of the name fails',
  async (t) => {
    const b = await openPeer(t, 'b');
    const found = [
      { address: '127.0.0.1', family: 4 },
      { address: '::1', family: 6 },
    ];
    const lookup: LookupFunction = (_name, _options, done) =>
      setImmediate(() => {
        done(null, found);
        // Node.js runs its timers before it looks at the socket, so the connection seems to take this long.
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300);
      });
    const a = await openPeer(t, 'a', { lookup, silenceMs: 600_000 });
    await t.notThrowsAsync(reach(a, b, 'far away', { id: 'b', address: `tcp://b.example:${b.port}` }));
  },
);

test('tcp: close sends the frames that are still waiting', async (t) => {
  const [a, b] = [await openPeer(t, 'a'), await openPeer(t, 'b')];
  await reach(a, b, 'first');
  a.transport.send([b.info], Buffer.from('last'));
  await a.transport.close();
  await t.notThrowsAsync(until(() => b.received.at(-1)?.text === 'last'));
});

test('tcp: a worker thread with an open transport can be terminated, and its port is free afterwards', async (t) => {
  const home = await openPeer(t, 'a');
  const info = { id: 'w', address: `tcp://127.0.0.1:${await freePort()}` };
  for (const text of ['first', 'second']) {
    const worker = new Worker(new URL('./echo-node.js', import.meta.url), {
      argv: [JSON.stringify([info, home.info])],
    });
    await once(worker, 'message');
    await reach(home, home, text, info);
    t.is(await worker.terminate(), 1);
  }
});

test('open: names the address if another process listens there', async (t) => {
  const { address = '' } = (await openPeer(t, 'a')).info;
  await using second = tcpTransport({ listen: address });
  const error = await t.throwsAsync(
    second.open({ id: 'b' }, () => {}, 'main'),
    { code: 'PAXAKOS_TRANSPORT' },
  );
  t.true(error.message.includes(address));
});
