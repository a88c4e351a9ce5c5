import type { CoordNum, Message } from '@paxakos/core/contracts';
import type { ExploredWorld } from './explored-world.ts';
import type { Progress } from './local-event.ts';
import { orderOf } from './order-of.ts';

function isBelow(number: CoordNum, bound: CoordNum | undefined): boolean {
  return bound !== undefined && orderOf(number, bound) < 0;
}

function isSame(number: CoordNum, other: CoordNum | undefined): boolean {
  return other !== undefined && orderOf(number, other) === 0;
}

function isObserved(number: CoordNum, { greatest }: Progress): boolean {
  return greatest !== undefined && orderOf(number, greatest) <= 0;
}

/** The faults that can still happen to a node. */
export interface PossibleFaults {
  readonly crash: boolean;
  readonly loss: boolean;
}

/**
 * Returns true if a message can never again affect a node that has progressed this far, whatever else happens. States that differ only in
 * such messages are equivalent. `faults` says whether the node may still crash or lose its data, either of which would set it back. `sendsEntries`
 * is true if nodes send each other missed entries.
 *
 * A promise or an acceptance counts only for the bid that it answers, and each bid has its own number. If nodes send each other missed
 * entries, such a vote can also show the receiver that an entry is missing. A `prepare` or `propose` message with a number below the
 * promised one is refused. No node votes on committed rounds. This reasoning holds only if refusals are always lost, so the function is not
 * called for other worlds.
 */
export function isObsolete(
  message: Message,
  progress: Progress,
  faults: PossibleFaults,
  sendsEntries: boolean,
): boolean {
  switch (message.type) {
    case 'promise':
    case 'acceptance': {
      const makesFetch = sendsEntries && (faults.crash || faults.loss || message.committed > progress.committed);
      return !makesFetch && !isSame(message.number, progress.bid) && isObserved(message.number, progress);
    }
    case 'prepare':
    case 'propose': {
      if (faults.loss) return false;
      if (isBelow(message.number, faults.crash ? progress.durablyPromised : progress.promised)) return true;
      const last = message.type === 'prepare' ? message.from : message.from + message.entries.length - 1;
      return !sendsEntries && !faults.crash && last <= progress.committed && isObserved(message.number, progress);
    }
    case 'commit': {
      const last = message.from + message.ids.length - 1;
      return (
        !sendsEntries &&
        !faults.crash &&
        !faults.loss &&
        last <= progress.committed &&
        isObserved(message.number, progress)
      );
    }
    default:
      return false;
  }
}

/**
 * Returns true if messages can become obsolete in a world. This requires the world to drop all refusals, so that an obsolete message gets
 * no answer. The world must also have no copied disks, because a late vote could reveal a copy.
 */
export function hasObsoleteMessages({ copies, lost }: ExploredWorld): boolean {
  return copies === undefined && lost.includes('supplanted') && lost.includes('converged');
}
