// Goal: the waiting queries of a member never go back. Method: a stand-in for a node, because a real one replays a short log at once.
import { systemClock } from '@paxakos/core';
import test from 'ava';
import { LocalLink } from '../src/index.ts';

test('H26 a waiting query skips the rounds before that of an earlier answer', async (t) => {
  const listeners = new Set<(event: object) => void>();
  const node = {
    round: 3,
    members: {},
    read: async (look: (state: unknown, round: number) => unknown): Promise<unknown> => look(node.round, node.round),
    on(_: string, listener: (event: object) => void) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
  const link = LocalLink.of({
    node,
    clock: systemClock,
    onEvent: () => {},
    signal: new AbortController().signal,
  } as never);
  link.serve('state', { prepare: () => (state) => state, isAffectedBy: () => false }, undefined);
  await link.query('state', null, { mode: 'waiting' });
  node.round = 1;
  const answer = link.query('state', null, { mode: 'waiting' });
  for (const round of [2, 3]) {
    await new Promise((resolve) => setImmediate(resolve));
    node.round = round;
    for (const listener of listeners) listener({});
  }
  t.deepEqual(await answer, { round: 3, value: 3 });
  t.is(listeners.size, 0);
});
