import type { CoordNum, Founding, Message, NodeId, Proposal, RoundNum } from '../../../src/contracts/index.ts';
import type { Entry } from '../../../src/contracts/message.ts';
import { compareCoordNums, type DurableRecord } from '../../../src/protocol/index.ts';
import type { ProtocolEvent, Settlement } from '../../../src/protocol/terms/effect.ts';
import { numberOf, textOf } from './entries.ts';
import { isMajority, LogModel } from './log-model.ts';
import type { WorldNode } from './world-node.ts';

/** The durable votes in one round under one coordination number. */
interface Ballot {
  readonly text: string;
  readonly voters: Set<string>;
}

function must(condition: boolean, rule: string): asserts condition {
  if (!condition) throw new Error(rule);
}

/** Watches the messages and the durable records of all nodes. Throws if a node breaks a rule of the protocol. */
export class Checker {
  /** The log: the committed entry of each round. */
  readonly log = new Map<RoundNum, Entry>();
  #model: LogModel | undefined;
  #founding: string | undefined;
  #last: Founding | undefined;
  /** The voters of each round in the model, where they never change. */
  readonly #votersTexts: string[] = [];
  readonly #ballots = new Map<RoundNum, Map<string, Ballot>>();
  readonly #unmodelled = new Set<RoundNum>();
  readonly #chosen = new Map<RoundNum, string>();
  /** Committed rounds whose votes have not been checked yet. */
  readonly #unchecked = new Set<RoundNum>();
  /**
   * The greatest coordination number under which each incarnation has sent a vote. `#promised` contains the greatest durable one.
   */
  readonly #voted = new Map<string, CoordNum>();
  readonly #promised = new Map<string, CoordNum>();
  readonly #appends = new Map<number, string>();
  /** For each read, the last round that was committed before the read began. */
  readonly #committedBefore = new Map<number, RoundNum>();
  /** The entries of appends that ended without effect and were not repeated. They must never be in the log. */
  readonly #denied = new Set<string>();
  /** True if a test forges messages from a node that breaks the rules. */
  toleratesViolations = false;
  /** The nodes that have ever known the founding. */
  readonly foundedIn = new Set<NodeId>();
  readonly committedKeys = new Map<number, RoundNum>();

  get model(): LogModel | undefined {
    return this.#model;
  }

  appended(key: number, entry: Entry): void {
    this.#appends.set(key, textOf(entry));
  }

  /** If true, most checks are off. Some tests need this, because the simple model cannot represent them or is too slow. */
  idle = false;

  onSend(node: WorldNode, message: Message): void {
    if (this.idle) return;
    switch (message.type) {
      case 'prepare':
        return this.#ownNumber(node, message.number);
      case 'propose':
        this.#ownNumber(node, message.number);
        message.entries.forEach((entry, index) => {
          const round = message.from + index;
          this.#ballot(round, message.number, entry);
          const reach = this.#model?.reach ?? 0;
          must(round <= reach, `P9: ${node.id} proposes in round ${round}, but the window ends at ${reach}`);
        });
        return;
      case 'lead':
        return this.#ownNumber(node, message.number);
      case 'promise':
      case 'support':
        return this.#vote(message.incarnation, message.number);
      case 'acceptance':
        this.#vote(message.incarnation, message.number);
        for (let round = message.from; round <= message.to; round += 1) {
          const ballot = this.#ballots.get(round)?.get(numberOf(message.number));
          must(
            ballot?.voters.has(message.incarnation) === true,
            `P1: ${node.id} sends its acceptance of round ${round} before it is durable`,
          );
        }
        return;
      case 'entries':
        return this.#committed(message.entries);
    }
  }

  #ownNumber(node: WorldNode, number: CoordNum): void {
    must(number.node === node.id && number.life === node.sender.life, `H69: ${node.id} uses ${numberOf(number)}`);
  }

  #vote(incarnation: string, number: CoordNum): void {
    const before = this.#voted.get(incarnation);
    const text = `${incarnation} votes under ${numberOf(number)}`;
    must(before === undefined || compareCoordNums(number, before) >= 0, `P2: ${text} after ${numberOf(before)}`);
    const durable = this.#promised.get(incarnation);
    must(durable !== undefined && compareCoordNums(durable, number) >= 0, `P1: ${text} before it is durable`);
    this.#voted.set(incarnation, number);
  }

  #ballot(round: RoundNum, number: CoordNum, entry: Entry): Ballot {
    const name = numberOf(number);
    const text = textOf(entry);
    const ballots = this.#ballots.get(round) ?? new Map<string, Ballot>();
    const ballot = ballots.get(name) ?? { text, voters: new Set<string>() };
    this.#ballots.set(round, ballots.set(name, ballot));
    must(ballot.text === text, `P4: ${name} is used for ${ballot.text} and ${text} in round ${round}`);
    return ballot;
  }

  onWritten(node: WorldNode, records: readonly DurableRecord[]): void {
    const { incarnation } = node;
    if (incarnation === undefined || this.idle) return;
    for (const record of records) {
      if (record.type !== 'promise' && record.type !== 'accept') continue;
      const before = this.#promised.get(incarnation);
      if (before === undefined || compareCoordNums(record.number, before) > 0)
        this.#promised.set(incarnation, record.number);
      if (record.type === 'promise') continue;
      record.entries.forEach((entry, index) => {
        this.#ballot(record.from + index, record.number, entry).voters.add(incarnation);
        this.#choose(record.from + index);
      });
    }
  }

  #found(founding: Founding, node: NodeId): void {
    this.foundedIn.add(node);
    if (founding === this.#last) return;
    this.#last = founding;
    const text = JSON.stringify([founding.members, founding.incarnations.map(([, incarnation]) => incarnation).sort()]);
    this.#founding ??= text;
    must(this.#founding === text, `P10: founded twice: ${this.#founding} and ${text}`);
    this.#model ??= new LogModel(founding);
  }

  /** Marks an entry as chosen if a majority of the round's cluster has accepted it under one number. */
  #choose(round: RoundNum): void {
    const voters = this.#model?.votersOf(round);
    if (voters === undefined) {
      this.#unmodelled.add(round);
      return;
    }
    const incarnations = [...voters.values()];
    for (const [name, ballot] of this.#ballots.get(round) ?? []) {
      if (!isMajority(incarnations.filter((incarnation) => ballot.voters.has(incarnation)).length, voters)) continue;
      const chosen = this.#chosen.get(round) ?? ballot.text;
      must(chosen === ballot.text, `agreement: ${chosen} and, by ${name}, ${ballot.text} are chosen in round ${round}`);
      this.#chosen.set(round, chosen);
    }
  }

  /** Checks proposals that nodes treat as committed. */
  #committed(proposals: readonly Proposal[]): void {
    for (const { round, entry } of proposals) {
      const text = textOf(entry);
      const known = this.log.get(round);
      if (known !== undefined) {
        must(textOf(known) === text, `agreement: round ${round} is committed as ${textOf(known)} and as ${text}`);
        continue;
      }
      must(!this.#denied.has(text), `H53: ${text} is committed, although its append failed without effect`);
      this.log.set(round, entry);
      this.#unchecked.add(round);
    }
    this.#advance();
  }

  #advance(): void {
    const model = this.#model;
    if (model === undefined) return;
    for (;;) {
      const entry = this.log.get(model.applied + 1);
      if (entry === undefined) break;
      model.apply(entry);
    }
    for (const round of this.#unmodelled) {
      if (round > model.reach) continue;
      this.#unmodelled.delete(round);
      this.#choose(round);
    }
    for (const round of this.#unchecked) {
      if (round > model.reach) continue;
      this.#unchecked.delete(round);
      const text = textOf(this.log.get(round) as Entry);
      const chosen = this.#chosen.get(round);
      must(chosen === text, `P6: round ${round} is committed as ${text} without a majority (${chosen})`);
    }
  }

  onCommitted(proposals: readonly Proposal[]): void {
    if (this.idle) return;
    this.#committed(proposals);
  }

  onSettle(key: number, settlement: Settlement): void {
    const text = this.#appends.get(key);
    if (text === undefined) return;
    if (settlement.type === 'committed') {
      this.committedKeys.set(key, settlement.round);
      return;
    }
    if (settlement.failure.effect !== 'none') return;
    for (const [round, entry] of this.log)
      must(textOf(entry) !== text, `H53: the append of ${text} failed without effect, but round ${round} contains it`);
    for (const [round, chosen] of this.#chosen)
      must(chosen !== text, `H53: the append of ${text} failed without effect, but it is chosen in round ${round}`);
  }

  /** Records that an append failed without effect and will not be repeated. Its entry must never be committed from now on. */
  deny(key: number): void {
    const text = this.#appends.get(key);
    if (text !== undefined) this.#denied.add(text);
  }

  onEvent(event: ProtocolEvent): void {
    if (event.type === 'distrust') must(this.toleratesViolations, `violation: ${event.reason}`);
  }

  /** Notes the last round that was committed before a read began. */
  readBegins(key: number): void {
    this.#committedBefore.set(key, Math.max(0, ...this.#chosen.keys(), ...this.log.keys()));
  }

  /** Checks that the state of the node contains every entry that was committed before the read began. */
  readEnds(key: number, node: WorldNode): void {
    const committed = this.#committedBefore.get(key) ?? 0;
    const { round } = node.state;
    must(
      round >= committed,
      `H19: a read on ${node.id} sees the state after round ${round}, but misses round ${committed}`,
    );
  }

  /** Checks that the node derives the same voters for each round as the model (P9). */
  onStep(node: WorldNode): void {
    if (this.idle) return;
    const { founding, window, learner } = node.protocol.view;
    if (founding !== undefined) this.#found(founding, node.id);
    const model = this.#model;
    if (model === undefined) return;
    must(window.reach <= model.reach, `P9: the window of ${node.id} ends at ${window.reach}, beyond ${model.reach}`);
    let derived = '';
    for (let round = window.applied + 1; round <= window.reach; round += 1) {
      const epoch = window.epochOf(round);
      if (round === window.applied + 1 || epoch !== window.epochOf(round - 1))
        derived = sorted([...(epoch?.incarnations ?? [])].map(([, incarnation]) => incarnation));
      this.#votersTexts[round] ??= sorted([...(model.votersOf(round)?.values() ?? [])]);
      const expected = this.#votersTexts[round];
      if (derived !== expected)
        must(false, `P9: ${node.id} has ${derived} govern round ${round}, the log says ${expected}`);
    }
    must(learner.committed >= node.state.round, `P12: ${node.id} has applied an uncommitted round`);
  }

  /** Checks that the log contains each acknowledged entry, and no application entry twice. */
  finish(): void {
    for (const [key, round] of this.committedKeys) {
      const text = this.#appends.get(key);
      const entry = this.log.get(round);
      const held = entry === undefined ? this.#chosen.get(round) : textOf(entry);
      must(held === text, `the append ${text} was acknowledged in round ${round}, which holds ${held}`);
    }
    const seen = new Map<string, RoundNum>();
    for (const [round, entry] of this.log) {
      const text = textOf(entry);
      if (entry.kind !== 'application') continue;
      must(!seen.has(text), `the log contains ${text} twice, in rounds ${seen.get(text)} and ${round}`);
      seen.set(text, round);
    }
  }
}

const sorted = (texts: string[]): string => texts.sort().join();
