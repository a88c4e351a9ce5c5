// Goal: a block of the event loop does not make `open` blame a healthy server. Method: a real server, and a clock that jumps.
import { connect } from '@nats-io/transport-node';
import { natsServer } from '@paxakos/servers';
import { fakeBlocks, livenessMs } from '@paxakos/testing';
import test from 'ava';
import { openNode } from '../open-node.ts';

const block = fakeBlocks();

for (const step of ['connects', 'greets'])
  test.serial(`open: succeeds if a block outlasts openMsMax while the transport ${step}`, async (t) => {
    const server = await natsServer();
    t.teardown(() => server[Symbol.asyncDispose]());
    const connection = step === 'greets' ? await connect({ servers: server.url }) : undefined;
    t.teardown(() => connection?.close());
    const opening = openNode(t, 'a', connection === undefined ? { servers: server.url } : { connection });
    // Lets the transport set its timers, but read nothing.
    for (let turn = 0; turn < 100; turn += 1) await Promise.resolve();
    block(livenessMs * 2);
    await t.notThrowsAsync(opening);
  });
