import { setTimeout as sleep } from 'node:timers/promises';
import { CommandError } from '../command-error.ts';
import { countOf } from '../terminal/output.ts';
import type { AcknowledgedOperations } from './acknowledged-operations.ts';
import { type DemoView, formatNumber, printable } from './demo-view.ts';
import { FailoverBenchmark, type FailoverBenchmarkResult } from './failover-benchmark.ts';
import type { NodeProcess, NodeProcessParts } from './node-process.ts';
import { generatedOperations, readOperations } from './operation-source.ts';
import { ProcessGroup } from './process-group.ts';
import { isClean, type VerificationReport, verifyStates } from './verification-report.ts';

/** The parts that a demonstration uses. */
export interface DemoParts extends NodeProcessParts {
  readonly acknowledgedOperations: AcknowledgedOperations;
  readonly view: DemoView;
  /** The prefix of the ids of generated operations. It is different in each run. */
  readonly runId: string;
}

/** The options that determine which operations a demonstration appends, and how often it kills the leader. */
export interface DemoWork {
  /**
   * The file that contains the operations, or `-` for standard input. If it is `undefined`, the demonstration generates
   * operations.
   */
  readonly input: string | undefined;
  /** The number of operations to generate. */
  readonly operations: number;
  /** The number of times that the leader is killed. */
  readonly kills: number;
}

/** The result of a demonstration. `print` writes it as JSON. */
export interface DemoResult extends FailoverBenchmarkResult, Omit<VerificationReport, 'operations' | 'rememberedFrom'> {
  /** The number of input lines refused because they were invalid or reused another operation's id. */
  readonly invalid: number;
  /** Operations that were acknowledged in earlier runs. They are checked as well. */
  readonly acknowledgedBefore: number;
}

const restartMs = 1_000;

/** One run of the demonstration: it starts three nodes, appends operations, kills the leader, and verifies the states. */
export class Demo {
  readonly #parts: DemoParts;
  readonly #group: ProcessGroup;
  readonly #broken = Promise.withResolvers<never>();
  #benchmark: FailoverBenchmark | undefined;
  #phase = 'starting';
  #invalid = 0;
  #isStopping = false;
  #stopped: Promise<void> | undefined;
  /** `true` if the states passed the check, `false` if they did not, and `undefined` before the check. */
  hasPassed: boolean | undefined;

  constructor(parts: DemoParts) {
    this.#parts = parts;
    this.#group = new ProcessGroup(parts, {
      onEvent: (id, text) => this.#say(`${id}: ${text}`),
      onLost: (id, reason) => void this.#restart(id, reason),
    });
    this.#broken.promise.catch(() => {});
  }

  /** Rejects if a node cannot continue. */
  get broken(): Promise<never> {
    return this.#broken.promise;
  }

  run(options: DemoWork): Promise<DemoResult> {
    return Promise.race([this.#run(options), this.broken]);
  }

  /** Prints the result on standard output, as one line of JSON. */
  print(result: DemoResult): void {
    this.#parts.view.close();
    console.log(JSON.stringify(result));
  }

  stayUp(): void {
    this.#enter('running until Ctrl-C');
    this.#say(`the status page is ${this.#group.nodes[0]?.page}`);
    this.#say('the nodes stay up; try:');
    this.#say(`curl --data '{"type":"add","value":3}' ${this.#group.nodes[0]?.client?.url}/append`);
  }

  stop(): Promise<void> {
    this.#stopped ??= this.#stop();
    return this.#stopped;
  }

  async #stop(): Promise<void> {
    this.#enter('stopping');
    this.#isStopping = true;
    await this.#group.stop();
    this.#phase = 'stopped';
    this.#draw();
  }

  kill(): void {
    this.#isStopping = true;
    this.#group.kill();
  }

  async #run(options: DemoWork): Promise<DemoResult> {
    const { directory, acknowledgedOperations, runId } = this.#parts;
    const source =
      options.input === undefined
        ? generatedOperations(options.operations, runId)
        : await readOperations(options.input, runId, (line, reason) => this.#onInvalid(line, reason));
    await this.#group.start(() => this.#draw());
    for (const { id, pid, client } of this.#group.nodes) this.#say(`${id} serves ${client?.url} (process ${pid})`);
    const acknowledgedBefore = acknowledgedOperations.size;
    const benchmark = new FailoverBenchmark(
      {
        group: this.#group,
        acknowledgedOperations,
        runId,
        say: (text) => this.#say(text),
        onInvalid: (line, reason) => this.#onInvalid(line, reason),
      },
      { source, kills: options.kills },
    );
    await benchmark.probe();
    if (acknowledgedBefore > 0) await this.#checkBefore(acknowledgedBefore);
    this.#benchmark = benchmark;
    this.#enter('appending');
    const measured = await benchmark.run();
    this.#say(
      `${countOf(measured.acknowledged, 'operation')} acknowledged, ${formatNumber(measured.appendsPerSecond)} per second`,
    );
    const report = await this.#verify();
    this.hasPassed = isClean(report);
    const { lost, appliedTwice, altered, equal, forgotten, value, rememberedFrom } = report;
    const count = countOf(acknowledgedOperations.size - forgotten, 'acknowledged operation');
    if (!this.hasPassed) this.#say(`the check FAILED: examine the data in ${directory.path}`);
    else this.#say(`checked: the three states are equal, and contain ${count}, each exactly once`);
    if (rememberedFrom !== undefined) await acknowledgedOperations.forgetBefore(rememberedFrom);
    if (forgotten > 0)
      this.#say(`not checked: ${countOf(forgotten, 'older operation')}, which the states no longer remember`);
    const invalid = this.#invalid;
    return { ...measured, lost, appliedTwice, altered, equal, invalid, acknowledgedBefore, forgotten, value };
  }

  /** Checks that every operation acknowledged in an earlier run still exists, no matter how that run ended. */
  async #checkBefore(acknowledgedBefore: number): Promise<void> {
    const report = await this.#verify();
    const { lost, forgotten, rememberedFrom } = report;
    if (!isClean(report)) {
      const before = countOf(acknowledgedBefore, 'operation');
      this.#say(`LOST ${formatNumber(lost)} of ${before} that earlier runs acknowledged (${JSON.stringify(report)})`);
    } else {
      this.#say(`lost none of ${countOf(acknowledgedBefore - forgotten, 'operation')} that earlier runs acknowledged`);
    }
    if (rememberedFrom !== undefined) await this.#parts.acknowledgedOperations.forgetBefore(rememberedFrom);
  }

  /**
   * Compares the states of all nodes with each other, and with the acknowledged operations. Starts again if a node has applied an operation
   * while the states were being fetched, because correct states can differ in that case.
   */
  async #verify(): Promise<VerificationReport> {
    for (;;) {
      this.#enter('waiting until all nodes have caught up');
      const applied = await this.#group.waitUntilCaughtUp();
      this.#enter('comparing the states');
      const states = await Promise.all(this.#group.nodes.map((node) => this.#stateOf(node)));
      const size = Math.round((states[0]?.length ?? 0) / 1_024);
      if ((await this.#group.waitUntilCaughtUp()) !== applied) continue;
      this.#say(
        `all nodes have applied ${countOf(applied, 'operation')}; comparing states of ${formatNumber(size)} KiB`,
      );
      return verifyStates(states, this.#parts.acknowledgedOperations.entries);
    }
  }

  async #stateOf({ id, client }: NodeProcess): Promise<Buffer> {
    if (client === undefined) throw new CommandError(`cannot compare the states, because ${id} is not running`);
    return await client.state();
  }

  /** Restarts a node that ended unexpectedly, for example because the user killed it. */
  async #restart(id: string, reason: string): Promise<void> {
    if (this.#isStopping) return;
    this.#say(`${id} ended: ${reason}`);
    if (this.#group.nodes.every(({ isGone }) => isGone)) {
      const { path } = this.#parts.directory;
      return this.#broken.reject(
        new CommandError(`all nodes have ended: start the demonstration again, and it continues from ${path}`),
      );
    }
    const node = this.#group.nodes.find((each) => each.id === id);
    await sleep(restartMs);
    if (this.#isStopping || node === undefined) return;
    await node.start().then(
      () => this.#say(`${id} is up again (process ${node.pid})`),
      (error: unknown) => this.#broken.reject(error),
    );
  }

  #onInvalid(line: number, reason: string): void {
    this.#invalid += 1;
    this.#say(`line ${line}: ${reason}`);
  }

  #enter(phase: string): void {
    // Work in progress continues briefly after `stop`, and must not overwrite the `stopping` phase.
    if (this.#isStopping) return;
    this.#phase = phase;
    this.#draw();
  }

  #draw(): void {
    const { nodes } = this.#group;
    const { acknowledged = 0, total } = this.#benchmark ?? {};
    this.#parts.view.draw({ phase: this.#phase, nodes, acknowledged, total });
  }

  #say(text: string): void {
    this.#parts.view.event(printable(text));
  }
}
