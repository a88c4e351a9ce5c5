import type { IncarnationId } from '../../contracts/numbers.ts';
import type { SharedState } from '../state/shared-state.ts';
import type { DurableRecord } from '../terms/durable-record.ts';

/**
 * Makes a node that has lost its disk vote again at once. The node takes over the incarnation (the voting identity) that the log lists for it,
 * although it has lost the promises that it made under that incarnation.
 */
export function forceActive(shared: SharedState): void {
  const { acceptor, self, settings, window } = shared;
  const incarnation = nextIncarnation(shared) ?? window.incarnationOf(self.id);
  if (incarnation === undefined || incarnation === shared.incarnation) return;
  shared.isConfirmed = true;
  // Promise a number far above any that this node can have promised before it lost its disk. The node then cannot break a lost promise, and no peer
  // can show it a forgotten vote with a greater number (H9).
  const number = { counter: (acceptor.greatest?.counter ?? 0) + 1_000_000, node: self.id, life: settings.life };
  const promise = acceptor.promise(number);
  adopt(shared, incarnation, promise === undefined ? [] : [promise]);
}

/**
 * Undoes `forceActive` once the log lists the incarnation that this node's own storage created: the node switches back to that incarnation.
 * Returns true if it has switched.
 *
 * The node may have asked to rejoin before `forceActive`, and that `rejoin` entry can still take effect. Without this node's votes in the rounds
 * after the change, the log would stop permanently. Switching back is safe, because the storage has recorded every vote of its own incarnation.
 */
export function endForcedVoting(shared: SharedState): boolean {
  const incarnation = nextIncarnation(shared) ?? shared.incarnation;
  if (incarnation === shared.incarnation || !shared.settings.createdIncarnation(incarnation)) return false;
  // Do not vote until the members have confirmed this process again, because a copy of this storage may already be running under
  // that incarnation (rule P15).
  shared.isConfirmed = false;
  adopt(shared, incarnation, []);
  return true;
}

/** Returns this node's incarnation in the first uncommitted round in which the log lists it as a voter. */
function nextIncarnation({ learner, self, window: { epochs } }: SharedState): IncarnationId | undefined {
  for (let index = 0; index < epochs.length; index += 1) {
    const isOpen = (epochs[index + 1]?.from ?? Number.POSITIVE_INFINITY) > learner.committed + 1;
    const incarnation = epochs[index]?.incarnations.get(self.id);
    if (isOpen && incarnation !== undefined) return incarnation;
  }
  return undefined;
}

function adopt(shared: SharedState, incarnation: IncarnationId, before: readonly DurableRecord[]): void {
  const { effects, self, settings } = shared;
  const { cluster, secret } = settings;
  shared.incarnation = incarnation;
  // The identity record is written last, so that a torn write never stores the new incarnation without the promise record in `before`.
  effects.persist([...before, { type: 'identity', cluster, node: self.id, incarnation, secret }]);
  shared.refreshParticipation();
}
