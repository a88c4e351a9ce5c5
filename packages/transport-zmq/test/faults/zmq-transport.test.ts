// Goal: cover the behaviour that is specific to ZeroMQ, and therefore not in the conformance suite: endpoints, errors and
// reports.
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { type AddressInfo, connect, createServer } from 'node:net';
import { join } from 'node:path';
import { isPaxakosError, type TransportTrouble } from '@paxakos/core/contracts';
import { freePort } from '@paxakos/servers';
import test, { type ExecutionContext } from 'ava';
import { Pull, Push } from 'zeromq';
import { zmqTransport } from '../../src/index.ts';
import { anyPort, bytes, openNode, pause, reach, until } from '../open-node.ts';
import { livenessMs, temporaryFolder } from '../zmq-fixture.ts';

test.serial('endpoint: contains the real port while the transport is open, and is undefined after close', async (t) => {
  const { transport, info } = await openNode(t, 'a');
  t.regex(info.address, /^tcp:\/\/127\.0\.0\.1:\d+$/);
  await transport.close();
  t.is(transport.endpoint, undefined);
});

test.serial('open: the error names the endpoint at which the transport cannot listen, and the remedy', async (t) => {
  const port = await freePort();
  const server = createServer().listen(port, '127.0.0.1');
  t.teardown(() => server.close());
  const folder = await temporaryFolder();
  const cases: [endpoint: string, code: string][] = [
    [`tcp://127.0.0.1:${port}`, 'EADDRINUSE'],
    ['tcp://no-such-interface:7000', 'ENODEV'],
    ['tcp://127.0.0.1', 'EINVAL'],
    [`ipc://${join(folder, 'missing', 'a')}`, 'ENOENT'],
    [`ipc://${join(folder, 'a'.repeat(200))}`, 'ENAMETOOLONG'],
  ];
  for (const [endpoint, code] of cases) {
    const transport = zmqTransport({ insecure: true });
    const error = await t.throwsAsync(transport.open({ id: 'a', address: endpoint }, () => {}, 'main'));
    t.true(isPaxakosError(error, 'PAXAKOS_TRANSPORT'), endpoint);
    t.true(error.message.includes(endpoint) && error.message.includes(code), error.message);
    t.true(error.message.includes(': ') && error.cause !== undefined);
    await transport.close();
  }
  const error = await t.throwsAsync(zmqTransport().open({ id: 'a' }, () => {}, 'main'));
  t.true(isPaxakosError(error, 'PAXAKOS_INVALID'));
});

test.serial('open: rejects a second call, even after close', async (t) => {
  const { transport, info } = await openNode(t, 'a');
  await t.throwsAsync(
    transport.open(info, () => {}, 'main'),
    { code: 'PAXAKOS_TRANSPORT' },
  );
  await transport.close();
  await t.throwsAsync(
    transport.open(info, () => {}, 'main'),
    { code: 'PAXAKOS_TRANSPORT' },
  );
});

test.serial('IPC: open takes over an abandoned socket path, but not one on which a process is listening', async (t) => {
  const path = join(await temporaryFolder(), 'a');
  await writeFile(path, '');
  const first = await openNode(t, 'a', { bind: `ipc://${path}` });
  const second = zmqTransport({ bind: `ipc://${path}` });
  t.teardown(() => second.close());
  await t.throwsAsync(
    second.open({ id: 'a' }, () => {}, 'main'),
    { message: /EADDRINUSE/ },
  );
  await reach(await openNode(t, 'b'), first, 'still there');
  t.pass();
});

test.serial('frames to a peer that has moved arrive at its new address', async (t) => {
  const [a, b, moved] = [await openNode(t, 'a'), await openNode(t, 'b'), await openNode(t, 'b')];
  await reach(a, b, 'before');
  await reach(a, moved, 'after');
  t.false(b.frames.includes('after'));
});

test.serial('a node reconnects to a restarted peer as soon as that peer connects to the node', async (t) => {
  // The regular retry would come long after the time limit of the test.
  const a = await openNode(t, 'a', { reconnectMs: 100 * livenessMs });
  const address = `tcp://127.0.0.1:${await freePort()}`;
  a.transport.send([{ id: 'b', address }], bytes('x'));
  for (const life of [1, 2]) {
    await until(() => a.troubles.some(({ type }) => type === 'disconnected'));
    const b = await openNode(t, 'b', { bind: address });
    await reach(b, a, `from life ${life}`);
    await reach(a, b, `to life ${life}`);
    a.troubles.length = 0;
    await b.transport.close();
  }
  t.pass();
});

test.serial('a flood of incoming connections causes at most one early attempt to reconnect in 100 ms', async (t) => {
  let attempts = 0;
  const refusing = createServer((socket) => {
    attempts += 1;
    socket.destroy();
  }).listen(await freePort(), '127.0.0.1');
  t.teardown(() => refusing.close());
  await once(refusing, 'listening');
  const a = await openNode(t, 'a', { reconnectMs: 100 * livenessMs });
  const from = performance.now();
  a.transport.send([{ id: 'b', address: `tcp://127.0.0.1:${(refusing.address() as AddressInfo).port}` }], bytes('x'));
  const knock = () => {
    const socket = connect(Number(new URL(a.info.address).port), '127.0.0.1');
    socket.on('connect', () => socket.destroy()).on('error', () => {});
  };
  await until(() => attempts >= 15, knock);
  t.true(attempts <= 3 + (performance.now() - from) / 100);
});

test.serial('addressOf: frames go to the returned endpoint, and are dropped if the function throws', async (t) => {
  const b = await openNode(t, 'b');
  let endpoint: string | undefined = b.info.address;
  const addressOf = () => {
    if (endpoint === undefined) throw new Error('unknown');
    return endpoint;
  };
  const a = await openNode(t, 'a', { addressOf });
  await until(
    () => b.frames.length > 0,
    () => a.transport.send([{ id: 'b' }], bytes('x')),
  );
  endpoint = undefined;
  t.notThrows(() => a.transport.send([{ id: 'b' }], bytes('x')));
  t.true(a.troubles.some(({ type, reason }) => type === 'dropped' && reason === 'the peer has no address'));
});

test.serial('send: reports an address that ZeroMQ refuses, and does not throw', async (t) => {
  const a = await openNode(t, 'a');
  for (const address of ['tcp://nowhere', 'nonsense', `ipc:///tmp/${'x'.repeat(200)}`]) {
    t.notThrows(() => a.transport.send([{ id: address, address }], bytes('x')));
    t.true(a.troubles.some(({ type, peer }) => type === 'disconnected' && peer === address));
  }
});

test.serial('dropped frames are reported immediately, then at most every 100 ms, and all are counted', async (t) => {
  const a = await openNode(t, 'a', { frameBytesMax: 1_000, peerQueueBytesMax: 10_000 });
  const absent = { id: 'x', address: `tcp://127.0.0.1:${await freePort()}` };
  // ZeroMQ holds the first frame, and the queue has space for ten. The other 1,000 frames are dropped.
  for (let index = 0; index < 1_011; index += 1) a.transport.send([absent], new Uint8Array(1_000));
  const drops = () => a.troubles.filter(({ type }) => type === 'dropped');
  t.deepEqual(
    drops().map(({ count, peer }) => [count, peer]),
    [[1, 'x']],
  );
  await until(() => drops().length > 1);
  t.is(
    drops().reduce((sum, { count = 0 }) => sum + count, 0),
    1_000,
  );
  t.is(drops().length, 2);
});

test.serial('a trouble listener that throws does not affect the transport', async (t) => {
  const [a, b] = [await openNode(t, 'a'), await openNode(t, 'b')];
  a.transport.onTrouble?.(() => {
    throw new Error('a bug of the listener');
  });
  t.notThrows(() => a.transport.send([{ id: 'x' }], bytes('x')));
  await reach(a, b, 'hello');
});

test.serial('H67 a deliver callback that throws, or a malformed message, does not stop later frames', async (t) => {
  const b = zmqTransport({ bind: anyPort });
  t.teardown(() => b.close());
  const frames: string[] = [];
  const troubles: TransportTrouble[] = [];
  b.onTrouble?.((trouble) => troubles.push(trouble));
  await b.open(
    { id: 'b' },
    (frame) => {
      frames.push(Buffer.from(frame).toString());
      if (frames.length === 1) throw new Error('a bug of the receiver');
    },
    'main',
  );
  const stranger = new Push({ linger: 0 });
  t.teardown(() => stranger.close());
  stranger.connect(b.endpoint ?? '');
  for (const message of [['throw'], ['a', 'b', 'c'], ['abc', 'x'], [''], ['last']]) await stranger.send(message);
  await until(() => frames.includes('last'));
  t.deepEqual(frames, ['throw', '', 'last']);
  await until(() => troubles.reduce((sum, { count = 0 }) => sum + count, 0) === 3);
});

test.serial('close: no frames are delivered after the call, not even the rest of the current batch', async (t) => {
  const a = await openNode(t, 'a');
  const b = zmqTransport({ bind: anyPort });
  t.teardown(() => b.close());
  let closeAt = Number.POSITIVE_INFINITY;
  let frames = 0;
  let late = 0;
  let closing: Promise<void> | undefined;
  await b.open(
    { id: 'b' },
    () => {
      frames += 1;
      if (closing !== undefined) late += 1;
      if (frames >= closeAt) closing ??= b.close();
    },
    'main',
  );
  const send = () => a.transport.send([{ id: 'b', address: b.endpoint ?? '' }], bytes('x'));
  await until(() => frames > 0, send);
  closeAt = frames + 100; // the first frame is sent alone, and the others together
  for (let index = 0; index < 1_000; index += 1) send();
  await until(() => closing !== undefined);
  await closing;
  await pause(50);
  t.is(late, 0);
});

/** Opens a listening socket, and counts its connections. */
async function counted(t: ExecutionContext): Promise<{ address: string; connections: number }> {
  const socket = new Pull({ linger: 0 });
  t.teardown(() => socket.close());
  await socket.bind(anyPort);
  const counter = { address: socket.lastEndpoint ?? '', connections: 0 };
  socket.events.on('accept', () => {
    counter.connections += 1;
  });
  socket.events.on('disconnect', () => {
    counter.connections -= 1;
  });
  return counter;
}

test.serial('peersMax: a new connection replaces an older one, which is opened again on demand', async (t) => {
  const counter = await counted(t);
  const a = await openNode(t, 'a', { peersMax: 2 });
  const send = (id: string) => a.transport.send([{ id, address: counter.address }], bytes('x'));
  for (const id of ['b', 'c']) send(id);
  await until(() => counter.connections === 2);
  for (const id of ['d', 'e', 'f', 'g']) send(id);
  await pause(100);
  await until(() => counter.connections === 2);
  const b = await openNode(t, 'b');
  await reach(a, b, 'again');
  t.pass();
});

test.serial('peerIdleMs: closes a connection with no outgoing traffic', async (t) => {
  const counter = await counted(t);
  const a = await openNode(t, 'a', { peerIdleMs: 100 });
  a.transport.send([{ id: 'b', address: counter.address }], bytes('x'));
  await until(() => counter.connections > 0);
  await until(() => counter.connections === 0);
  t.pass();
});

test.serial('a flood of frames does not starve timers', async (t) => {
  const [a, b] = [await openNode(t, 'a'), zmqTransport({ bind: anyPort })];
  t.teardown(() => b.close());
  let frames = 0;
  await b.open(
    { id: 'b' },
    () => {
      frames += 1;
      const end = performance.now() + 0.05; // simulates the time that a node needs for a frame
      while (performance.now() < end);
    },
    'main',
  );
  const info = { id: 'b', address: b.endpoint ?? '' };
  await until(
    () => frames > 0,
    () => a.transport.send([info], bytes('x')),
  );
  let most = 0;
  let last = frames;
  const look = () => {
    most = Math.max(most, frames - last);
    last = frames;
  };
  const timer = setInterval(look, 5);
  t.teardown(() => clearInterval(timer));
  const before = frames;
  for (let index = 0; index < 40_000; index += 1) a.transport.send([info], bytes('x'));
  await until(() => frames >= before + 40_000);
  look();
  // One turn of the event loop delivers 1,000 frames and the rest of a message. This takes much longer than the interval of the
  // timer.
  t.true(most < 20_000, `a timer waited while ${most} frames were delivered`);
});

test.serial('H82 a few frames that each cause much work do not keep the event loop waiting', async (t) => {
  const [a, b] = [await openNode(t, 'a'), zmqTransport({ bind: anyPort })];
  t.teardown(() => b.close());
  let frames = 0;
  let framesInTurn = 0;
  let most = 0;
  const send = () => a.transport.send([{ id: 'b', address: b.endpoint ?? '' }], bytes('x'));
  const deliver = () => {
    frames += 1;
    framesInTurn += 1;
    most = Math.max(most, framesInTurn);
    setImmediate(() => {
      framesInTurn = 0;
    });
    // The next frame arrives while this one is being processed, as it does at a busy leader.
    if (frames < 20) send();
    const end = performance.now() + 10;
    while (performance.now() < end);
  };
  await b.open({ id: 'b' }, deliver, 'main');
  send();
  await until(() => frames === 20);
  t.is(most, 1);
});
