import { setTimeout as sleep } from 'node:timers/promises';
import { CommandError } from '../command-error.ts';
import { countOf } from '../terminal/output.ts';
import type { AcknowledgedOperations } from './acknowledged-operations.ts';
import type { CalculatorOperation } from './calculator/calculator-operation.ts';
import { formatNumber } from './demo-view.ts';
import { LoadGenerator, type LoadListener } from './load-generator.ts';
import type { Answer } from './node/answer.ts';
import type { NodeProcess } from './node-process.ts';
import { endlessOperations, type NumberedOperation, type OperationSource } from './operation-source.ts';
import type { ProcessGroup } from './process-group.ts';

/** The parts that a benchmark uses. */
export interface FailoverBenchmarkParts {
  readonly group: ProcessGroup;
  readonly acknowledgedOperations: AcknowledgedOperations;
  readonly runId: string;
  readonly say: (text: string) => void;
  /** Called when a line of the input was refused. */
  readonly onInvalid: (line: number, reason: string) => void;
}

/** The result of a benchmark. */
export interface FailoverBenchmarkResult {
  readonly acknowledged: number;
  readonly appendsPerSecond: number;
  /** The median time from killing the leader to the first acknowledgement of an append that began after the kill. */
  readonly leaderlessMs: number;
  /** The longest time without a leader after a kill, measured like `leaderlessMs`. */
  readonly leaderlessMsMax: number;
  readonly kills: number;
}

/** The number of operations that must be acknowledged before each kill, if the total number of operations is unknown. */
const killAfterUnknown = 200;
/** The shortest interval between test appends after a kill, in ms. */
const probeMs = 10;
/** The interval between test appends grows to this fraction of the time since the kill. At a fixed rate, they would overload a slow machine. */
const probeFraction = 0.1;
/** The minimum time before a killed process is restarted, in ms. */
const downMsMin = 500;
/** If the load finishes before any kill, the benchmark waits up to this many ms for a leader that it can kill. */
const spareMsMax = 60_000;

/**
 * Appends operations and kills the leader partway through. A kill happens only when all nodes are running and none is far behind. The
 * killed process is restarted while the other nodes carry on. With several kills, appends continue until the last failover is complete.
 */
export class FailoverBenchmark {
  readonly #parts: FailoverBenchmarkParts;
  readonly #load: LoadGenerator;
  readonly #kills: number;
  readonly total: number | undefined;
  readonly #failovers: Failover[] = [];
  #killAfter: number;
  #probes = 0;
  #hasReportedMove = false;
  acknowledged = 0;
  /** `true` from a kill until the killed process is ready again. */
  #isDown = false;

  /** If there are several kills, `source` is ignored, and operations are generated until the last kill is over. */
  constructor(
    parts: FailoverBenchmarkParts,
    { source, kills }: { readonly source: OperationSource; readonly kills: number },
  ) {
    this.#parts = parts;
    this.#kills = kills;
    this.total = kills > 1 ? undefined : source.total;
    this.#killAfter = this.total === undefined ? killAfterUnknown : Math.max(1, Math.floor(this.total / 2));
    const isOver = (): boolean => this.#failovers.length === kills && this.#failovers.at(-1)?.endedMs !== undefined;
    const lasting = kills > 1 ? endlessOperations(isOver, parts.runId) : source;
    this.#load = this.#newLoad(lasting, ({ id }, answer) => {
      parts.acknowledgedOperations.add(id, acknowledgementOf(answer));
      this.acknowledged += 1;
      if (this.acknowledged < this.#killAfter || this.#isDown || this.#failovers.length === kills) return;
      const node = this.#parts.group.lastKnownLeader;
      if (node !== undefined && this.#parts.group.canSpare(node)) this.#kill(node);
    });
  }

  async run(): Promise<FailoverBenchmarkResult> {
    const startedAt = performance.now();
    await this.#load.run();
    const seconds = (performance.now() - startedAt) / 1_000;
    if (this.#failovers.length === 0) await this.#killLate();
    // The load may have finished before a new leader took over. If so, wait until an append succeeds again.
    if (this.#failovers.at(-1)?.endedMs === undefined) await this.probe();
    await Promise.all(this.#failovers.flatMap(({ restarted }) => restarted ?? []));
    const times = this.#failovers.map(({ endedMs = 0 }) => Math.round(endedMs * 10) / 10).sort((a, b) => a - b);
    return {
      acknowledged: this.acknowledged,
      appendsPerSecond: Math.round(this.acknowledged / seconds),
      leaderlessMs: times[Math.floor(times.length / 2)] ?? 0,
      leaderlessMsMax: times.at(-1) ?? 0,
      kills: this.#kills,
    };
  }

  /** Appends `add 0` as a way of waiting for a leader. This operation does not count towards the benchmark result. */
  async probe(): Promise<void> {
    this.#probes += 1;
    const operation: NumberedOperation = { id: `${this.#parts.runId}-probe-${this.#probes}`, type: 'add', value: 0 };
    async function* batches() {
      yield [operation];
    }
    await this.#newLoad({ total: 1, inOrder: true, batches: batches() }, () => {}).run();
  }

  #newLoad(source: OperationSource, onAcknowledged: LoadListener['onAcknowledged']): LoadGenerator {
    const { group, say, onInvalid } = this.#parts;
    const listener: LoadListener = {
      onAcknowledged: (operation, answer) => {
        this.#hasReportedMove = false;
        onAcknowledged(operation, answer);
      },
      onRefused: ({ line = 0 }, { reason = '' }) => onInvalid(line, reason),
      onMove: (from, reason, unanswered) => {
        if (unanswered === 0 || this.#hasReportedMove) return;
        // If several nodes fail one after another, only the first failure is reported.
        this.#hasReportedMove = true;
        say(`no answer from ${from.id} to ${countOf(unanswered, 'append')} (${reason}): retrying`);
      },
    };
    return new LoadGenerator(group, source, listener);
  }

  /** Kills the leader now if the load finished before a kill could happen. */
  async #killLate(): Promise<void> {
    const { group } = this.#parts;
    const until = performance.now() + spareMsMax;
    while (performance.now() < until) {
      await group.waitUntilCaughtUp();
      const node = await group.findLeader();
      if (node === undefined) await this.probe();
      else if (group.canSpare(node)) return this.#kill(node);
    }
    throw new CommandError(`cannot kill the leader: there has been no single leader for a minute: ${group.describe()}`);
  }

  #kill(node: NodeProcess): void {
    const failover: Failover = { killedAt: performance.now(), endedMs: undefined };
    this.#failovers.push(failover);
    this.#isDown = true;
    this.#parts.say(`sending SIGKILL to ${node.id}, the leader (process ${node.pid})`);
    node.kill(() => void this.#measure(failover));
    failover.restarted = this.#restart(node, failover);
    // `run` awaits the promise later. Until then, a rejection must not be reported as unhandled.
    failover.restarted.catch(() => {});
  }

  /**
   * Measures the time until an append succeeds again, by appending new operations on the remaining nodes until one of them is acknowledged.
   * Operations from before the kill prove nothing, because the killed leader may have proposed them. Each new operation has its own
   * connection, so that it does not wait behind older ones. The new operations do not count towards the benchmark result.
   */
  async #measure(failover: Failover): Promise<void> {
    const { group, runId, say } = this.#parts;
    while (failover.endedMs === undefined && !group.isClosed) {
      for (const node of group.nodes) {
        this.#probes += 1;
        const operation: CalculatorOperation = { id: `${runId}-probe-${this.#probes}`, type: 'add', value: 0 };
        node.client?.append(operation).then(
          () => {
            if (failover.endedMs !== undefined) return;
            failover.endedMs = performance.now() - failover.killedAt;
            say(`appends succeed again at ${node.id}, after ${formatNumber(Math.round(failover.endedMs))} ms`);
          },
          // The append has failed, but a later one may succeed.
          () => {},
        );
      }
      await sleep(Math.max(probeMs, (performance.now() - failover.killedAt) * probeFraction));
    }
  }

  async #restart(node: NodeProcess, failover: Failover): Promise<void> {
    await sleep(downMsMin);
    while (failover.endedMs === undefined) await sleep(20);
    await node.start();
    this.#killAfter = this.acknowledged + killAfterUnknown;
    this.#isDown = false;
    this.#parts.say(`${node.id} is up again (process ${node.pid})`);
  }
}

/** One kill, and the time until appends succeeded again. */
interface Failover {
  /** The time of the kill, as returned by `performance.now()`. */
  readonly killedAt: number;
  /** The time from the kill to the first acknowledgement of an append that began after the kill, in ms. */
  endedMs: number | undefined;
  restarted?: Promise<void>;
}

function acknowledgementOf({ round, value }: Answer): { round: number; value: number } {
  if (round === undefined || value === undefined)
    throw new CommandError('a node acknowledged an operation without its round or value');
  return { round, value };
}
