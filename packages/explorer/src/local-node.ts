import type { ClusterId, Entry, LifeId, Message, NodeId, NodeInfo, Proposal, Sender } from '@paxakos/core/contracts';
import type { IncarnationId } from '@paxakos/core/internal';
import {
  type DurableRecord,
  type Effect,
  type Epoch,
  fingerprint,
  IdentityConflict,
  type Input,
  Protocol,
  type StateReport,
} from '@paxakos/core/internal/protocol';
import { entryOf, textOf } from './entry-of.ts';
import { ExploredVoter } from './explored-voter.ts';
import { type ExploredWorld, idOf, mayWake } from './explored-world.ts';
import { type Fact, isEphemeral } from './fact.ts';
import { textOfVoters } from './fact-set-checks.ts';
import type { Disk, LifeStart, LocalEvent, Progress } from './local-event.ts';
import { type LogSnapshot, LogState } from './log-state.ts';
import { nameOf } from './name-of.ts';
import { relevantParts } from './relevant-parts.ts';
import { foundersOf, settingsOf } from './settings-of.ts';
import { must, VoteChecks } from './vote-checks.ts';

type Write = Extract<Effect, { type: 'persist' }> | { readonly type: 'snapshot'; readonly image: LogSnapshot };

const nowhere = Number.POSITIVE_INFINITY;
const writesMax = 3;

/** One protocol with its disk and its state, and the facts that follow from its last events. */
export class LocalNode {
  readonly #world: ExploredWorld;
  readonly #process: string;
  readonly #id: NodeId;
  readonly #lifeStart: LifeStart;
  readonly #protocol: Protocol;
  readonly #incarnation: IncarnationId;
  readonly #life: LifeId;
  /** The cluster id that the frames of this node contain. */
  #cluster: ClusterId | undefined;
  #snapshot: Disk['snapshot'];
  readonly #records: DurableRecord[];
  #state: LogState;
  #writes: Write[] = [];
  #toApply: Proposal[] = [];
  #appended: number;
  #isExplored: boolean;
  #now = 0;
  #wakeAt: number = nowhere;
  #facts: Fact[] = [];
  readonly #votes: VoteChecks;
  readonly #voter: ExploredVoter;
  /** True if the process has ended because it must not continue under its identity. */
  #isOver = false;
  /** True while this node may report that it distrusts a peer. At other times, such a report counts as a broken rule. */
  #mayReport: boolean;
  #latest: Epoch | undefined;

  constructor(world: ExploredWorld, process: string, lifeStart: LifeStart) {
    this.#world = world;
    this.#process = process;
    this.#id = idOf(process);
    this.#lifeStart = lifeStart;
    this.#life = `${process}${lifeStart.life}`;
    this.#incarnation = lifeStart.disk?.incarnation ?? this.#life;
    this.#snapshot = lifeStart.disk?.snapshot;
    this.#records = [...(lifeStart.disk?.records ?? [])];
    this.#appended = lifeStart.appended;
    this.#mayReport = world.copies !== undefined;
    this.#isExplored = lifeStart.isExplored;
    this.#votes = new VoteChecks(this.#id, this.#incarnation, lifeStart.voted);
    this.#state = new LogState(foundersOf(world));
    this.#voter = new ExploredVoter(world, process);
    const settings = settingsOf(world, process, this.#life, this.#incarnation, lifeStart, this.#voter);
    this.#protocol = new Protocol(settings, () => Number.MAX_SAFE_INTEGER);
    this.#revive();
    this.#latest = this.#protocol.view.window.latest;
    if (!lifeStart.isDormant) this.#carryOut(this.#protocol.start(0));
  }

  get mayWrite(): boolean {
    return this.#writes.length > 0;
  }

  /**
   * True if the node receives nothing, because its process is not running or too many writes are pending. Without a limit on pending
   * writes, duplicate messages would add writes forever.
   */
  get isBusy(): boolean {
    return this.#isOver || this.#lifeStart.isDormant || this.#writes.length >= writesMax;
  }

  get mayStart(): boolean {
    return this.#lifeStart.isDormant;
  }

  get mayAppend(): boolean {
    return this.#appended < (this.#world.appends[this.#process]?.length ?? 0);
  }

  get mayWake(): boolean {
    return this.#wakeAt !== nowhere && mayWake(this.#world, this.#process);
  }

  /** The node's progress, which determines the messages that can still affect it. */
  get progress(): Progress {
    const { acceptor, learner } = this.#protocol.view;
    return {
      promised: acceptor.promised,
      durablyPromised: this.#votes.promised,
      greatest: acceptor.greatest,
      committed: learner.committed,
      bid: this.#protocol.bid,
    };
  }

  /** The whole state of the node, as text. */
  get fingerprint(): string {
    if (this.#isOver) return `over|${this.#life}`;
    const parts = [
      this.#protocol,
      this.#remembered,
      this.#isExplored,
      this.#writes,
      this.#toApply,
      this.#state,
      mayWake(this.#world, this.#process) ? [this.#now, this.#wakeAt] : undefined,
      this.#appended,
      this.#lifeStart.life,
      this.#lifeStart.isDormant,
      this.#votes.voted,
      [...this.#voter.rejected].sort(),
    ];
    return fingerprint(parts, relevantParts(this.#world, this.#protocol.view.writes.durable));
  }

  /** The contents of the disk that matter after a crash. */
  get #remembered(): unknown {
    if ((this.#world.crashes ?? 0) === 0) return undefined;
    const others = this.#records.filter(({ type }) => type !== 'promise');
    return [this.#votes.promised, this.#snapshot, others];
  }

  /** Returns the information that the node starts its next life with. */
  nextLife(losesMemory: boolean): LifeStart {
    const { origin, life, clusterId } = this.#lifeStart;
    const next = { life: life + 1, appended: this.#appended, isDormant: false, isExplored: this.#isExplored };
    if (losesMemory)
      return { ...next, disk: undefined, origin: 'newcomer', clusterId: this.#cluster, voted: undefined };
    const disk = { incarnation: this.#incarnation, snapshot: this.#snapshot, records: this.#records };
    return { ...next, disk, origin, clusterId, voted: this.#votes.voted };
  }

  /** Returns a fact that records the end of this life. The argument describes how the next life starts. */
  endedAs({ disk }: LifeStart): Fact {
    const { promised } = this.#votes;
    const keeps = disk === undefined ? 'nothing' : disk.snapshot === undefined ? 'log' : 'snapshot';
    return { type: 'ended', node: this.#id, promised: promised === undefined ? undefined : nameOf(promised), keeps };
  }

  /** Returns the facts that were added since the last call. */
  takeFacts(): Fact[] {
    const facts = this.#facts;
    this.#facts = [];
    return facts;
  }

  happen(event: LocalEvent): void {
    switch (event.type) {
      case 'deliver':
        return this.#feed({ type: 'message', sender: event.sender, message: event.message });
      case 'stray':
        return this.#ignore(event.sender, event.message);
      case 'write':
        return this.#write();
      case 'append':
        return this.#append();
      case 'begin':
        this.#isExplored = true;
        return;
      case 'prepend':
        return this.#appendAll(event.texts);
      case 'snapshot':
        return this.#takeSnapshot();
      case 'wake':
        this.#now = Math.max(this.#now, this.#wakeAt);
        this.#wakeAt = nowhere;
        return this.#feed({ type: 'time' });
      default:
        throw new Error(`the event "${event.type}" ends a life: call nextLife()`);
    }
  }

  /**
   * Handles a message from another cluster, which must not change anything (P13). The node must not answer unless the sender has yet to
   * join a cluster.
   */
  #ignore(sender: Sender, message: Message): void {
    const before = this.fingerprint;
    this.#mayReport = true;
    this.#feed({ type: 'message', sender, message });
    this.#mayReport = false;
    const isIgnored = this.#facts.every(
      (fact) => isEphemeral(fact) || (fact.type === 'sent' && fact.message.type === 'founded'),
    );
    must(isIgnored && this.fingerprint === before, `P13: a message from another cluster changes ${this.#id}`);
  }

  #revive(): void {
    if (this.#lifeStart.disk === undefined) return;
    const protocol = this.#protocol;
    if (this.#snapshot !== undefined) {
      const { accepted, promised, state } = this.#snapshot;
      this.#state = LogState.thaw(state);
      protocol.restore(this.#snapshot);
      this.#votes.restore(promised, accepted);
    }
    for (const record of this.#records) this.#votes.remember(record);
    const reports: StateReport[] = [];
    const before = this.#state.round;
    for (const effect of protocol.replay(this.#records)) {
      if (effect.type !== 'apply') continue;
      for (const proposal of effect.proposals) this.#applyOne(proposal, reports);
    }
    if (this.#state.round > before) protocol.replayApplied(this.#state.round, reports);
    this.#votes.checkRestart(protocol.view);
  }

  #append(): void {
    const texts = this.#world.appends[this.#process]?.[this.#appended]?.split(' ') ?? [];
    this.#appended += 1;
    this.#appendAll(texts);
  }

  /** Appends entries in one step of the protocol. */
  #appendAll(texts: readonly string[]): void {
    const requests = texts.map((text) => ({
      key: this.#keyOf(text),
      entry: entryOf(text),
      rounds: undefined,
      leadership: 'acquire' as const,
    }));
    this.#feed({ type: 'append', requests });
  }

  readonly #keys: string[] = [];

  #keyOf(text: string): number {
    this.#keys.push(text);
    return this.#keys.length;
  }

  #feed(input: Input): void {
    try {
      this.#carryOut(this.#protocol.step(input, this.#now));
    } catch (error) {
      if (!(error instanceof IdentityConflict) || this.#world.copies === undefined) throw error;
      this.#isOver = true;
      this.#facts.push({ type: 'yielded', life: this.#life, kind: error.kind });
    }
  }

  #carryOut(effects: readonly Effect[]): void {
    for (const effect of effects) this.#perform(effect);
    const isSlow = this.#isExplored && (this.#world.slow ?? '').includes(this.#id);
    while (!isSlow && this.#writes.length > 0) this.#write();
    while (this.#toApply.length > 0) this.#applyNext();
  }

  #perform(effect: Effect): void {
    switch (effect.type) {
      case 'persist':
        this.#writes.push(effect);
        return;
      case 'send':
        return this.#send(effect.to, effect.message);
      case 'apply':
        this.#toApply.push(...effect.proposals);
        for (const { round, entry } of effect.proposals)
          this.#facts.push({ type: 'known', round, text: textOf(entry) });
        return;
      case 'settle':
        return this.#settle(effect);
      case 'emit':
        if (effect.event.type === 'distrust') this.#report(effect.event.reason);
        return;
      case 'wakeAt':
        this.#wakeAt = effect.at;
        return;
      case 'join':
        this.#cluster = effect.cluster;
        return;
      case 'serve':
        return;
    }
  }

  #report(reason: string): void {
    must(this.#mayReport, reason);
    this.#facts.push({ type: 'reported', node: this.#id, reason });
  }

  #settle({ key, settlement }: Extract<Effect, { type: 'settle' }>): void {
    const text = this.#keys[key - 1];
    if (text === undefined) return;
    if (settlement.type === 'committed') this.#facts.push({ type: 'known', round: settlement.round, text });
    else if (settlement.failure.effect === 'none') this.#facts.push({ type: 'denied', text });
  }

  #send(to: readonly NodeInfo[], message: Message): void {
    const { type } = message;
    if (type === 'promise') this.#votes.checkVote(message.incarnation, message.number);
    if (type === 'acceptance')
      this.#votes.checkAcceptance(message.incarnation, message.number, message.from, message.to);
    if (message.type === 'prepare' || message.type === 'propose') {
      const { node, life } = message.number;
      must(node === this.#id && life === this.#life, `H69: ${this.#id} uses ${nameOf(message.number)}`);
    }
    if (this.#isExplored && this.#world.lost.includes(message.type)) return;
    const receivers = to
      .map(({ id }) => id)
      .sort()
      .join('');
    const sender = { id: this.#id, life: this.#life, cluster: this.#cluster };
    this.#facts.push({ type: 'sent', sender, to: receivers, message });
  }

  #write(): void {
    const write = this.#writes.shift();
    if (write === undefined) return;
    if (write.type === 'snapshot') {
      this.#votes.checkSnapshot(write.image);
      this.#snapshot = write.image;
      this.#records.length = 0;
      return;
    }
    for (const record of write.records) {
      this.#records.push(record);
      this.#votes.remember(record);
      this.#facts.push(...this.#factsOf(record));
    }
    for (const effect of write.then) this.#perform(effect);
    this.#feed({ type: 'persisted', ticket: write.ticket });
  }

  #factsOf(record: DurableRecord): Fact[] {
    const incarnation = this.#incarnation;
    if (record.type === 'promise') {
      // Only a node's promise to itself is recorded as a fact of its own. All other promises are messages.
      return record.number.life === this.#life
        ? [{ type: 'promised', incarnation, number: nameOf(record.number) }]
        : [];
    }
    if (record.type !== 'accept') return [];
    const number = nameOf(record.number);
    return record.entries.map((entry: Entry, index) => {
      return { type: 'accepted', node: this.#id, incarnation, number, round: record.from + index, text: textOf(entry) };
    });
  }

  #applyNext(): void {
    const proposal = this.#toApply.shift();
    if (proposal === undefined) return;
    const reports: StateReport[] = [];
    this.#applyOne(proposal, reports);
    this.#feed({ type: 'applied', through: this.#state.round, reports });
    const { latest } = this.#protocol.view.window;
    if (latest === undefined || latest === this.#latest) return;
    this.#latest = latest;
    this.#facts.push({ type: 'governs', from: latest.from, voters: textOfVoters(latest.incarnations) });
  }

  #applyOne({ round, entry }: Proposal, reports: StateReport[]): void {
    must(round === this.#state.round + 1, `P12: ${this.#id} applies round ${round} after ${this.#state.round}`);
    const report = this.#state.apply(textOf(entry));
    if (report !== undefined) reports.push(report);
  }

  #takeSnapshot(): void {
    const taken = this.#protocol.image(this.#state.round, false);
    if (taken === undefined) return;
    for (const effect of taken.effects) this.#perform(effect);
    this.#writes.push({ type: 'snapshot', image: { ...taken.image, state: this.#state.freeze() } });
    this.#carryOut([]);
  }
}
