// Goal: checks keep the order of each caller, and hold up nobody else (H123, H124). Method: the test settles each check itself.
import type { AppendOptions } from '@paxakos/core/contracts';
import { TestClock } from '@paxakos/testing';
import test from 'ava';
import { CheckQueue } from '../src/index.ts';

function checking() {
  const [clock, stopping, log] = [new TestClock(), new AbortController(), [] as string[]];
  const queue = new CheckQueue({ clock: clock.view(), signal: stopping.signal });
  const run = (name: string, value: unknown, options: AppendOptions = {}): void =>
    void queue
      .run({ options, value, pass: async () => log.push(name) })
      .catch(({ code }) => log.push(`${name} ${code}`));
  return { clock, log, queue, run, stopping };
}

const never = new Promise(() => {});
const session = { session: 's', since: 0, number: 1, settled: 0, keepsOutcome: true };

test('H123 CheckQueue: later appends wait for a check, but those of another session and unordered ones do not', async (t) => {
  const { clock, log, queue, run } = checking();
  run('slow', new Promise((resolve) => clock.view().after(10, () => resolve(1))));
  run('refused', Promise.reject({ code: 'invalid' }));
  run('quick', 1);
  run('other', Promise.resolve(), { session });
  run('unordered', 1, { ordered: false });
  await clock.pass(20);
  t.deepEqual(log, ['unordered', 'other', 'refused invalid', 'slow', 'quick']);
  t.true(queue.isIdle);
});

test('H124 CheckQueue: an append whose check never ends leaves with its signal, or with the stop', async (t) => {
  const { clock, log, queue, run, stopping } = checking();
  const aborting = new AbortController();
  run('aborted', never, { signal: aborting.signal });
  run('next', 1);
  run('stopped', never);
  aborting.abort();
  await clock.pass(1);
  stopping.abort();
  await clock.pass(1);
  t.deepEqual(log, ['next', 'aborted PAXAKOS_ABORTED', 'stopped PAXAKOS_SHUT_DOWN']);
  t.true(queue.isIdle);
});
