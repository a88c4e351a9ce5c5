import type { CoordNum, Entry, Member, RoundNum } from '@paxakos/core/contracts';

/** Formats a coordination number compactly: the counter, the node, and the first digits of the life. */
export function describeNumber({ counter, life, node }: CoordNum): string {
  return `${counter}${node}.${life.slice(0, 3)}`;
}

/** Formats a range of rounds compactly. */
export function describeSpan(from: RoundNum, to: RoundNum): string {
  if (from === to) return `${from}`;
  return to === Number.MAX_SAFE_INTEGER ? `${from}-` : `${from}-${to}`;
}

/** Returns the id of an application entry, or the kind of a system entry. */
export function textOf(entry: Entry | undefined): string {
  if (entry === undefined) return 'nothing';
  return entry.kind === 'application' ? new TextDecoder().decode(entry.id) : entry.kind;
}

/** Formats the log's members and window compactly. Learners are marked with a trailing question mark. */
export function describeCluster(facts: { readonly members: readonly Member[]; readonly concurrency: number }): string {
  const names = facts.members.map(({ address, id, votes }) => {
    return `${id}${address === undefined ? '' : `@${address}`}${votes === false ? '?' : ''}`;
  });
  return `${names.join(' ')}, window ${facts.concurrency}`;
}
