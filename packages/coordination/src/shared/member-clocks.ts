import {
  type Channel,
  type ClusterId,
  type DecorationProblem,
  ExiledError,
  type NodeId,
  type NodeInfo,
  NoQuorumError,
  StoppedError,
} from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import { majorityOf, TimeLimit, whenAborted } from '@paxakos/core/plugin-kit';
import { LocalLink } from '@paxakos/link';
import { freshReads } from './fresh-reads.ts';

/** A reading of the members' wall clocks, in whole milliseconds since 1970. If a majority of them agree, both times are about equal. */
export interface ClusterTime {
  /** The latest time that a majority of the clocks have reached. */
  readonly reached: number;
  /** The earliest time that a majority of the clocks have not passed. */
  readonly ceiling: number;
  readonly cluster: ClusterId;
}

/** Two times between which the cluster's time lies, unless a majority of the clocks are wrong. */
export type TimeBounds = Pick<ClusterTime, 'reached' | 'ceiling'>;

export interface ClockReading extends ClusterTime {
  /** Exists if the reading rests on an estimate of a silent member's clock. It has the wider bounds that the answers alone give. */
  readonly answered?: TimeBounds;
}

/** The source of the cluster's time on one member, which its maps and its recipes share. Applications use `clusterTime` of a recipe. */
export interface MemberClocks {
  /** Returns this member's own time. */
  wallClock: () => number;
  /** If true, only this member's clock counts. The command line sets it for a stopped member, which reaches no other one. */
  isAlone?: boolean;
  /** Resolves to a time that the clocks had after the call. Rejects with a `NoQuorumError` after 10 s without a majority. */
  read(): Promise<ClockReading>;
}

const byMember = new WeakMap<LocalLink, MemberClocks>();

/** Returns the clocks of a member. The first call must happen during an `install`. */
export function memberClocksOf(host: InternalHost): MemberClocks {
  const link = LocalLink.of(host);
  return byMember.getOrInsertComputed(link, () => new ClockPoll(host));
}

/** The interval at which the members are asked for their time again, and the time after which the poll fails, in milliseconds. */
const repeatMs = 200;
const waitMsMax = 10_000;
/** A poll of the members' clocks that took longer than this many milliseconds is repeated, because it may contain answers from before a pause. */
const readingMsMax = 5_000;
/** If a majority of the clocks agree to within this many milliseconds, the other answers are not awaited. */
const agreementMs = 250;
/** A clock that differs from the majority by more than this many milliseconds causes a warning. */
const wrongMs = 30_000;

/** A message consists of 64-bit floats: this version, the id of a question, and in an answer the time. */
const messageVersion = 1;

interface Question {
  readonly id: number;
  readonly limit: TimeLimit;
  readonly answers: Map<NodeId, number>;
  end(this: void, result: ClockReading | Error): void;
}

/** Reads the wall clocks of the voting members. A minority of them can neither advance nor hold back the result. */
class ClockPoll implements MemberClocks {
  wallClock: () => number;
  isAlone = false;
  readonly #host: InternalHost;
  readonly #channel: Channel;
  /**
   * For each voter, its last reported time minus this node's monotonic clock. While that voter is down, this offset gives an estimate of its clock,
   * which is used if the clocks of the other voters disagree.
   */
  readonly #offsets = new Map<NodeId, number>();
  readonly #wrong = new Set<NodeId>();
  /** Set if the last poll found this member's own clock wrong: the time of the majority minus this node's monotonic clock. */
  #majorityOffset: number | undefined;
  #question: Question | undefined;
  /** True once this node has been a member. Until then, a reading waits for the node to be added, instead of failing as exiled. */
  #hasBeenMember = false;
  #cancelRepeat: (() => void) | undefined;

  constructor(host: InternalHost) {
    this.#host = host;
    this.wallClock = () => host.clock.wallNow?.() ?? Date.now();
    host.problems.add(() => this.#problem());
    // The name of the channel is part of the format, although recipes use it too.
    this.#channel = host.channel('time', 'schedules');
    const format = host.format('scheduleTime');
    this.#channel.onMessage((sender, bytes) => {
      const [version, id, time] = decode(bytes);
      if (id !== undefined && format.accepts(sender.id, version)) this.#receive(sender, id, time);
    });
    whenAborted(host.signal, () => this.#question?.end(new StoppedError('clusterTime')));
  }

  readonly read = freshReads(() => this.#read());

  async #read(): Promise<ClockReading> {
    const { clock } = this.#host;
    for (;;) {
      const askedAt = clock.now();
      const time = await this.#poll();
      if (clock.now() - askedAt <= readingMsMax) return time;
    }
  }

  #poll(): Promise<ClockReading> {
    const { clock, random, signal } = this.#host;
    if (signal.aborted) return Promise.reject(new StoppedError('clusterTime'));
    const limit = new TimeLimit(clock, waitMsMax, () => {});
    let end: Question['end'] = () => {};
    const time = new Promise<ClockReading>((resolve, reject) => {
      end = (result) => {
        this.#question = undefined;
        this.#cancelRepeat?.();
        limit.cancel();
        if (Error.isError(result)) reject(result);
        else resolve(result);
      };
    });
    this.#question = { id: random(), limit, answers: new Map(), end };
    this.#ask(this.#question, false);
    return time;
  }

  get #voters(): readonly NodeInfo[] {
    const { id, members } = this.#host.node;
    return this.isAlone ? [{ id }] : members.all.filter(({ votes }) => votes !== false);
  }

  #ask(question: Question, isOverdue: boolean): void {
    const { clock, node } = this.#host;
    this.#hasBeenMember ||= node.members.all.some(({ id }) => id === node.id);
    if (this.#hasBeenMember && this.#host.isExiled === true) return question.end(new ExiledError('none'));
    this.#conclude(question, isOverdue);
    if (this.#question !== question) return;
    if (question.limit.leftMs === 0) return question.end(this.#timeout(question));
    this.#cancelRepeat = clock.after(repeatMs, () => this.#ask(question, true));
    const others = this.#voters.filter(({ id }) => id !== node.id);
    this.#channel.send(others, encode(messageVersion, question.id));
  }

  #receive(sender: NodeInfo, id: number, time: number | undefined): void {
    if (time === undefined) return this.#channel.send([sender], encode(messageVersion, id, this.wallClock()));
    if (!(Math.abs(time) <= 8e15)) return;
    const voters = this.#voters;
    this.#offsets.set(sender.id, time - this.#host.clock.now());
    for (const known of this.#offsets.keys())
      if (!voters.some((voter) => voter.id === known)) this.#offsets.delete(known);
    const question = this.#question;
    if (question?.id !== id) return;
    question.answers.set(sender.id, time);
    this.#conclude(question, false);
  }

  #conclude({ answers, end }: Question, isOverdue: boolean): void {
    const { clock, node } = this.#host;
    const cluster = node.clusterId;
    const ids = this.#voters.map(({ id }) => id);
    const majority = majorityOf(ids.length);
    answers.set(node.id, this.wallClock());
    const timeOf = (times: readonly number[]): ClusterTime => {
      const sorted = times.map(Math.floor).sort((one, other) => one - other);
      return { reached: sorted.at(-majority), ceiling: sorted[majority - 1], cluster } as ClusterTime;
    };
    const fresh = ids.flatMap((id) => answers.get(id) ?? []);
    if (cluster === undefined || fresh.length < majority) return;
    const time = timeOf(fresh);
    if (time.ceiling - time.reached <= agreementMs || fresh.length === ids.length) {
      this.#checkClocks(answers, time);
      end(time);
    } else if (isOverdue) {
      const remembered = [...this.#offsets].filter(([id]) => ids.includes(id) && !answers.has(id));
      const estimate = timeOf([...fresh, ...remembered.map(([, offset]) => clock.now() + offset)]);
      end({ ...estimate, answered: time });
    }
  }

  #checkClocks(answers: ReadonlyMap<NodeId, number>, { reached, ceiling }: ClusterTime): void {
    for (const [id, time] of answers) {
      const offMs = time > ceiling ? time - ceiling : reached - time;
      if (id === this.#host.node.id)
        this.#majorityOffset = offMs > wrongMs ? reached - this.#host.clock.now() : undefined;
      if (offMs <= wrongMs) this.#wrong.delete(id);
      if (offMs <= wrongMs || this.#wrong.has(id)) continue;
      this.#wrong.add(id);
      const problem = `the clock of ${JSON.stringify(id)} is ${Math.round(offMs / 1_000)} s ${time > ceiling ? 'ahead of' : 'behind'} the majority`;
      this.#host.reportTrouble({
        type: 'warning',
        reason: `${problem}. Maps, schedules and recipes ignore it. Synchronise that clock`,
      });
    }
  }

  /** Each member reports only its own clock, because it sees the correction of that clock without a further poll. */
  #problem(): DecorationProblem | undefined {
    if (this.#majorityOffset === undefined) return undefined;
    const aheadMs = this.wallClock() - (this.#host.clock.now() + this.#majorityOffset);
    if (Math.abs(aheadMs) <= wrongMs) return undefined;
    const message = `the clock of this member is ${Math.round(Math.abs(aheadMs) / 1_000)} s ${aheadMs > 0 ? 'ahead of' : 'behind'} the majority`;
    return { code: 'clockWrong', message, remedy: 'synchronise that clock', isTolerated: true };
  }

  #timeout({ answers }: Question): NoQuorumError {
    const silent = this.#voters.flatMap(({ id }) => (answers.has(id) ? [] : id));
    const communicationErrors = silent.map((node) => ({ node, data: 'no answer' }));
    const error = new NoQuorumError('none', { abstentions: [], rejections: [], discards: [], communicationErrors });
    const cause =
      this.#voters.length - silent.length < majorityOf(this.#voters.length)
        ? `${silent.join(', ')} do not tell their time`
        : 'the cluster has not formed yet';
    error.message = `maps, schedules and recipes wait for the time, because ${cause}. Check that all members are running, with maps or schedules switched on`;
    // Do not warn before the cluster is founded, because the node itself reports a founding that takes long.
    if (this.#host.node.clusterId !== undefined) this.#host.reportTrouble({ type: 'warning', reason: error.message });
    return error;
  }
}

function encode(...numbers: readonly number[]): Uint8Array {
  const view = new DataView(new ArrayBuffer(numbers.length * 8));
  for (const [at, number] of numbers.entries()) view.setFloat64(at * 8, number);
  return new Uint8Array(view.buffer);
}

function decode({ buffer, byteOffset, length }: Uint8Array): readonly number[] {
  const view = new DataView(buffer, byteOffset, length);
  return Array.from({ length: Math.min(3, Math.floor(length / 8)) }, (_, at) => view.getFloat64(at * 8));
}
