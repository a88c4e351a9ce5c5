// Goal: a function that expects a callback is refused, because its work would go on after its job or its lock. Method: each call that takes such a
// function, on a node and on a client.
import { mock } from 'node:test';
import { promisify } from 'node:util';
import { freshId } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { connect, startNode } from '../src/index.ts';

type Work = (argument: unknown) => unknown;

/** Resolves to the calls of a node and of a client. Each resolves once it has called its function. */
async function callsOf(t: ExecutionContext): Promise<((work: Work) => Promise<unknown>)[]> {
  const cluster = { members: ['a'], transport: `memory:${freshId()}`, logger: false, schedules: true } as const;
  const node = await startNode({ ...cluster, id: 'a', locks: true, elections: true });
  t.teardown(() => node.stop());
  const client = await connect(cluster);
  t.teardown(() => client.stop());
  return [node, client].flatMap(({ elections, locks, schedules }) => [
    (work: Work) => locks.using('report', work),
    (work: Work) => elections.run('leader', work),
    (work: Work) => schedules.run(freshId(), new Date(), work),
    (work: Work) => schedules.handle('mail', work, { signal: AbortSignal.abort() }),
  ]);
}

const withCallback = (_: unknown, done: () => void): void => done();

test('a function with a second parameter is refused, and the error names both remedies', async (t) => {
  const message =
    /is a function with 2 parameters, but it receives only the (lock|term|run): return a promise.*\(\1\) => fn\(\1\)/;
  for (const call of await callsOf(t))
    for (const work of [withCallback, withCallback.bind(undefined), mock.fn(withCallback)])
      await t.throwsAsync(call(work as Work), { code: 'PAXAKOS_INVALID', message });
});

test('defaults, rest parameters, bound functions, mocks and promisified functions are accepted', async (t) => {
  const accepted: Work[] = [
    (_, options = {}) => options,
    (...all: unknown[]) => all,
    ((_pool: unknown, run: unknown) => run).bind(undefined, 'pool'),
    mock.fn(),
    mock.fn((run: unknown) => run),
    promisify(withCallback),
  ];
  for (const call of await callsOf(t)) for (const work of accepted) await t.notThrowsAsync(call(work));
});
