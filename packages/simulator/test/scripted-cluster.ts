import type { AnyLogEntry, CoordNum, Entry, Founding, Message, PaxakosEvent } from '@paxakos/core/contracts';
import type { DurableRecord, SnapshotImage } from '@paxakos/core/internal/protocol';
import { checkersFor } from '../src/checkers/checkers-for.ts';
import { Life } from '../src/engine/life.ts';
import { Scheduler } from '../src/engine/scheduler.ts';
import { InferredLog } from '../src/observe/inferred-log.ts';
import type { Checker, Observation, OperationResult } from '../src/observe/observation.ts';
import { sequentialModels } from '../src/testbed/sequential-model.ts';
import { testbedFactory } from '../src/testbed/testbed-state.ts';

export const incarnations: Readonly<Record<string, string>> = Object.fromEntries(
  ['a', 'b', 'c', 'd'].map((id) => [id, id.repeat(32)]),
);

/** Returns the id of one life (process) of a node. `ordinal` counts the starts of the node. */
function lifeIdOf(node: string, ordinal: number): string {
  return `${ordinal}`.padStart(32, node);
}

/** Returns the identity record of an incarnation of a node. */
export function identityOf(node: string, incarnation = incarnations[node] as string): DurableRecord {
  return { type: 'identity', cluster: 'test', node, incarnation, secret: node.repeat(32) };
}

/** The founding of a cluster of a, b and c. */
export function foundingWith(concurrency: number): Founding {
  const members = ['a', 'b', 'c'].map((id) => ({ id }));
  return { members, concurrency, incarnations: members.map(({ id }) => [id, incarnations[id] as string]) };
}

/** Returns a coordination number of the first life of a node. */
export function numberOf(counter: number, node: string): CoordNum {
  return { counter, node, life: lifeIdOf(node, 1) };
}

/** Returns an entry that adds to the testbed's counter. */
export function entryOf(id: string, fields: object = { type: 'add', amount: 1 }): Entry {
  const idBytes = new TextEncoder().encode(id);
  const payload = new TextEncoder().encode(JSON.stringify(fields));
  const bytes = new Uint8Array([1, 0, idBytes.length, 0, ...idBytes, ...payload]);
  return { kind: 'application', id: idBytes, bytes };
}

/** The value of `tuning.openBytesMax` on every node. */
const openBytesMax = 10_000;

/** A cluster of a, b and c, as the checkers see it. The tests supply each observation. */
export class ScriptedCluster {
  readonly violations: string[] = [];
  readonly #lives = new Map<string, Life>();
  readonly #scheduler = new Scheduler();
  readonly #checkers: readonly Checker[];
  readonly #log: InferredLog;

  constructor(window = 4) {
    const factory = testbedFactory(['a', 'b', 'c'], window);
    const digest = (state: { freeze(): unknown }): string => JSON.stringify(state.freeze());
    this.#log = new InferredLog({ factory: factory as never, codec: undefined, digest, backup: undefined });
    this.#checkers = checkersFor(this.#log, sequentialModels, [], openBytesMax, (checker, problem) =>
      this.violations.push(`${checker}: ${problem}`),
    );
    for (const id of ['a', 'b', 'c']) {
      this.see({ type: 'started', life: this.life(id), as: 'founder' });
      this.record(id, identityOf(id));
      this.see({ type: 'opened', life: this.life(id) });
    }
    for (const id of ['a', 'b', 'c']) this.record(id, { type: 'founding', founding: foundingWith(window) });
  }

  /** The names of the checkers that reported a violation, each once. */
  get failedCheckers(): string[] {
    return [...new Set(this.violations.map((violation) => violation.split(':')[0] as string))];
  }

  life(id: string): Life {
    return this.#lives.get(id) ?? this.#begin(id, 1);
  }

  #begin(id: string, ordinal: number): Life {
    const life = new Life(this.#scheduler, id, ordinal, { rate: 1, base: 0 });
    life.id = lifeIdOf(id, ordinal);
    this.#lives.set(id, life);
    return life;
  }

  /** Starts a process with a copy of a node's disk. */
  clone(id: string): Life {
    const life = new Life(this.#scheduler, id, 1, { rate: 1, base: 0 }, `${id}, clone`);
    this.see({ type: 'recovered', life, records: [identityOf(id)] });
    return life;
  }

  /** Restarts a node after a crash. The storage returns the identity of the node, `found` and `image`. */
  restart(id: string, found: readonly DurableRecord[], image?: SnapshotImage): void {
    this.reopen(id, [identityOf(id), ...found], image);
  }

  /** Restarts a node after a crash. The storage returns only `found` and `image`. */
  reopen(id: string, found: readonly DurableRecord[], image?: SnapshotImage): void {
    this.see({ type: 'ended', life: this.life(id), how: 'crash' });
    this.life(id).end();
    const life = this.#begin(id, this.life(id).ordinal + 1);
    if (image !== undefined) this.see({ type: 'restored', life, image });
    for (const record of found) this.see({ type: 'recovered', life, records: [record] });
    this.see({ type: 'opened', life });
  }

  see(observation: Observation): void {
    this.#log.see(observation);
    for (const checker of this.#checkers) checker.see(observation);
  }

  end(): void {
    for (const checker of this.#checkers) checker.end?.();
  }

  send(from: string, message: Message): void {
    this.see({ type: 'sent', life: this.life(from), to: [], message });
  }

  event(id: string, event: PaxakosEvent): void {
    this.see({ type: 'event', life: this.life(id), event });
  }

  write(id: string, record: DurableRecord): void {
    this.see({ type: 'written', life: this.life(id), records: [record] });
  }

  record(id: string, record: DurableRecord): void {
    this.write(id, record);
    this.see({ type: 'durable', life: this.life(id), records: [record] });
  }

  promise(voter: string, number: CoordNum, from = 1): void {
    this.record(voter, { type: 'promise', number });
    if (number.node === voter) return;
    const incarnation = incarnations[voter] as string;
    const through = Number.MAX_SAFE_INTEGER;
    this.send(voter, { type: 'promise', number, incarnation, from, through, accepted: [], committed: 0 });
  }

  /** Makes these voters promise a coordination number. */
  elect(number: CoordNum, voters: readonly string[]): void {
    this.send(number.node, { type: 'prepare', number, from: 1 });
    for (const voter of voters) this.promise(voter, number);
  }

  propose(number: CoordNum, round: number, entry: Entry): void {
    this.send(number.node, { type: 'propose', number, from: round, entries: [entry] });
  }

  accept(voter: string, number: CoordNum, round: number, entry: Entry): void {
    this.record(voter, { type: 'accept', number, from: round, entries: [entry] });
    if (number.node !== voter) this.answer(voter, number, round);
  }

  answer(voter: string, number: CoordNum, round: number, incarnation: string = incarnations[voter] as string): void {
    this.send(voter, { type: 'acceptance', number, incarnation, from: round, to: round, committed: 0, data: [] });
  }

  commit(id: string, number: CoordNum, round: number): void {
    this.event(id, { type: 'commit', round, number });
  }

  apply(id: string, round: number, entry: AnyLogEntry, counter: number): void {
    const frozen = { members: ['a', 'b', 'c'], window: 4, counter, registers: [], elements: [] };
    const digest = JSON.stringify(frozen);
    this.see({ type: 'applied', life: this.life(id), round, entry, outcome: counter, digest });
  }

  invoke(id: string): AnyLogEntry {
    const entry = { id, type: 'add', amount: 1 } as AnyLogEntry;
    this.see({ type: 'invoked', operation: { entry, node: 'a' } });
    return entry;
  }

  settle(entry: AnyLogEntry, settled: OperationResult): void {
    this.see({ type: 'settled', operation: { entry, node: 'a' }, settled });
  }

  /** Makes `a` commit and apply an entry, with the acceptances of `a` and `b`. */
  place(round: number, id: string, counter = round): AnyLogEntry {
    const number = numberOf(1, 'a');
    const appended = this.invoke(id);
    const entry = entryOf(id);
    this.propose(number, round, entry);
    this.accept('a', number, round, entry);
    this.accept('b', number, round, entry);
    this.commit('a', number, round);
    this.apply('a', round, appended, counter);
    this.settle(appended, { kind: 'committed', round });
    this.settle(appended, { kind: 'applied', round, outcome: counter });
    return appended;
  }
}

/** Returns a cluster in which `a` leads, with the promises of `a` and `b`. */
export function ledByA(): ScriptedCluster {
  const cluster = new ScriptedCluster();
  cluster.elect(numberOf(1, 'a'), ['a', 'b']);
  return cluster;
}
