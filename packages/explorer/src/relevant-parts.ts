import { fingerprint, type Replacer } from '@paxakos/core/protocol';
import type { ExploredWorld } from './explored-world.ts';

/**
 * The fields and classes of a replica that cannot affect which states are reachable. They follow from other parts, or affect only reports
 * and retransmission timing.
 */
const ignored = [
  'acceptedInMs',
  'audience',
  'committedAt',
  '#announced',
  '#gapsSeen',
  '#reportedAt',
  '#reportedReasons',
  '#transmissions',
  '#waitingForBefore',
  'Inquiries',
  'MessageFilter',
  'OptionsCheck',
  'ProgressProbe',
  'RoundSet',
  'WriteQueue',
];
/** The parts that a replica needs only to fetch entries that it missed. */
const fetching = ['Fetcher', 'Peers'];
/** The parts that a replica needs only to detect a copied disk. */
const watching = ['hasVoted', 'known', 'lives'];
/** Fields that contain a write ticket. Only the distance from the last durable ticket matters. */
const tickets = new Set(['ticket', '#bondTicket']);
/** Lists whose order does not matter. */
const unordered = new Set(['votes', '#ranges']);

/** Returns the incarnations that have been challenged. If no disk is copied, the other incarnations make no difference. */
function challengedIn(tracked: ReadonlyMap<string, { readonly challenge: unknown }>): unknown {
  return [...tracked].filter(([, { challenge }]) => challenge !== undefined);
}

/**
 * Returns the proposals that promises have reported for each round, in an order that does not depend on the order of the
 * promises.
 */
function inAnyOrder(reports: ReadonlyMap<unknown, ReadonlyMap<unknown, unknown>>): string[] {
  const textOf = (ofRound: ReadonlyMap<unknown, unknown>): string => {
    return fingerprint([...ofRound].map((each) => fingerprint(each)).sort());
  };
  return [...reports].map(([round, ofRound]) => fingerprint([round, textOf(ofRound)])).sort();
}

/**
 * Returns a replacer for `fingerprint` that hides the differences that do not matter in a world. `durable` is the last durable
 * ticket of the replica. The replacer must not refer to the replica, because compiled code remembers the last replacer and would
 * keep the replica in memory.
 */
export function relevantParts({ copies, lost }: ExploredWorld, durable: number): Replacer {
  const isWatched = copies !== undefined;
  const skipped = new Set([...ignored, ...(lost.includes('fetch') ? fetching : []), ...(isWatched ? [] : watching)]);
  return (name, part) => {
    if (skipped.has(name)) return undefined;
    if (typeof part === 'number') return tickets.has(name) ? Math.max(0, part - durable) : part;
    if (Array.isArray(part) && unordered.has(name)) return part.map((each) => fingerprint(each)).sort();
    // Mandates and promises both have a field `accepted`. In a mandate, this field is a map. It affects only the times at which
    // messages are sent again.
    if (name === 'accepted' && part instanceof Map) return undefined;
    if (name === '#reports') return inAnyOrder(part as Map<unknown, Map<unknown, unknown>>);
    return name === '#tracked' && !isWatched ? challengedIn(part as Map<string, { challenge: unknown }>) : part;
  };
}
