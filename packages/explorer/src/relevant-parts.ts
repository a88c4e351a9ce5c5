import { fingerprint, type Replacer } from '@paxakos/core/internal/protocol';
import type { ExploredWorld } from './explored-world.ts';

/**
 * The fields and classes of the protocol that cannot affect which states are reachable. They are derived from other fields, or affect only
 * reports and retransmission timing.
 */
const ignored = [
  'audience',
  'committedAt',
  'hasComparedOptions',
  'pace',
  'position',
  'announced',
  'gapsSeen',
  'reportedAt',
  'reportedReasons',
  'waitingForBefore',
  'Inquiries',
  'MessageFilter',
  'Progress',
  'RoundSet',
  'WriteQueue',
];
/** The parts that the protocol needs only to fetch entries that it missed. */
const fetching = ['Fetcher', 'Peers'];
/** The parts that the protocol needs only to detect a copied disk. */
const watching = ['hasVoted', 'known', 'lastAtStart', 'lives'];
/** Fields that contain a write ticket. Only the distance from the last durable ticket matters. */
const tickets = new Set(['ticket', 'bondTicket']);
/** Lists whose order does not matter. */
const unordered = new Set(['votes', 'ranges']);

/** Returns the incarnations that have been challenged. If no disk is copied, the other incarnations make no difference. */
function challengedIn(tracked: ReadonlyMap<string, { readonly challenge: unknown }>): unknown {
  return [...tracked].filter(([, { challenge }]) => challenge !== undefined);
}

/** Returns the proposals reported in promises for each round, sorted so that the promises' arrival order makes no difference. */
function inAnyOrder(reports: ReadonlyMap<unknown, ReadonlyMap<unknown, unknown>>): string[] {
  const textOf = (ofRound: ReadonlyMap<unknown, unknown>): string => {
    return fingerprint([...ofRound].map((each) => fingerprint(each)).sort());
  };
  return [...reports].map(([round, ofRound]) => fingerprint([round, textOf(ofRound)])).sort();
}

/**
 * Returns a replacer for `fingerprint` that hides differences irrelevant to the given world. `durable` is the last durable ticket of the
 * protocol. The replacer must not refer to the protocol, because compiled code remembers the last replacer and would keep the protocol in
 * memory.
 */
export function relevantParts({ copies, lost }: ExploredWorld, durable: number): Replacer {
  const isWatched = copies !== undefined;
  const skipped = new Set([...ignored, ...(lost.includes('fetch') ? fetching : []), ...(isWatched ? [] : watching)]);
  return (name, part) => {
    if (skipped.has(name)) return undefined;
    if (typeof part === 'number') return tickets.has(name) ? Math.max(0, part - durable) : part;
    if (Array.isArray(part) && unordered.has(name)) return part.map((each) => fingerprint(each)).sort();
    if (name === 'reports') return inAnyOrder(part as Map<unknown, Map<unknown, unknown>>);
    return name === 'tracked' && !isWatched ? challengedIn(part as Map<string, { challenge: unknown }>) : part;
  };
}
