// Goal: a member passes on only the envelopes of members, and version 3 keeps its bytes. Method: a relay with a recording channel.
import type { NodeInfo } from '@paxakos/core';
import test from 'ava';
import { encodeEnvelope, Relay } from '../src/relay.ts';

const envelope = (path: string) => encodeEnvelope({ path: path.split(''), message: Uint8Array.of(1) });

/** Returns what node b does with a message. */
function handled(sender: string, bytes: Uint8Array): string[] {
  const done: string[] = [];
  const host = {
    node: { id: 'b', members: { all: [{ id: 'a' }, { id: 'b' }, { id: 'c' }] } },
    likelyLeader: { onChange() {} },
    channel: () => ({
      send: ([to]: NodeInfo[]) => done.push(`to ${to?.id}`),
      onMessage: (listener: (from: NodeInfo, bytes: Uint8Array) => void) => listener({ id: sender }, bytes),
    }),
  };
  new Relay(host as never, { accepts: () => true } as never).onMessage(({ id }) => done.push(`from ${id}`));
  return done;
}

test('relay: passes an envelope on, or delivers it under the name of its first sender', (t) => {
  t.is(Buffer.from(envelope('cba')).toString('hex'), '030301630162016101');
  t.deepEqual(handled('c', envelope('cba')), ['to a']);
  t.deepEqual(handled('a', envelope('cab')), ['from c']);
});

test('P14: a relay drops an envelope with a stranger, a loop, another sender or missing bytes', (t) => {
  for (const path of ['xcb', 'cbx', 'cbcb', 'abc', 'b', '']) t.deepEqual(handled('c', envelope(path)), [], path);
  t.deepEqual(handled('x', envelope('cxb')), []);
  t.deepEqual(handled('c', envelope('cba').subarray(0, 5)), []);
});
