// Goal: a call that waits for a restored cluster survives a block of the event loop. Method: a gate on a stub host and a virtual clock.
import { TestClock } from '@paxakos/testing';
import test from 'ava';
import { RestoreGate } from '../src/state/combined/restore-gate.ts';

test('RestoreGate: a block of 31 s fails no waiting call', async (t) => {
  const clock = new TestClock();
  const steps: (() => Promise<unknown>)[] = [];
  const host = {
    clock: clock.view(),
    signal: new AbortController().signal,
    node: { clusterId: undefined as string | undefined, round: 7, waitingFor: [] },
    onLostWrites() {},
    poll: (step: () => Promise<unknown>) => steps.push(step),
  };
  const opened = new RestoreGate(host as never).opened(undefined);
  opened.catch(() => {});
  await clock.jump(31_000);
  host.node.clusterId = 'founded';
  await steps[0]?.();
  await t.notThrowsAsync(opened);
});
