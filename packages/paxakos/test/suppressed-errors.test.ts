// Goal: if a function of the application throws, and its `using` throws too, each report has both errors. Method: such a function as
// a handler, a query and a listener, on a virtual clock.
import test from 'ava';
import { defineMember } from '../src/index.ts';
import { errorOf, portableOf } from '../src/replica/thread/portable-error.ts';
import { MemberCluster } from './member-cluster.ts';

function failTwice(): never {
  using _file = {
    [Symbol.dispose]() {
      throw new Error('second');
    },
  };
  throw new Error('first');
}

const both = /Error: first; then a disposal threw Error: second/;
const create = () => ({
  entryTypes: ['fail', 'pass'],
  apply: ({ type }: { readonly id: string; readonly type: string }) => (type === 'fail' ? failTwice() : 0),
  freeze: () => 0,
});
const member = defineMember({ state: { create, thaw: create }, queries: { fail: failTwice } });

test('a query and a handler: the caller gets both errors', async (t) => {
  const cluster = await new MemberCluster(['a']).startAll(member);
  const client = await cluster.connect(member);
  await t.throwsAsync(cluster.clock.run(client.query('fail')), { message: both });
  const applying = client.append({ id: '1', type: 'fail' }).then((commit) => commit.applied());
  await t.throwsAsync(cluster.clock.run(applying), { message: both });
});

test('a listener: the logger gets both errors, in the line and in err', async (t) => {
  const logged: [{ err?: AggregateError }, string][] = [];
  const note = (details: object, line: string): void => void logged.push([details, line]);
  const cluster = await new MemberCluster(['a']).startAll(member, { logger: { warn: note, error: note } });
  cluster.node('a').on('apply', failTwice);
  await cluster.clock.run(cluster.node('a').append({ id: '1', type: 'pass' }));
  await cluster.clock.pass(100);
  const [details, line] = logged.find(([{ err }]) => err !== undefined) ?? [];
  t.regex(`${line}`, both);
  t.like(details?.err?.errors, [{ message: 'first' }, { message: 'second' }]);
});

test("both errors pass from the member's thread to its process", (t) => {
  t.regex(errorOf(portableOf(t.throws(failTwice))).message, both);
});
