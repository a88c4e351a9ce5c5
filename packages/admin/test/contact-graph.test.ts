// Goal: a group counts only members that all hear each other. Method: compare with a search over all subsets, for each network of five.
import test from 'ava';
import type { NodeStatus } from '../src/answers.ts';
import { ContactGraph } from '../src/cluster/contact-graph.ts';

const ids = ['a', 'b', 'c', 'd', 'e'];
const subsets = <Item>(items: readonly Item[]): Item[][] =>
  Array.from({ length: 2 ** items.length }, (_, bits) => items.filter((_item, at) => bits & (1 << at)));

test('groupSize: finds the largest group of five members, even if only one side reports a broken link', (t) => {
  for (const broken of subsets(ids.flatMap((a, at) => ids.slice(at + 1).map((b) => a + b)))) {
    const reportOf = (a: string): Partial<NodeStatus> => ({ hears: ids.filter((b) => !broken.includes(a + b)) });
    const graph = new ContactGraph(new Map(ids.map((id) => [id, reportOf(id) as NodeStatus])), []);
    const groups = subsets(ids).filter((group) => group.every((a) => group.every((b) => !broken.includes(a + b))));
    t.is(graph.groupSize(ids), Math.max(...groups.map(({ length }) => length)), broken.join());
  }
});

test('apartFrom: reads one report, and needs none if two members lack an address', (t) => {
  const report: Partial<NodeStatus> = { hears: ['d', 'e'] };
  const graph = new ContactGraph(new Map([['a', report as NodeStatus]]), ['d', 'e']);
  t.deepEqual(
    ids.map((id) => graph.apartFrom(id, ids).join('')),
    ['bc', 'a', 'a', 'e', 'd'],
  );
});
