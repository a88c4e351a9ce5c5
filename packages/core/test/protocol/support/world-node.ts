import type { ClusterId, Member, Message, NodeInfo, Proposal, RoundNum, Sender } from '../../../src/contracts/index.ts';
import type { IncarnationId } from '../../../src/contracts/numbers.ts';
import {
  type DurableRecord,
  type Effect,
  IdentityConflict,
  type Input,
  type Origin,
  Protocol,
  type ProtocolSettings,
  type StateReport,
} from '../../../src/protocol/index.ts';
import { sameCoordNum } from '../../../src/protocol/terms/coord-num.ts';
import type { AttemptFailure, ProtocolEvent, Settlement } from '../../../src/protocol/terms/effect.ts';
import { settingsOf, textOf } from './entries.ts';
import { type TestSnapshot, TestState } from './test-state.ts';

/** The facts that the founders propose. */
interface Initial {
  readonly members: readonly Member[];
  readonly concurrency: number;
}

/** The number of records that are replayed at a time. */
const replayBatch = 7;

/** The data that survives a crash. */
export interface Disk {
  incarnation: IncarnationId;
  snapshot: { readonly image: TestSnapshot } | undefined;
  records: DurableRecord[];
}

type Write =
  | {
      readonly type: 'records';
      readonly ticket: number;
      readonly records: readonly DurableRecord[];
      then: readonly Effect[];
    }
  | { readonly type: 'snapshot'; readonly image: TestSnapshot };

/** The part of the world that a node uses: the time, and functions that report what the node does. */
export interface Surroundings {
  readonly now: number;
  onSend(node: WorldNode, to: readonly NodeInfo[], message: Message): void;
  onWritten(node: WorldNode, records: readonly DurableRecord[]): void;
  onSnapshot(node: WorldNode, image: TestSnapshot): void;
  onCommitted(node: WorldNode, proposals: readonly Proposal[]): void;
  onApplied(node: WorldNode, proposals: readonly Proposal[]): void;
  onSettle(node: WorldNode, key: number, settlement: Settlement): void;
  onReadable(node: WorldNode, key: number, failure: AttemptFailure | undefined): void;
  onEvent(node: WorldNode, event: ProtocolEvent): void;
  onStep(node: WorldNode): void;
}

/**
 * The protocol without I/O, with a simulated disk, state and timer. The test decides when writes complete and when entries are
 * applied.
 */
export class WorldNode {
  readonly info: NodeInfo;
  readonly durable: boolean;
  readonly #world: Surroundings;
  readonly #settings: Partial<ProtocolSettings>;
  readonly #initial: Initial;
  #incarnations = 0;
  /** Distinguishes several processes with the same id. It is 0 for the first one. */
  process = 0;
  #starts = 0;
  /** The id of the cluster in the messages of this node. */
  cluster: ClusterId | undefined;
  disk: Disk | undefined;
  #protocol: Protocol | undefined;
  state: TestState;
  writes: Write[] = [];
  toApply: Proposal[] = [];
  wakeAt: number = Number.POSITIVE_INFINITY;
  /** If true, writes become durable only when the test calls `completeWrite`. */
  holdWrites = false;
  /** If true, entries are applied only when the test calls `applySome`. */
  holdApply = false;
  /** Returns whether the code of this node handles an entry with this text. A restart with other code may change the answer. */
  handles: (text: string) => boolean = () => true;
  /** The rounds that the records on the disk mark as committed. */
  readonly #durablyCommitted = new Set<RoundNum>();
  readonly #history = new Map<RoundNum, Proposal>();
  /** The accepted proposals on disk. Later records may mark them as committed. */
  readonly #accepted = new Map<RoundNum, Proposal>();
  #retained: RoundNum = 1;

  constructor(
    info: NodeInfo,
    durable: boolean,
    initial: Initial,
    settings: Partial<ProtocolSettings>,
    world: Surroundings,
  ) {
    this.info = info;
    this.durable = durable;
    this.#initial = initial;
    this.#settings = settings;
    this.#world = world;
    this.state = new TestState(initial.members, initial.concurrency);
  }

  get id(): string {
    return this.info.id;
  }

  /** The sender in the messages of this node: its id, its life and its cluster. */
  get sender(): Sender {
    return {
      id: this.id,
      life: `${this.id.toUpperCase()}${this.process === 0 ? '' : `${this.process}.`}${this.#starts}`,
      cluster: this.cluster,
    };
  }

  get up(): boolean {
    return this.#protocol !== undefined;
  }

  /** The protocol of a node that is up. */
  get protocol(): Protocol {
    if (this.#protocol === undefined) throw new Error(`${this.id} is down`);
    return this.#protocol;
  }

  /** The incarnation of this node, or the one with which it will restart. */
  get incarnation(): IncarnationId | undefined {
    return this.#protocol?.view.incarnation ?? this.disk?.incarnation;
  }

  /** Starts the node from its disk or, if it has none, with a new incarnation. */
  start(origin: Origin): void {
    const found = this.durable ? this.disk : undefined;
    if (found === undefined) this.#incarnations += 1;
    this.#starts += 1;
    this.cluster = undefined;
    const incarnation = found?.incarnation ?? `${this.id}${this.process * 10 + this.#incarnations}`;
    this.state = new TestState(this.#initial.members, this.#initial.concurrency);
    this.#history.clear();
    this.#accepted.clear();
    this.#retained = this.durable ? 1 : Number.MAX_SAFE_INTEGER;
    const settings = settingsOf({
      ...this.#settings,
      self: this.info,
      incarnation,
      isNewIncarnation: found === undefined,
      life: this.sender.life,
      origin,
      initial: this.#initial,
    });
    this.#protocol = new Protocol(settings, () => this.#retained);
    if (found !== undefined) this.#restore(this.#protocol, found);
    else if (this.durable) this.disk = { incarnation, snapshot: undefined, records: [] };
    this.#carryOut(this.#protocol.start(this.#world.now));
  }

  #restore(protocol: Protocol, disk: Disk): void {
    if (disk.snapshot !== undefined) {
      const { image } = disk.snapshot;
      for (const proposal of image.accepted) this.#accepted.set(proposal.round, proposal);
      for (const proposal of image.committed) this.#history.set(proposal.round, proposal);
      this.state = TestState.thaw(image.state);
      this.#retained = image.round + 1;
      protocol.restore(image);
    }
    for (const record of disk.records) this.#keep(record);
    for (let at = 0; at < disk.records.length; at += replayBatch) {
      const proposals: Proposal[] = [];
      for (const effect of protocol.replay(disk.records.slice(at, at + replayBatch))) {
        if (effect.type === 'apply') proposals.push(...effect.proposals);
        else if (effect.type !== 'emit') throw new Error(`unexpected effect ${effect.type} in a replay`);
      }
      const { reports, unknownType } = this.#applyAll(proposals);
      if (proposals.length > 0) protocol.replayApplied(this.state.round, reports, unknownType);
    }
  }

  /** The reason why the node stopped itself. */
  conflict: IdentityConflict | undefined;

  /** Stops the node. Everything that is not durable is lost. */
  crash(): void {
    this.#protocol = undefined;
    this.writes = [];
    this.toApply = [];
    this.wakeAt = Number.POSITIVE_INFINITY;
  }

  /** Stops the node and removes its disk. */
  loseMemory(): void {
    this.crash();
    this.disk = undefined;
    this.#durablyCommitted.clear();
  }

  /** Every round up to this one is committed, and this node still knows that after a crash. */
  get safelyCommitted(): RoundNum {
    if (!this.durable) return this.#protocol?.view.learner.committed ?? 0;
    let committed = this.disk?.snapshot?.image.round ?? 0;
    while (this.#durablyCommitted.has(committed + 1)) committed += 1;
    return committed;
  }

  /** Keeps the committed entries that a record contains or refers to, so that this node can send them to peers. */
  #keep(record: DurableRecord): void {
    if (record.type === 'accept')
      for (const [index, entry] of record.entries.entries()) {
        const round = record.from + index;
        this.#accepted.set(round, { round, number: record.number, entry });
      }
    if (record.type === 'entries') for (const proposal of record.entries) this.#history.set(proposal.round, proposal);
    if (record.type !== 'commit') return;
    for (let round = record.from; round <= record.to; round += 1) {
      const proposal = this.#accepted.get(round);
      if (sameCoordNum(proposal?.number, record.number)) this.#history.set(round, proposal as Proposal);
    }
  }

  #noteCommitted(record: DurableRecord): void {
    if (record.type === 'entries') for (const { round } of record.entries) this.#durablyCommitted.add(round);
    if (record.type !== 'commit') return;
    for (let round = record.from; round <= record.to; round += 1) this.#durablyCommitted.add(round);
  }

  feed(input: Input): void {
    let effects: readonly Effect[] = [];
    try {
      effects = this.protocol.step(input, this.#world.now);
    } catch (error) {
      if (!(error instanceof IdentityConflict)) throw error;
      this.conflict = error;
      this.crash();
      return;
    }
    this.#carryOut(effects);
  }

  #carryOut(effects: readonly Effect[]): void {
    for (const effect of effects) this.#perform(effect);
    this.#world.onStep(this);
    while (!this.holdWrites && this.writes.length > 0) this.completeWrite();
    while (!this.holdApply && this.toApply.length > 0) this.applySome(this.toApply.length);
  }

  #perform(effect: Effect): void {
    switch (effect.type) {
      case 'persist':
        this.writes.push({ ...effect, type: 'records' });
        return;
      case 'send':
        return this.#world.onSend(this, effect.to, effect.message);
      case 'apply':
        for (const proposal of effect.proposals) this.#history.set(proposal.round, proposal);
        this.toApply.push(...effect.proposals);
        return this.#world.onCommitted(this, effect.proposals);
      case 'serve':
        return this.#serve(effect);
      case 'settle':
        return this.#world.onSettle(this, effect.key, effect.settlement);
      case 'readable':
        return this.#world.onReadable(this, effect.key, effect.failure);
      case 'emit':
        return this.#world.onEvent(this, effect.event);
      case 'join':
        this.cluster = effect.cluster;
        return;
      case 'wakeAt':
        this.wakeAt = effect.at;
        return;
    }
  }

  #serve({ to, rounds, committed }: Extract<Effect, { type: 'serve' }>): void {
    const entries: Proposal[] = [];
    for (let round = rounds.from; round <= rounds.to && entries.length < 8; round += 1) {
      const proposal = this.#history.get(round);
      if (proposal === undefined || round < this.#retained) break;
      entries.push(proposal);
    }
    const retained = rounds.from + 1;
    if (entries.length > 0) this.#world.onSend(this, [to], { type: 'entries', entries, committed });
    else this.#world.onSend(this, [to], { type: 'progress', committed, retained, reply: false });
  }

  /** Makes the first pending write durable. */
  completeWrite(): void {
    const write = this.writes.shift();
    if (write === undefined) return;
    if (write.type === 'snapshot') {
      if (this.disk !== undefined) this.disk = { incarnation: write.image.incarnation, snapshot: write, records: [] };
      this.#retained = Math.max(this.#retained, write.image.round + 1);
      return;
    }
    for (const record of write.records) {
      if (record.type === 'identity' && this.disk !== undefined) this.disk.incarnation = record.incarnation;
      this.#noteCommitted(record);
      this.#keep(record);
    }
    this.disk?.records.push(...write.records);
    this.#world.onWritten(this, write.records);
    for (const effect of write.then) this.#perform(effect);
    this.feed({ type: 'persisted', ticket: write.ticket });
  }

  /** Applies the next entries, and tells the protocol. */
  applySome(count: number): void {
    const proposals = this.toApply.splice(0, count);
    if (proposals.length === 0) return;
    const { reports, unknownType } = this.#applyAll(proposals);
    if (unknownType !== undefined) this.toApply = [];
    this.#world.onApplied(
      this,
      proposals.filter(({ round }) => round <= this.state.round),
    );
    this.feed({ type: 'applied', through: this.state.round, reports, unknownType });
  }

  /** Applies entries up to the first one that the code does not handle, and returns the type of that entry. */
  #applyAll(proposals: readonly Proposal[]): { reports: StateReport[]; unknownType: string | undefined } {
    const reports: StateReport[] = [];
    for (const { round, entry } of proposals) {
      if (!this.handles(textOf(entry))) return { reports, unknownType: textOf(entry) };
      const report = this.state.apply(round, entry);
      if (report !== undefined) reports.push(report);
    }
    return { reports, unknownType: undefined };
  }

  /** Takes a snapshot and begins to write it. */
  takeSnapshot(): TestSnapshot | undefined {
    const taken = this.protocol.image(this.state.round, false);
    if (taken === undefined) return undefined;
    const image = { ...taken.image, state: this.state.freeze() };
    for (const effect of taken.effects) this.#perform(effect);
    if (!this.protocol.isProvisional) this.writes.push({ type: 'snapshot', image });
    this.#world.onSnapshot(this, image);
    this.#carryOut([]);
    return image;
  }

  /** Installs the snapshot of another node, and then takes one of its own. */
  install(image: TestSnapshot): void {
    this.state = TestState.thaw(image.state);
    this.toApply = [];
    this.#world.onSnapshot(this, image);
    this.feed({ type: 'installed', image });
    this.takeSnapshot();
  }
}
