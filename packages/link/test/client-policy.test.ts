// Goal: the policy ends each decision. Method: calls without a node.
import test from 'ava';
import { ClientPolicy } from '../src/member/client-policy.ts';

test('authorize: a request that was withdrawn before its turn does not wait for a decision', async (t) => {
  const policy = new ClientPolicy(undefined as never, () => new Promise(() => {}));
  const caller = policy.callerOf({ id: 'x' } as never, AbortSignal.abort());
  const error = await t.throwsAsync(caller.demand([{ operation: 'append', name: 'add' }]));
  t.like(error, { code: 'PAXAKOS_ABORTED', effect: 'none' });
});
