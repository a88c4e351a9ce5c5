// Goal: a block of the event loop fails no request whose answer is waiting. Method: endpoints on loopback, and a clock that jumps.
import { fakeBlocks } from '@paxakos/testing';
import test from 'ava';
import { Reply } from '../../src/http/reply.ts';
import { ask, serve, startAlone } from '../admin-cluster.ts';

const block = fakeBlocks();

test.serial('a reader keeps its connection if a block delays the answer', async (t) => {
  const bytes = new Uint8Array(2 ** 24);
  const url = await serve(t, (_, response) => {
    const reply = new Reply(response);
    reply.begin('application/octet-stream');
    void reply.write(bytes).then(() => reply.end());
    block(31_000);
  });
  t.is((await ask(url, '/')).bytes.length, bytes.length);
});

test.serial('a request succeeds although a block outlasts its time', async (t) => {
  const node = await startAlone(t);
  const unsubscribe = node.on('commit', () => {
    unsubscribe();
    block(120_000);
  });
  t.like(await ask(node, '/api/map/set', { map: 'config', key: 'k', value: 1 }), { status: 200 });
});
