import { existsSync, readFileSync } from 'node:fs';
import type { Profiler, Session } from 'node:inspector/promises';
import { type Load, type LoadResult, type Operation, runLoad } from './run-load.ts';

export type OperationName =
  'append' | 'set' | 'get' | 'lock' | 'watch' | 'transaction' | 'transfer' | 'hotTransfer' | 'query';
export type Operations = Readonly<Partial<Record<OperationName, Operation>>>;

/** The 16 bytes of an entry or a value. */
export const payloadText = '0123456789abcdef';
export const payload: Uint8Array = new TextEncoder().encode(payloadText);

/** The keys of `set`, `get` and `watch`. Each has a value from the start. */
export const keys: readonly string[] = Array.from({ length: 64 }, (_, index) => `key-${index}`);
export const keyOf = (index: number): string => keys[index % keys.length] as string;

/** So many that no two calls in flight want the same lock. */
const lockNames = Array.from({ length: 4_096 }, (_, index) => `lock-${index}`);
export const lockNameOf = (index: number): string => lockNames[index % lockNames.length] as string;

/** Returns the peak of the resident memory of this process, in MB. */
export function peakMb(): number {
  // On Linux, `maxRSS` is at least the size that the parent had when it started this process.
  const status = existsSync('/proc/self/status') ? readFileSync('/proc/self/status', 'utf8') : '';
  const peakKiB = Number(/VmHWM:\s*(\d+)/.exec(status)?.[1] ?? process.resourceUsage().maxRSS);
  return (peakKiB * 1_024) / 1e6;
}

/** A participant that can run an empty cron job. */
export interface Scheduler {
  /** Resolves when the schedule is stored. The time zone is UTC. */
  schedule(expression: string): Promise<void>;
  /** Returns how often this process has run the job. */
  runs(): number;
}

/** A node or a client, of this library or of another system. The benchmark calls its public methods from another process. */
export abstract class Participant {
  protected abstract readonly operations: Operations;
  #inspector: Session | undefined;

  /**
   * Returns a counter for each node that this participant speaks for. A counter rises by at least 1 for each operation of this kind that
   * its node applies. The list is empty for an operation that changes nothing.
   */
  abstract applied(operation: OperationName): Promise<readonly number[]>;

  run(name: OperationName, load: Load): Promise<LoadResult> {
    const operation = this.operations[name];
    if (operation === undefined) throw new Error(`${this.constructor.name} has no operation ${name}`);
    return runLoad(operation, load);
  }

  /** Returns the processor time that all threads of the process have used, in microseconds. */
  cpuUs(): number {
    const { user, system } = process.cpuUsage();
    return user + system;
  }

  /** Returns the resident memory of the process, now and at its peak, in MB. */
  memory(): { readonly nowMb: number; readonly peakMb: number } {
    return { nowMb: process.memoryUsage.rss() / 1e6, peakMb: peakMb() };
  }

  async startProfile(): Promise<void> {
    this.#inspector = new (await import('node:inspector/promises')).Session();
    this.#inspector.connect();
    await this.#inspector.post('Profiler.enable');
    await this.#inspector.post('Profiler.start');
  }

  async stopProfile(): Promise<Profiler.Profile> {
    if (this.#inspector === undefined) throw new Error('no profile has been started');
    const { profile } = await this.#inspector.post('Profiler.stop');
    this.#inspector.disconnect();
    return profile;
  }
}
