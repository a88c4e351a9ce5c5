import type { LifeId, Message, NodeId, RoundNum } from '@paxakos/core/contracts';
import type { IncarnationId } from '@paxakos/core/internal';
import type { Voters } from '@paxakos/simulator/internal/membership-model';
import { textOf } from './entry-of.ts';
import type { Fact } from './fact.ts';
import { nameOf } from './name-of.ts';

/** The information that a goal needs to decide whether a new fact satisfies it. */
export interface TraceContext {
  /** All earlier facts. */
  readonly facts: readonly Fact[];
  /**
   * Returns the voters of a round, with their incarnations. The result is empty if too little of the log is known, or if the round is
   * beyond the window.
   */
  readonly votersIn: (round: number) => Voters;
}

/** A situation that the exploration of a world must reach. This ensures that the world tests what it is meant to test. */
export interface ReachabilityGoal {
  readonly name: string;
  /** Returns whether the new fact creates the situation. */
  readonly isReached: (added: Fact, context: TraceContext) => boolean;
}

type Said<Type extends Message['type']> = Extract<Message, { type: Type }>;

/** Returns the message if the fact is a message of this type from this node, or `undefined`. */
function saidBy<Type extends Message['type']>(fact: Fact, node: NodeId, type: Type): Said<Type> | undefined {
  if (fact.type !== 'sent' || fact.sender.id !== node || fact.message.type !== type) return undefined;
  return fact.message as Said<Type>;
}

/** Returns all messages of this type from this node. */
function allSaid<Type extends Message['type']>(facts: readonly Fact[], node: NodeId, type: Type): Said<Type>[] {
  return facts.flatMap((fact) => saidBy(fact, node, type) ?? []);
}

function roundsOf({ from, entries }: Said<'propose'>): RoundNum[] {
  return entries.map((_, index) => from + index);
}

/** Returns the counter of the coordination number with this name. */
function counterOf(name: string): number {
  return Number(name.split('.')[0]);
}

export function refusesBid(): ReachabilityGoal {
  return {
    name: 'a bid is refused',
    isReached: (added) => added.type === 'sent' && added.message.type === 'supplanted',
  };
}

export function bidsAgain(node: NodeId): ReachabilityGoal {
  const isReached = (added: Fact, { facts }: TraceContext): boolean => {
    const bid = saidBy(added, node, 'prepare');
    if (bid === undefined) return false;
    return allSaid(facts, node, 'prepare').some(({ number }) => nameOf(number) !== nameOf(bid.number));
  };
  return { name: `${node} bids under a second number`, isReached };
}

export function promisesAgain(node: NodeId): ReachabilityGoal {
  const isReached = (added: Fact, { facts }: TraceContext): boolean => {
    const promise = saidBy(added, node, 'promise');
    if (promise === undefined) return false;
    return allSaid(facts, node, 'promise').some(({ number }) => nameOf(number) !== nameOf(promise.number));
  };
  return { name: `${node} promises a second number`, isReached };
}

export function proposes(node: NodeId, text: string): ReachabilityGoal {
  const isReached = (added: Fact): boolean =>
    saidBy(added, node, 'propose')?.entries.some((entry) => textOf(entry) === text) === true;
  return { name: `${node} proposes ${text}`, isReached };
}

/** The node resends a proposal. The original goes to all nodes, whereas a resend goes to just one. */
export function repeats(node: NodeId): ReachabilityGoal {
  const isReached = (added: Fact): boolean =>
    added.type === 'sent' && added.to.length === 1 && saidBy(added, node, 'propose') !== undefined;
  return { name: `${node} repeats a proposal`, isReached };
}

/** The node proposes an entry that voters must not reject. */
export function insistsOn(node: NodeId, text: string): ReachabilityGoal {
  const isReached = (added: Fact): boolean => {
    const proposal = saidBy(added, node, 'propose');
    return proposal?.repeated === true && proposal.entries.some((entry) => textOf(entry) === text);
  };
  return { name: `${node} proposes ${text}, and voters must not reject it`, isReached };
}

export function commits(text: string): ReachabilityGoal {
  return { name: `${text} is committed`, isReached: (added) => added.type === 'known' && added.text === text };
}

/** The entry is committed in a later round than `former`. */
export function commitsAfter(text: string, former: string): ReachabilityGoal {
  const isReached = (added: Fact, { facts }: TraceContext): boolean =>
    added.type === 'known' &&
    added.text === text &&
    facts.some((fact) => fact.type === 'known' && fact.text === former && fact.round < added.round);
  return { name: `${text} is committed after ${former}`, isReached };
}

export function promises(incarnation: IncarnationId): ReachabilityGoal {
  const isReached = (added: Fact): boolean =>
    added.type === 'sent' && added.message.type === 'promise' && added.message.incarnation === incarnation;
  return { name: `${incarnation} promises`, isReached };
}

/** Returns whether the fact is an acceptance by the given incarnation, in a round where that incarnation is a voter. */
function isVoteOf(
  incarnation: IncarnationId,
  added: Fact,
  { votersIn }: TraceContext,
): added is Extract<Fact, { type: 'accepted' }> {
  return (
    added.type === 'accepted' &&
    added.incarnation === incarnation &&
    votersIn(added.round).get(added.node) === incarnation
  );
}

export function accepts(incarnation: IncarnationId): ReachabilityGoal {
  return { name: `${incarnation} accepts`, isReached: (added, context) => isVoteOf(incarnation, added, context) };
}

/** Some entry after `text` is committed with exactly `count` acceptances, which shows that the leader did not wait for the other nodes. */
export function commitsWith(count: number, text: string): ReachabilityGoal {
  const isReached = (added: Fact, { facts }: TraceContext): boolean => {
    if (added.type !== 'known') return false;
    const { round } = added;
    const isLater = facts.some((fact) => fact.type === 'known' && fact.text === text && fact.round < round);
    const nodes = facts.flatMap((fact) => (fact.type === 'accepted' && fact.round === round ? [fact.node] : []));
    return isLater && new Set(nodes).size === count;
  };
  return { name: `an entry after ${text} is committed by ${count} nodes`, isReached };
}

/**
 * The node proposes in rounds where `incarnation` votes, using a number promised by `former`, that voter's previous incarnation (P5, H76).
 */
export function leadsOver(node: NodeId, incarnation: IncarnationId, former: IncarnationId): ReachabilityGoal {
  const isReached = (added: Fact, { facts, votersIn }: TraceContext): boolean => {
    const proposal = saidBy(added, node, 'propose');
    if (proposal === undefined) return false;
    const governs = roundsOf(proposal).some((round) => [...votersIn(round).values()].includes(incarnation));
    const number = nameOf(proposal.number);
    const promised = facts.some(
      (fact) =>
        fact.type === 'sent' &&
        fact.message.type === 'promise' &&
        fact.message.incarnation === former &&
        nameOf(fact.message.number) === number,
    );
    return governs && promised;
  };
  return { name: `${node} proposes in rounds of ${incarnation} with a promise of ${former}`, isReached };
}

/**
 * A node's new incarnation accepts a proposal numbered lower than its former incarnation's promise. That promise does not bind the new
 * incarnation, and must not count in rounds where the new incarnation votes (H70).
 */
export function acceptsBelow(incarnation: IncarnationId, former: IncarnationId): ReachabilityGoal {
  const isReached = (added: Fact, context: TraceContext): boolean =>
    isVoteOf(incarnation, added, context) &&
    context.facts.some(
      (fact) =>
        fact.type === 'sent' &&
        fact.to !== '' &&
        fact.message.type === 'promise' &&
        fact.message.incarnation === former &&
        fact.message.number.counter > counterOf(added.number),
    );
  return { name: `${incarnation} accepts a lower number than ${former} promised`, isReached };
}

/** The node proposes with a promise from `gone` in the last round that `gone` governs. From the next round on, `come` governs (H68). */
export function leadsUpTo(node: NodeId, gone: NodeId, come: NodeId): ReachabilityGoal {
  const isReached = (added: Fact, { facts, votersIn }: TraceContext): boolean => {
    const proposal = saidBy(added, node, 'propose');
    if (proposal === undefined) return false;
    const last = Math.max(...roundsOf(proposal));
    if (!votersIn(last).has(gone) || !votersIn(last + 1).has(come)) return false;
    return allSaid(facts, gone, 'promise').some(({ number }) => nameOf(number) === nameOf(proposal.number));
  };
  return { name: `${node} proposes with a promise of ${gone} in the last round before ${come} governs`, isReached };
}

/** The node proposes under the same number in rounds that `gone` governs and in rounds that `come` governs (P5). */
export function leadsAcross(node: NodeId, gone: NodeId, come: NodeId): ReachabilityGoal {
  const isReached = (added: Fact, { facts, votersIn }: TraceContext): boolean => {
    const proposal = saidBy(added, node, 'propose');
    if (proposal === undefined || !roundsOf(proposal).some((round) => votersIn(round).has(come))) return false;
    return [...allSaid(facts, node, 'propose'), proposal]
      .filter(({ number }) => nameOf(number) === nameOf(proposal.number))
      .some((other) => roundsOf(other).some((round) => votersIn(round).has(gone)));
  };
  return { name: `${node} proposes under one number in rounds of ${gone} and of ${come}`, isReached };
}

export function crashes(node: NodeId, keeps: 'log' | 'snapshot'): ReachabilityGoal {
  const isReached = (added: Fact): boolean =>
    added.type === 'ended' && added.node === node && added.promised !== undefined && added.keeps === keeps;
  return { name: `${node} crashes after a promise and keeps a ${keeps}`, isReached };
}

export function losesMemory(node: NodeId): ReachabilityGoal {
  const isReached = (added: Fact): boolean =>
    added.type === 'ended' && added.node === node && added.promised !== undefined && added.keeps === 'nothing';
  return { name: `${node} loses its data after a promise`, isReached };
}

/** The process ends because it detects another process with a copy of its disk. */
export function yields(life: LifeId): ReachabilityGoal {
  return { name: `${life} detects a copy`, isReached: (added) => added.type === 'yielded' && added.life === life };
}

export function reports(node: NodeId, what: string): ReachabilityGoal {
  const isReached = (added: Fact): boolean =>
    added.type === 'reported' && added.node === node && added.reason.includes(what);
  return { name: `${node} reports ${what}`, isReached };
}
