import { figure, type Report, rateOf, timeOf } from '../compare/report.ts';
import { rough } from '../features/result-tables.ts';

/** A call, and the name of its case for each system. */
interface Comparison {
  readonly title: string;
  readonly isRate: boolean;
  readonly paxakos: string;
  readonly etcd: string;
  readonly Redis: string;
}

const comparisons: readonly Comparison[] = [
  {
    title: 'a lock, in a new process',
    isRate: false,
    paxakos: 'cold-lock',
    etcd: 'etcd-cold-lock',
    Redis: 'redlock-cold-lock',
  },
  {
    title: 'a lock, in a warm process',
    isRate: false,
    paxakos: 'client-lock',
    etcd: 'etcd-lock',
    Redis: 'redlock-lock',
  },
  { title: 'locks, 64 in flight', isRate: true, paxakos: 'client-locks', etcd: 'etcd-locks', Redis: 'redlock-locks' },
  { title: 'sets, 64 in flight', isRate: true, paxakos: 'client-set', etcd: 'etcd-set', Redis: 'redis-set' },
  { title: 'gets, 64 in flight', isRate: true, paxakos: 'client-get', etcd: 'etcd-get', Redis: 'redis-get' },
];

/** Returns a table that compares a client of three nodes with these peers. A case that the report lacks leaves its cells empty. */
export function peerTable({ samples }: Report, peers: readonly ('etcd' | 'Redis')[]): string {
  const head = ['call to three nodes', 'paxakos', ...peers.flatMap((peer) => [peer, 'time, as a multiple'])];
  const lines = comparisons.map((comparison) => {
    const { title, isRate } = comparison;
    const msOf = (name: string): number | undefined => {
      const all = samples[name];
      return all && (isRate ? 1_000 / rateOf(all) : timeOf(all));
    };
    const amountOf = (ms: number | undefined): string => {
      if (ms === undefined) return '';
      return isRate ? `${figure(1_000 / ms)} a second` : `${figure(ms)} ms`;
    };
    const ownMs = msOf(comparison.paxakos);
    const cells = peers.flatMap((peer) => {
      const peerMs = msOf(comparison[peer]);
      return [amountOf(peerMs), ownMs && peerMs ? rough(ownMs / peerMs) : ''];
    });
    return [title, amountOf(ownMs), ...cells];
  });
  return [head, head.map(() => '---'), ...lines].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}
