// Goal: a sender never lets more than its window wait at the server, and never stalls for good. Method: a publisher that records messages.

import type { TransportTrouble } from '@paxakos/core/contracts';
import { TroubleReporter } from '@paxakos/core/plugin-kit';
import { BrokerTopics } from '@paxakos/settings/internal';
import test from 'ava';
import { FlowControl, windowBytes } from '../src/flow-control.ts';

const frameBytes = windowBytes / 4;

function sender() {
  const published: { to: string; message: Buffer; acknowledge: ((subscribers: unknown) => void) | undefined }[] = [];
  const troubles: TransportTrouble[] = [];
  const trouble = new TroubleReporter();
  trouble.listener = (each) => troubles.push(each);
  const flow = new FlowControl({
    self: 'a',
    channels: new BrokerTopics('p', 'c', { separator: ':', escapeMark: '%' }),
    groups: { routeOf: (ids) => (ids.length > 1 ? { group: 'g', ids, list: new Uint8Array() } : undefined) },
    queueBytesMax: 8 * (frameBytes + 512),
    trouble,
    publisher: {
      publish: (channel, message, _ids, acknowledge) =>
        published.push({ to: channel.slice(4), message, acknowledge }) > 0,
    },
  });
  const on = (channel: string) => published.filter(({ to }) => to === channel);
  let count = 0;
  return {
    flow,
    on,
    send: (ids: string[], frames: number): void => {
      for (const end = count + frames; count < end; count += 1) flow.send(ids, Buffer.alloc(frameBytes, count));
    },
    /** Returns the number of each frame on a channel. */
    frames: (channel: string) => on(channel).map(({ message }) => message.at(-1)),
    read: (id: string, frames: number) => flow.take(Buffer.from(`read ${frames * frameBytes} ${id}`)),
    dropped: (id: string): number => {
      trouble.close();
      return troubles.reduce((sum, { peer, count = 0 }) => (peer === id ? sum + count : sum), 0);
    },
  };
}

test('FlowControl: frames beyond the window wait in order until the receiver has read earlier ones', (t) => {
  const { send, frames, read } = sender();
  send(['b'], 7);
  t.deepEqual(frames('node:b'), [0, 1, 2, 3]);
  read('b', 5);
  t.is(frames('node:b').length, 4, 'an answer from before a restart has no effect');
  read('b', 2);
  t.deepEqual(frames('node:b'), [0, 1, 2, 3, 4, 5]);
});

test('FlowControl: answers a mark, and ignores unknown messages', (t) => {
  const { flow, on } = sender();
  for (const text of ['', 'mark', 'mark x b', 'other 1 b', `mark 1 ${'b'.repeat(2_000)}`, 'mark 7 b']) {
    flow.take(Buffer.from(text));
  }
  t.is(
    on('control:b')
      .map(({ message }) => message)
      .join(),
    'read 7 a',
  );
});

test('FlowControl: a slow receiver neither delays nor displaces the frames for other receivers', (t) => {
  const { send, frames, read, dropped } = sender();
  send(['b', 'c'], 4);
  read('c', 4);
  send(['b', 'c'], 4);
  t.deepEqual([frames('group:g'), frames('node:b'), frames('node:c')], [[0, 1, 2, 3], [], [4, 5, 6, 7]]);
  send(['b'], 10);
  send(['c'], 2);
  read('c', 8);
  read('b', 1);
  t.deepEqual([frames('node:b'), frames('node:c').slice(4), dropped('b'), dropped('c')], [[12], [18, 19], 8, 0]);
});

test('FlowControl: repeats a lost mark, and does not wait for a receiver that is gone', (t) => {
  const { flow, send, frames, on } = sender();
  send(['b'], 5);
  flow.repeatMarks();
  t.is(on('control:b').length, 5);
  on('control:b').at(-1)?.acknowledge?.(1);
  t.is(frames('node:b').length, 4);
  on('control:b').at(-1)?.acknowledge?.(0);
  t.is(frames('node:b').length, 5);
});

test('FlowControl: drops and reports the waiting frames if the connection is lost', (t) => {
  const { flow, send, frames, dropped } = sender();
  send(['b'], 6);
  flow.clear('lost');
  send(['b'], 1);
  t.deepEqual([frames('node:b'), dropped('b')], [[0, 1, 2, 3, 6], 2]);
});

test.serial('FlowControl: a send does not move the frames of a long queue', (t) => {
  const { flow, send, dropped } = sender();
  send(['b'], 4);
  const { shift } = Array.prototype;
  let moved = 0;
  Array.prototype.shift = function () {
    moved += this.length;
    return shift.call(this);
  };
  const sends = 20_000;
  try {
    for (let count = 0; count < sends; count += 1) flow.send(['b'], Buffer.alloc(1));
  } finally {
    Array.prototype.shift = shift;
  }
  t.true(dropped('b') > 1_000, 'the queue is full');
  t.true(moved <= sends, `${moved} frames have moved`);
});
