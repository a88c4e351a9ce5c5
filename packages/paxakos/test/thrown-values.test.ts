// Goal: if a function of the application throws a response, the errors and the log show its status, and none of its credentials.
import { TestDisk } from '@paxakos/testing';
import test from 'ava';
import { defineMember } from '../src/index.ts';
import { MemberCluster } from './member-cluster.ts';

const response = { status: 402, config: { headers: { authorization: 'Bearer hunter2' } } };
const refuse = (): never => {
  throw response;
};
const state = () => ({ apply: refuse, freeze: () => 0 });
const member = defineMember({ state: { create: state, thaw: state }, queries: { balance: refuse } });

test('a query and a handler of the state that throw a response show its status', async (t) => {
  const cluster = await new MemberCluster(['a']).startAll(member as never);
  const { clock, warnings } = cluster;
  const node = cluster.node('a');
  t.like(await clock.failure(node.query('balance')), { message: 'the query "balance" has thrown: { status: 402, … }' });
  await clock.run(node.append({ id: '1', type: 'pay' }).catch(() => {}));
  await clock.pass(1_000);
  t.regex(warnings.join('\n'), /could not be applied: \{ status: 402, … \}/);
  t.regex(String(await clock.failure(node.query('balance'))), /could not be applied \(\{ status: 402, … \}\)/);
  t.notRegex(warnings.join('\n'), /hunter2|\[object/);
  await cluster.stop('a');
});

test('health shows the status of a response with which a storage has failed', async (t) => {
  const storage = new TestDisk().storage();
  const cluster = await new MemberCluster(['a']).startAll(undefined, { storage });
  const { clock } = cluster;
  const node = cluster.node('a');
  storage.append = () => Promise.reject(response);
  await clock.failure(node.locks.take('report'));
  t.deepEqual((await clock.run(node.health())).problems, ['this node has failed: { status: 402, … }']);
});
