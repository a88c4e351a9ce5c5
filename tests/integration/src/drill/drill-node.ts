import {
  applyWith,
  connectTransport,
  type LogEntry,
  type PaxakosNode,
  type Session,
  type State,
  type Status,
  startNode,
  type Transport,
} from 'paxakos';

/** The settings of a node. */
export interface DrillSetup {
  readonly id: string;
  readonly ids: readonly string[];
  readonly bus: string;
  readonly directory: string;
  /** The appends per second on this node. Every second append has a session ticket. */
  readonly perSecond: number;
}

/** A node's current opinion of the leadership. */
export interface DrillView {
  readonly id: string;
  readonly leader: string | undefined;
  readonly status: Status;
}

/** The results of a node's appends since its load began. */
export interface DrillReport {
  readonly appends: number;
  /** One description for each append that failed. */
  readonly failures: readonly { readonly hasTicket: boolean; readonly code: string; readonly effect: string }[];
  readonly slowestMs: number;
  /** The number of effects that contradict the results: lost appends, second effects, and effects of appends that reported none. */
  readonly wrongEffects: number;
  /** The number of times that the node has become the leader. */
  readonly elected: number;
}

type Count = LogEntry<'count', { readonly source: string }, number>;

/** Counts the entries of each source. */
class Counts implements State<Count, Record<string, number>> {
  readonly bySource: Record<string, number>;

  constructor(frozen: Record<string, number> = {}) {
    this.bySource = { ...frozen };
  }

  readonly apply: State<Count>['apply'] = applyWith<Count>({
    count: ({ source }) => {
      this.bySource[source] = (this.bySource[source] ?? 0) + 1;
      return this.bySource[source];
    },
  });

  freeze(): Record<string, number> {
    return { ...this.bySource };
  }
}

/** A node with the default features of `startNode`, and its load. */
export class DrillNode {
  readonly #node: PaxakosNode<Count, Counts>;
  readonly #link: { isCut: boolean };
  readonly #perSecond: number;
  readonly #running = new Set<Promise<void>>();
  #timer: NodeJS.Timeout | undefined;
  #session: Promise<Session> | undefined;
  #source = '';
  #appends = 0;
  #failures: DrillReport['failures'][number][] = [];
  #slowestMs = 0;
  #elected = 0;

  private constructor(node: PaxakosNode<Count, Counts>, link: { isCut: boolean }, perSecond: number) {
    this.#node = node;
    this.#link = link;
    this.#perSecond = perSecond;
    node.on('statusChange', ({ to }) => {
      if (to === 'leading') this.#elected += 1;
    });
  }

  static async start({ id, ids, bus, directory, perSecond }: DrillSetup): Promise<DrillNode> {
    const link = { isCut: false };
    const node = await startNode({
      id,
      members: ids.map((each) => ({ id: each })),
      state: { create: () => new Counts(), thaw: (frozen) => new Counts(frozen) },
      transport: cuttable(await connectTransport(bus), link),
      storage: directory,
    });
    return new DrillNode(node, link, perSecond);
  }

  /** Drops all frames from and to this node while `isCut` is true. */
  cut(isCut: boolean): void {
    this.#link.isCut = isCut;
  }

  /** Resolves once all other members answer this node, and it has caught up. */
  async untilReady(): Promise<void> {
    while (!(await this.#node.health()).members.every(({ hasAnswered }) => hasAnswered));
    await this.#node.read(() => {}, { consistency: 'linearizable' });
  }

  view(): DrillView {
    const { id, leader, status } = this.#node;
    return { id, leader, status };
  }

  /** Appends at a fixed rate, regardless of how long the appends take. */
  load(): void {
    this.#source = crypto.randomUUID().slice(0, 13);
    [this.#appends, this.#failures, this.#slowestMs, this.#elected] = [0, [], 0, 0];
    this.#timer = setInterval(() => {
      const append: Promise<void> = this.#append().then(() => void this.#running.delete(append));
      this.#running.add(append);
    }, 1_000 / this.#perSecond);
  }

  async #append(): Promise<void> {
    this.#appends += 1;
    const hasTicket = this.#appends % 2 === 0;
    const entry = { id: `${this.#source} ${this.#appends}`, type: 'count', source: this.#source } as const;
    const startedAt = performance.now();
    try {
      if (hasTicket) {
        this.#session ??= this.#node.session();
        const session = await this.#session;
        const ticket = session.next();
        await this.#node.append(entry, { session: ticket }).finally(() => session.acknowledge(ticket));
      } else await this.#node.append(entry);
    } catch (error) {
      const { code = String(error), effect = 'unknown' } = error as { code?: string; effect?: string };
      this.#failures.push({ hasTicket, code, effect });
    }
    this.#slowestMs = Math.max(this.#slowestMs, performance.now() - startedAt);
  }

  /** Ends the load, waits for its appends, and compares their results with the state. */
  async drain(): Promise<DrillReport> {
    clearInterval(this.#timer);
    await Promise.all(this.#running);
    const effects = await this.#node.read(({ bySource }) => bySource[this.#source] ?? 0, {
      consistency: 'linearizable',
    });
    const least = this.#appends - this.#failures.length;
    const most = least + this.#failures.filter(({ effect }) => effect === 'unknown').length;
    return {
      appends: this.#appends,
      failures: this.#failures,
      slowestMs: this.#slowestMs,
      wrongEffects: Math.max(0, least - effects, effects - most),
      elected: this.#elected,
    };
  }

  async stop(): Promise<void> {
    await this.#node.stop();
  }
}

function cuttable(inner: Transport, link: { readonly isCut: boolean }): Transport {
  return {
    get frameBytesMax() {
      return inner.frameBytesMax;
    },
    open: (self, deliver, cluster) =>
      inner.open(self, (frame, sender) => link.isCut || deliver(frame, sender), cluster),
    send: (receivers, frame) => link.isCut || inner.send(receivers, frame),
    onTrouble: (listener) => inner.onTrouble?.(listener),
    close: () => inner.close(),
  };
}
