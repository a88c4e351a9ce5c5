// Explains a change of the members that the node holds back until another member has caught up.
import type { InternalHost } from '@paxakos/core/internal';
import type { Problem } from '../answers.ts';
import { command } from './member-conflicts.ts';

/** Returns the problem that a change waits for members; `undefined` if none does. */
export function heldChange({
  awaitedMembers,
  node,
}: Pick<InternalHost, 'awaitedMembers' | 'node'>): Problem | undefined {
  if (awaitedMembers.length === 0) return undefined;
  const causes = awaitedMembers.map(({ condition, id }) => `${id}, which ${condition}`);
  const remedies = awaitedMembers.map(({ id }) =>
    node.members.all.some((member) => member.id === id && member.votes === false)
      ? `${id} must run and catch up before it can vote`
      : `the majority will need ${id}, so let it catch up, or first use ${command('remove', id)}`,
  );
  const message = `a change of the members waits for ${causes.join(', and for ')}`;
  return { code: 'changeWaiting', message, remedy: remedies.join('; ') };
}
