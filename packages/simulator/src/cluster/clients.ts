import { AppendError, type AppendOptions, backoff, indefinitely, isPaxakosError, never } from '@paxakos/core';
import type { AnyLogEntry } from '@paxakos/core/contracts';
import type { Life } from '../engine/life.ts';
import type { SeededRandom } from '../engine/seeded-random.ts';
import type { Operation } from '../observe/observation.ts';
import type { Host } from './host.ts';
import type { SimulatedEnvironment } from './simulated-environment.ts';

interface Pending {
  readonly operation: Operation;
  readonly life: Life;
  /** True if the append specifies its rounds. The log may not have reached them yet. */
  readonly isAhead: boolean;
}

/** The parts of the world that the clients use. */
interface ClientWorld extends SimulatedEnvironment {
  readonly hosts: readonly Host[];
}

/** Clients that append and read on random nodes. */
export class Clients {
  readonly #world: ClientWorld;
  readonly #random: SeededRandom;
  readonly #pending = new Set<Pending>();
  /** The number of appends and reads that were attempted. `committed` is the number of acknowledged appends. */
  appends = 0;
  committed = 0;
  #isOver = false;

  constructor(world: ClientWorld) {
    this.#world = world;
    this.#random = world.random.fork('clients');
  }

  /** The number of operations in progress. */
  get pending(): number {
    return this.#pending.size;
  }

  /**
   * Returns true if an operation is waiting for the log to advance. This happens if the operation targets a future round, or if it runs on
   * a non-member. A non-member learns the result only from later rounds.
   */
  waitForLog(members: readonly Host[]): boolean {
    return [...this.#pending].some(({ isAhead, life }) => isAhead || !members.some((host) => host.life === life));
  }

  /** Appends and reads at random intervals until `stop` is called. */
  begin(): void {
    const { appendsPerSecond, burstMax } = this.#world.plan;
    const next = (): void => {
      if (this.#isOver) return;
      const count = 1 + this.#random.below(burstMax);
      const host = this.someHost();
      if (host !== undefined) for (let left = count; left > 0; left -= 1) this.#appendSome(host);
      const gapMs = -Math.log(1 - this.#random.next()) * (1_000 / appendsPerSecond) * ((burstMax + 1) / 2);
      this.#world.scheduler.after(gapMs, next);
    };
    next();
  }

  stop(): void {
    this.#isOver = true;
  }

  /** Returns a running node, often the leader. Returns `undefined` if no node is running. */
  someHost(): Host | undefined {
    const up = this.#world.hosts.filter(({ node }) => node !== undefined);
    if (up.length === 0) return undefined;
    const leaders = up.filter(({ node }) => node?.status === 'leading');
    return this.#random.pick(leaders.length > 0 && this.#random.chance(0.6) ? leaders : up);
  }

  #appendSome(host: Host): void {
    if (this.#world.checked.reads !== undefined && this.#random.chance(0.06)) return this.#read(host);
    void this.append(host, this.#world.nextEntry(), this.#options());
  }

  #options(): AppendOptions {
    const random = this.#random;
    const leadership = random.pick(['acquire', 'acquire', 'acquire', 'acquire', 'require', 'check'] as const);
    // An append that is not allowed to bid for leadership could keep failing forever, so it is never retried indefinitely.
    const patient = leadership === 'acquire' ? indefinitely() : never;
    const retry = random.pick([never, backoff({ elapsedMsMax: 3_000 }), backoff({ elapsedMsMax: 3_000 }), patient]);
    const options = { leadership, retry };
    if (random.chance(0.03)) {
      const from = Math.max(1, (this.#world.log.model?.applied ?? 0) + random.below(12) - 4);
      return { ...options, round: { from, to: from + random.below(6) } };
    }
    if (!random.chance(0.03)) return options;
    const controller = new AbortController();
    this.#world.scheduler.after(random.below(300), () => controller.abort('enough'));
    return { ...options, signal: controller.signal };
  }

  /** Appends an entry on a running node. Resolves to true if the append was acknowledged. */
  async appendAnywhere(entry: AnyLogEntry): Promise<boolean> {
    const host = this.someHost();
    return host !== undefined && (await this.append(host, entry, { retry: backoff({ elapsedMsMax: 5_000 }) }));
  }

  append(host: Host, entry: AnyLogEntry, options: AppendOptions): Promise<boolean> {
    const { life, node } = host;
    if (life === undefined || node === undefined) return Promise.resolve(false);
    this.appends += 1;
    const hasTicket = options.session !== undefined;
    const operation: Operation = { entry, node: host.id, hasTicket };
    const pending: Pending = { operation, life, isAhead: options.round !== undefined };
    this.#pending.add(pending);
    this.#world.observe({ type: 'invoked', operation });
    return node.append(entry as never, options).then(
      async (commit) => {
        if (!this.#pending.has(pending)) return false;
        this.committed += 1;
        this.#world.observe({ type: 'settled', operation, settled: { kind: 'committed', round: commit.round } });
        try {
          const outcome: unknown = await commit.applied();
          if (this.#pending.delete(pending))
            this.#world.observe({
              type: 'settled',
              operation,
              settled: { kind: 'applied', round: commit.round, outcome },
            });
        } catch (error) {
          if (hasTicket) this.#world.reportViolation('append', `${entry.id} has no outcome: ${String(error)}`);
          this.#unknown(pending);
        }
        return true;
      },
      (error: unknown) => {
        this.#failed(pending, error);
        return false;
      },
    );
  }

  #read(host: Host): void {
    const { life, node } = host;
    const { consistencies } = this.#world.checked;
    const wanted = this.#world.nextRead();
    if (life === undefined || node === undefined || wanted === undefined) return;
    const { entry, read } = wanted;
    this.appends += 1;
    const operation: Operation = { entry, node: host.id, isRead: true };
    const pending: Pending = { operation, life, isAhead: false };
    this.#pending.add(pending);
    this.#world.observe({ type: 'invoked', operation });
    const consistency = this.#random.pick(consistencies);
    node
      .read((state) => [read(state as never), node.round] as const, { consistency })
      .then(
        ([outcome, round]) => {
          if (!this.#pending.delete(pending)) return;
          this.#world.count(`read: ${consistency}`);
          this.#world.observe({ type: 'settled', operation, settled: { kind: 'applied', round, outcome } });
        },
        (error: unknown) => {
          if (!this.#pending.delete(pending)) return;
          const code = isPaxakosError(error) ? error.code : 'PAXAKOS_INVALID';
          if (code === 'PAXAKOS_INVALID') return this.#world.reportViolation('read', `${entry.id}: ${String(error)}`);
          // A failed read has no effect on the state.
          const settled = { kind: 'failed', code, effect: 'none', isFinal: true } as const;
          this.#world.observe({ type: 'settled', operation, settled });
        },
      );
  }

  #failed(pending: Pending, error: unknown): void {
    if (!this.#pending.delete(pending)) return;
    const { operation } = pending;
    if (!(error instanceof AppendError)) {
      this.#world.reportViolation('append', `${operation.entry.id}: ${String(error)}`);
      return;
    }
    const { code, effect } = error;
    // If the append had no effect, sometimes repeat it on a random node. Skip an append with a session ticket, which `SessionClients` repeats by
    // itself.
    const mayRepeat = effect === 'none' && !this.#isOver && operation.hasTicket !== true;
    const other = mayRepeat && this.#random.chance(0.5) ? this.someHost() : undefined;
    const isFinal = other === undefined;
    this.#world.observe({ type: 'settled', operation, settled: { kind: 'failed', code, effect, isFinal } });
    if (other !== undefined)
      this.#world.scheduler.after(this.#random.below(50), () => {
        if (other.node === undefined) return;
        void this.append(other, operation.entry, this.#options());
      });
  }

  #unknown(pending: Pending): void {
    if (!this.#pending.delete(pending)) return;
    this.#world.observe({ type: 'settled', operation: pending.operation, settled: { kind: 'unknown' } });
  }

  /** When a life ends, settles its pending operations as `unknown`, because their clients will never learn the results. */
  ended(life: Life): void {
    for (const pending of this.#pending) if (pending.life === life) this.#unknown(pending);
  }
}
