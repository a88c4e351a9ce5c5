import type { WatchedNode } from './decoration-watch.ts';

/**
 * Returns `true` if a majority of the voters can lead or follow. Nodes may know different lists of members, so the function
 * counts the voters in the list of each node that can lead or follow.
 */
export function hasLiveMajority(all: readonly WatchedNode[]): boolean {
  const able = all.filter(
    ({ node: { status, participation } }) =>
      participation.type === 'active' && (status === 'following' || status === 'leading'),
  );
  const names = new Set(able.map(({ context }) => context.id));
  const hasMajority = ({ node: { members } }: WatchedNode): boolean => {
    const voters = members.all.filter(({ votes }) => votes !== false);
    return voters.filter(({ id }) => names.has(id)).length * 2 > voters.length;
  };
  return able.length > 0 && able.every(hasMajority);
}
