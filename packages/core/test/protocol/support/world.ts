import type { ClusterId, Message, NodeId, NodeInfo, Proposal, RoundNum, Sender } from '../../../src/contracts/index.ts';
import {
  type DurableRecord,
  defaultTuning,
  type Origin,
  type ProtocolSettings,
  type SnapshotImage,
} from '../../../src/protocol/index.ts';
import type { AttemptFailure, ProtocolEvent, Settlement } from '../../../src/protocol/terms/effect.ts';
import type { AppendRequest } from '../../../src/protocol/terms/input.ts';
import type { Tuning } from '../../../src/protocol/terms/settings.ts';
import { Checker } from './checker.ts';
import { describeEvent, describeMessage, describeRecord, describeSettlement } from './describe.ts';
import { changeEntry, entryOf, idsIn, textOf } from './entries.ts';
import { Seeded } from './seeded.ts';
import { type Disk, type Surroundings, WorldNode } from './world-node.ts';

/** A message on its way to one receiver. */
export interface Flight {
  readonly from: Sender;
  readonly to: NodeId;
  readonly message: Message;
}

export interface WorldOptions {
  /** The ids of the founders. Each id is a single letter. */
  readonly founders: string;
  readonly concurrency?: number;
  /** The ids of the nodes without a disk. */
  readonly volatile?: string;
  readonly tuning?: Partial<Tuning>;
  readonly seed?: number;
  readonly settings?: (id: NodeId) => Partial<ProtocolSettings>;
}

/**
 * Several protocol instances without I/O. The test decides which messages arrive, which writes complete, which entries are applied, and how
 * much time passes.
 */
export class World implements Surroundings {
  now = 0;
  readonly random: Seeded;
  readonly checker: Checker;
  readonly nodes: Map<NodeId, WorldNode> = new Map();
  readonly settlements: Map<number, Settlement> = new Map();
  /** The results of the reads that have ended: the round of the state, or the code of the failure. */
  readonly reads: Map<number, RoundNum | AttemptFailure['code']> = new Map();
  readonly events: (readonly [NodeId, ProtocolEvent])[] = [];
  flights: Flight[] = [];
  /** The events so far, one line each. */
  readonly transcript: string[] = [];
  /** Returns whether a message is lost when it is sent. */
  loses: (from: NodeId, to: NodeId, message: Message) => boolean = () => false;
  /** Called for every message when it is sent. */
  onMessage: (flight: Flight) => void = () => {};
  readonly #options: WorldOptions;
  #key = 0;
  /** The number of times that nodes were woken since time last passed. */
  #wakes = 0;

  constructor(options: WorldOptions) {
    this.#options = options;
    this.random = new Seeded(options.seed ?? 0);
    this.checker = new Checker();
  }

  node(id: NodeId): WorldNode {
    const known = this.nodes.get(id);
    if (known !== undefined) return known;
    const node = this.#create(id);
    this.nodes.set(id, node);
    return node;
  }

  #create(id: NodeId): WorldNode {
    const { founders, concurrency = 3, volatile = '', tuning, settings } = this.#options;
    const initial = { members: idsIn(founders).map((founder) => ({ id: founder })), concurrency };
    const own = {
      random: () => this.random.next(),
      tuning: { ...defaultTuning, foundingDelayMs: 0, ...tuning },
      ...settings?.(id),
    };
    return new WorldNode({ id }, !volatile.includes(id), initial, own, this);
  }

  note(line: string): void {
    this.transcript.push(line);
  }

  start(ids: string, origin: Origin = 'founder'): void {
    for (const id of idsIn(ids)) {
      this.note(`${id} starts`);
      this.node(id).start(origin);
    }
  }

  /**
   * Starts new nodes, which `by` adds as learners. Afterwards, they and their incarnations are in the log, but they do not vote.
   */
  startLearners(by: NodeId, ids: string): void {
    for (const id of idsIn(ids))
      this.append(by, id, { entry: changeEntry({ type: 'add', member: { id, votes: false } }, `learner-${id}`) });
    this.start(ids, 'newcomer');
    this.runFor(10_000);
  }

  crash(ids: string, memoryToo = false): void {
    for (const id of idsIn(ids)) {
      this.note(`${id} crashes${memoryToo ? ' and loses its data' : ''}`);
      if (memoryToo) this.node(id).loseMemory();
      else this.node(id).crash();
    }
  }

  /** Starts the founders and lets them meet. */
  static founded(options: WorldOptions): World {
    const world = new World(options);
    world.start(options.founders);
    world.run();
    return world;
  }

  /** Like `founded`, but `leader` has also appended a first entry, and leads. */
  static led(leader: NodeId, options: WorldOptions): World {
    const world = World.founded(options);
    world.append(leader, 'x1');
    world.runFor(1_000);
    return world;
  }

  /** From now on, loses every message between nodes that are not in the same group. */
  partition(...groups: string[]): void {
    this.note(`parted: ${groups.join(' | ')}`);
    const groupOf = (id: NodeId): number => groups.findIndex((group) => group.includes(id));
    this.loses = (from, to) => groupOf(from) !== groupOf(to);
  }

  /** Lets every message arrive from now on. */
  heal(): void {
    this.note('healed');
    this.loses = () => false;
  }

  /** Appends entries at one node in one step, and returns their keys. */
  append(id: NodeId, texts: string, given: Partial<AppendRequest> = {}): number[] {
    const requests = texts.split(' ').map((text): AppendRequest => {
      this.#key += 1;
      const entry = given.entry ?? entryOf(text);
      this.checker.appended(this.#key, entry);
      return { rounds: undefined, leadership: 'acquire', ...given, key: this.#key, entry };
    });
    this.note(`${id} appends ${requests.map(({ key, entry }) => `#${key} ${textOf(entry)}`).join(', ')}`);
    this.node(id).feed({ type: 'append', requests });
    return requests.map(({ key }) => key);
  }

  /** Begins a linearizable read at one node, and returns its key. */
  read(id: NodeId): number {
    this.#key += 1;
    this.note(`${id} reads #${this.#key}`);
    this.checker.readBegins(this.#key);
    this.node(id).feed({ type: 'read', key: this.#key });
    return this.#key;
  }

  onReadable(node: WorldNode, key: number, failure: AttemptFailure | undefined): void {
    this.note(`${node.id} ${failure === undefined ? `can answer #${key}` : `cannot answer #${key}: ${failure.code}`}`);
    this.reads.set(key, failure?.code ?? node.state.round);
    if (failure === undefined) this.checker.readEnds(key, node);
  }

  onSend(node: WorldNode, to: readonly NodeInfo[], message: Message): void {
    this.checker.onSend(node, message);
    this.note(`${node.id} → ${to.map(({ id }) => id).join(' ')}: ${describeMessage(message)}`);
    for (const { id } of to) {
      const flight = { from: node.sender, to: id, message };
      this.onMessage(flight);
      if (this.loses(node.id, id, message)) this.note(`  lost on the way to ${id}`);
      else this.flights.push(flight);
    }
  }

  onWritten(node: WorldNode, records: readonly DurableRecord[]): void {
    if (records.length > 0) this.note(`${node.id} wrote ${records.map(describeRecord).join('; ')}`);
    this.checker.onWritten(node, records);
  }

  onSnapshot(node: WorldNode, image: SnapshotImage): void {
    this.note(`${node.id} ${image.node === node.id ? 'takes' : 'installs'} a snapshot after ${image.round}`);
  }

  onCommitted(_node: WorldNode, proposals: readonly Proposal[]): void {
    this.checker.onCommitted(proposals);
  }

  onApplied(node: WorldNode, proposals: readonly Proposal[]): void {
    this.note(`${node.id} applied ${proposals.map(({ round, entry }) => `${round}=${textOf(entry)}`).join(' ')}`);
  }

  onSettle(node: WorldNode, key: number, settlement: Settlement): void {
    if (key < 0) return;
    this.note(`${node.id} settles #${key}: ${describeSettlement(settlement)}`);
    this.settlements.set(key, settlement);
    this.checker.onSettle(key, settlement);
  }

  onEvent(node: WorldNode, event: ProtocolEvent): void {
    const line = describeEvent(event);
    if (line !== undefined) this.note(`${node.id} ${line}`);
    this.events.push([node.id, event]);
    this.checker.onEvent(event);
  }

  onStep(node: WorldNode): void {
    this.checker.onStep(node);
  }

  /** Delivers a message as if the node `from` had just sent it. */
  forge(from: NodeId, to: NodeId, message: Message): void {
    this.note(`forged ${from} → ${to}: ${describeMessage(message)}`);
    this.replay({ from: this.#senderOf(from), to, message });
  }

  /**
   * Returns the sender for forged messages from this id. If no such node is running, the sender is a stranger that knows the id of
   * the cluster.
   */
  #senderOf(id: NodeId): Sender {
    const node = this.nodes.get(id);
    return node?.up === true ? node.sender : { id, life: `${id.toUpperCase()}1`, cluster: this.cluster };
  }

  /** The id of the cluster; `undefined` before the founding. */
  get cluster(): ClusterId | undefined {
    for (const { cluster } of this.nodes.values()) if (cluster !== undefined) return cluster;
    return undefined;
  }

  /** Returns a function that counts the transcript lines that were added since this call and contain `text`. */
  watch(text: string): () => number {
    const from = this.transcript.length;
    return () => this.transcript.slice(from).filter((line) => line.includes(text)).length;
  }

  /** Delivers a message that is on its way, and removes it from `flights`. */
  deliver(flight: Flight): void {
    const index = this.flights.indexOf(flight);
    if (index >= 0) this.flights.splice(index, 1);
    this.replay(flight);
  }

  /** Delivers a message. It can be one that is on its way, or one that has already arrived or was lost. */
  replay({ from, to, message }: Flight): void {
    for (const node of this.nodes.values())
      if (node.id === to && node.up) node.feed({ type: 'message', sender: from, message });
  }

  /** Starts another process under the id of a node: with a copy of its disk, or with an empty one. */
  startTwin(id: NodeId, disk: Disk | undefined, origin: Origin = 'founder'): WorldNode {
    const twin = this.#create(id);
    this.nodes.set(`${id}${this.nodes.size}`, twin);
    twin.disk = disk && { ...disk, records: [...disk.records] };
    twin.process = this.nodes.size;
    twin.start(origin);
    return twin;
  }

  /** Returns the matching messages that are on their way. */
  inFlight(type: Message['type'], from?: NodeId, to?: NodeId): Flight[] {
    return this.flights.filter(
      (flight) =>
        flight.message.type === type &&
        (from === undefined || flight.from.id === from) &&
        (to === undefined || flight.to === to),
    );
  }

  /** Delivers the matching messages that are on their way now. */
  deliverAll(type: Message['type'], from?: NodeId, to?: NodeId): void {
    for (const flight of this.inFlight(type, from, to)) this.deliver(flight);
  }

  /** Loses the matching messages that are on their way now. */
  lose(fits: (flight: Flight) => boolean = () => true): void {
    for (const { from, to, message } of this.flights.filter(fits))
      this.note(`lost ${from.id} → ${to}: ${describeMessage(message)}`);
    this.flights = this.flights.filter((flight) => !fits(flight));
  }

  /** Delivers messages in order until none is on its way. No time passes. */
  run(): void {
    for (let count = 0; this.flights.length > 0; count += 1) {
      if (count > 100_000) throw new Error('the nodes never stop sending messages');
      this.deliver(this.flights[0] as Flight);
    }
  }

  /** The next time at which a node must be woken. */
  get nextWake(): number {
    let next = Number.POSITIVE_INFINITY;
    for (const node of this.nodes.values()) next = Math.min(next, node.wakeAt);
    return next;
  }

  /** Lets time pass up to `moment`, and wakes the nodes that are due. */
  wake(moment: number): void {
    this.#wakes = moment > this.now ? 0 : this.#wakes + 1;
    if (this.#wakes > 10_000) throw new Error('a node asks again and again to be woken immediately');
    this.now = Math.max(this.now, moment);
    this.note(`— ${this.now} ms —`);
    for (const node of this.nodes.values()) {
      if (node.wakeAt > this.now || !node.up) continue;
      node.wakeAt = Number.POSITIVE_INFINITY;
      node.feed({ type: 'time' });
    }
  }

  /** Delivers everything, and lets `ms` milliseconds pass. */
  runFor(ms: number): void {
    const until = this.now + ms;
    this.run();
    while (this.nextWake <= until) {
      this.wake(this.nextWake);
      this.run();
    }
    this.now = until;
  }

  /** Delivers everything and lets time pass until `condition` holds. Throws after `ms` milliseconds. */
  runUntil(condition: () => boolean, ms = 60_000): void {
    const until = this.now + ms;
    this.run();
    while (!condition()) {
      if (this.nextWake > until) throw new Error(`the condition does not hold after ${ms} ms`);
      this.wake(this.nextWake);
      this.run();
    }
  }

  /** The round in which an append was committed; `undefined` if it was not. */
  roundOf(key: number | undefined): RoundNum | undefined {
    return key === undefined ? undefined : this.checker.committedKeys.get(key);
  }

  textsOf(id: NodeId): string {
    return this.node(id).state.texts.join(' ');
  }
}
