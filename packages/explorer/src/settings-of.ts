import type { LifeId, Member } from '@paxakos/core/contracts';
import type { IncarnationId } from '@paxakos/core/internal';
import { defaultTuning, type ProtocolSettings, type VoterHooks } from '@paxakos/core/internal/protocol';
import { systemEntries } from './entry-of.ts';
import { type ExploredWorld, idOf } from './explored-world.ts';
import type { LifeStart } from './local-event.ts';

/** With these settings, no node waits after a lost election, or before the founding. */
const tuning = { ...defaultTuning, backoffMs: 0, foundingDelayMs: 0 };
/** With these settings, an incarnation can be replaced immediately, as if it had not answered a challenge in time (P15). */
const tuningWithoutCopies = { ...tuning, challengeMs: 0 };

/** Returns the founders of a world. */
export function foundersOf({ founders }: ExploredWorld): readonly Member[] {
  return founders.split('').map((id) => ({ id }));
}

/** Returns the settings of the protocol in one of its lives. */
export function settingsOf(
  world: ExploredWorld,
  process: string,
  life: LifeId,
  incarnation: IncarnationId,
  { clusterId, disk, origin }: LifeStart,
  voter: VoterHooks,
): ProtocolSettings {
  const id = idOf(process);
  const hasCopies = world.copies !== undefined;
  return {
    cluster: 'explored',
    self: { id },
    incarnation,
    // If no disk is copied, a restarted node can vote without waiting for other nodes (P15).
    isNewIncarnation: !hasCopies || disk === undefined,
    life,
    secret: id,
    createdLife: (other) => idOf(other).startsWith(id),
    // The explorer never calls `forceActive`.
    createdIncarnation: () => false,
    clusterId,
    origin,
    initial: { members: foundersOf(world), concurrency: world.concurrency },
    // Each process must generate different challenges.
    random: () => process.charCodeAt(0) / 2 ** 48,
    voter,
    entries: systemEntries,
    tuning: hasCopies ? tuning : tuningWithoutCopies,
    votesWanted: () => false,
  };
}
