import test from 'ava';
import { Inbox } from '../src/inbox.ts';

test('Inbox: keeps the newest 10,000 messages, in order', (t) => {
  const inbox = new Inbox();
  let dropped = 0;
  for (let index = 0; index < 10_005; index += 1) dropped += inbox.push([Buffer.from(`${index}`)]);
  t.deepEqual([dropped, inbox.length, inbox.shift()?.join(), inbox.shift()?.join()], [5, 10_000, '5', '6']);
});

test('Inbox: keeps at most 64 MiB, or a single larger message', (t) => {
  const inbox = new Inbox();
  const part = Buffer.allocUnsafe(16 * 1024 * 1024);
  const push = (parts: number) => inbox.push(Array.from({ length: parts }, () => part));
  t.deepEqual([push(2), push(1), push(1), push(1), push(5), inbox.length], [0, 0, 0, 1, 3, 1]);
  inbox.shift();
  t.deepEqual([push(2), push(2)], [0, 0]);
});
