import type { CoordNum, Entry, Founding, Message, NodeId, Proposal, RoundNum } from '@paxakos/core/contracts';
import type { IncarnationId } from '@paxakos/core/internal';
import type { DurableRecord } from '@paxakos/core/internal/protocol';
import type { Life } from '../engine/life.ts';
import { LogModel, type ModelParts } from './log-model.ts';
import { isMajority } from './membership-model.ts';
import type { Observation } from './observation.ts';

/** Converts a coordination number to a string. Equal numbers produce equal strings. */
export function nameOf({ counter, life, node }: CoordNum): string {
  return `${counter} ${node} ${life}`;
}

/** Returns whether the two entries are identical, byte for byte. */
export function sameEntry(a: Entry, b: Entry): boolean {
  return a === b || (a.bytes.length === b.bytes.length && a.bytes.every((byte, at) => byte === b.bytes[at]));
}

/** The entry that is proposed in a round under one coordination number, and the incarnations that have durably accepted it. */
export interface TrackedProposal {
  readonly number: CoordNum;
  readonly entry: Entry;
  readonly voters: Set<IncarnationId>;
}

/**
 * The log as inferred from all observations. If observations contradict each other, the first one wins, and the checkers report the others.
 */
export class InferredLog {
  readonly #parts: ModelParts;
  model: LogModel | undefined;
  founding: Founding | undefined;
  /** The nodes that have learned that the cluster was founded. */
  readonly #foundedIn = new Set<NodeId>();
  readonly proposals: Map<RoundNum, Map<string, TrackedProposal>> = new Map();
  /** The proposals that a majority of the round's cluster has accepted. */
  readonly chosen: Map<RoundNum, TrackedProposal> = new Map();
  /** The entries that any node has reported as committed. */
  readonly committed: Map<RoundNum, Entry> = new Map();
  /** The incarnation of each life. */
  readonly #incarnations: WeakMap<Life, IncarnationId> = new WeakMap();
  readonly #unmodelled: Set<RoundNum> = new Set();

  constructor(parts: ModelParts) {
    this.#parts = parts;
  }

  incarnationOf(life: Life): IncarnationId | undefined {
    return this.#incarnations.get(life);
  }

  see(observation: Observation): void {
    switch (observation.type) {
      case 'running':
        this.#incarnations.set(observation.life, observation.incarnation);
        return;
      case 'sent':
        return this.#sent(observation.life, observation.message);
      case 'written':
        for (const record of observation.records) this.#named(observation.life, record);
        return;
      case 'durable':
      case 'recovered':
        for (const record of observation.records) {
          this.#named(observation.life, record);
          this.#durable(observation.life, record);
        }
        return;
      case 'restored':
        this.#incarnations.set(observation.life, observation.image.incarnation);
        this.#found(observation.life, observation.image.founding);
        for (const proposal of observation.image.accepted) this.#accepted(observation.life, proposal);
        return;
      case 'event':
        if (observation.event.type === 'commit') this.#commit(observation.event.round, observation.event.number);
        return;
    }
  }

  #named(life: Life, record: DurableRecord): void {
    if (record.type === 'identity') this.#incarnations.set(life, record.incarnation);
    if (record.type === 'founding') this.#found(life, record.founding);
  }

  /** Returns true if all these nodes have learned that the cluster was founded. */
  isFoundedIn(nodes: readonly NodeId[]): boolean {
    return nodes.every((id) => this.#foundedIn.has(id));
  }

  #found(life: Life, founding: Founding): void {
    this.#foundedIn.add(life.node);
    this.founding ??= founding;
    this.model ??= new LogModel(founding, this.#parts);
  }

  #sent(life: Life, message: Message): void {
    if (message.type === 'propose') {
      message.entries.forEach((entry, index) => void this.proposal(message.from + index, message.number, entry));
    } else if (message.type === 'entries') {
      for (const { round, entry } of message.entries) this.#learn(round, entry);
      this.#advance();
    } else if (message.type === 'founded') this.#found(life, message.founding);
  }

  #durable(life: Life, record: DurableRecord): void {
    if (record.type === 'accept') {
      record.entries.forEach((entry, index) => {
        this.#accepted(life, { round: record.from + index, number: record.number, entry });
      });
    } else if (record.type === 'entries') {
      for (const { round, entry } of record.entries) this.#learn(round, entry);
      this.#advance();
    }
  }

  /** Returns the proposal in a round under a coordination number. If no such proposal is known yet, adds one with this entry. */
  proposal(round: RoundNum, number: CoordNum, entry: Entry): TrackedProposal {
    const proposals = this.proposals.getOrInsertComputed(round, () => new Map());
    const name = nameOf(number);
    return proposals.getOrInsertComputed(name, () => ({ number, entry, voters: new Set() }));
  }

  #accepted(life: Life, { round, number, entry }: Proposal): void {
    const incarnation = this.#incarnations.get(life);
    const proposal = this.proposal(round, number, entry);
    if (incarnation === undefined || !sameEntry(proposal.entry, entry)) return;
    proposal.voters.add(incarnation);
    this.#choose(round, proposal);
  }

  #choose(round: RoundNum, proposal: TrackedProposal): void {
    const voters = this.model?.votersOf(round);
    if (voters === undefined) {
      this.#unmodelled.add(round);
      return;
    }
    if (this.chosen.has(round)) return;
    let votes = 0;
    for (const incarnation of voters.values()) if (proposal.voters.has(incarnation)) votes += 1;
    if (isMajority(votes, voters)) this.chosen.set(round, proposal);
  }

  #commit(round: RoundNum, number: CoordNum): void {
    const proposal = this.proposals.get(round)?.get(nameOf(number));
    if (proposal === undefined) return;
    this.#learn(round, proposal.entry);
    this.#advance();
  }

  #learn(round: RoundNum, entry: Entry): void {
    this.committed.getOrInsert(round, entry);
  }

  #advance(): void {
    const { model } = this;
    if (model === undefined) return;
    const reach = model.reach;
    for (let next = this.committed.get(model.applied + 1); next !== undefined;) {
      model.apply(next);
      next = this.committed.get(model.applied + 1);
    }
    if (model.reach === reach) return;
    for (const round of this.#unmodelled) {
      if (round > model.reach) continue;
      this.#unmodelled.delete(round);
      for (const proposal of this.proposals.get(round)?.values() ?? []) this.#choose(round, proposal);
    }
  }
}
