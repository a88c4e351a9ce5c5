import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { ChildProgram } from '../processes/child-program.ts';
import { agreedLeader } from './agreed-leader.ts';
import type { DrillReport, DrillView } from './drill-node.ts';
import type { DrillRequest } from './drill-process.ts';

const program = new URL('./drill-process.js', import.meta.url);
const pollMs = 10;
const agreementMsMax = 60_000;

/** Three processes that communicate over Unix sockets, each with one node. */
export class DrillCluster {
  readonly ids: readonly string[] = ['a', 'b', 'c'];
  readonly #root = mkdtempSync(join(tmpdir(), 'paxakos-drill-'));
  readonly #processes = new Map<string, ChildProgram<DrillRequest>>();
  readonly #perSecond: number;

  /** `perSecond` is the total rate of appends of all nodes. */
  constructor(perSecond: number) {
    this.#perSecond = perSecond / this.ids.length;
  }

  process(id: string): ChildProgram<DrillRequest> {
    return this.#processes.get(id) as ChildProgram<DrillRequest>;
  }

  async start(id: string): Promise<void> {
    this.#processes.set(id, new ChildProgram(id, program));
    const places = { bus: `tcp+unix://${this.#root}`, directory: join(this.#root, id) };
    await this.process(id).ask({ type: 'start', setup: { id, ids: this.ids, perSecond: this.#perSecond, ...places } });
  }

  async load(ids: readonly string[]): Promise<void> {
    await this.#askAll(ids, { type: 'load' });
  }

  drain(ids: readonly string[]): Promise<DrillReport[]> {
    return this.#askAll(ids, { type: 'drain' });
  }

  /** Waits until these nodes agree that one of them leads. Resolves to that node. */
  async agreement(ids: readonly string[]): Promise<string> {
    for (const endsAt = performance.now() + agreementMsMax; performance.now() < endsAt; await sleep(pollMs)) {
      const leader = agreedLeader(await this.#askAll<DrillView>(ids, { type: 'view' }));
      if (leader !== undefined) return leader;
    }
    throw new Error(`${ids.join(', ')} have not agreed on a leader within ${agreementMsMax} ms`);
  }

  async close(): Promise<void> {
    await Promise.all([...this.#processes.values()].map((child) => child.kill()));
    await rm(this.#root, { recursive: true, force: true });
  }

  #askAll<Result>(ids: readonly string[], request: DrillRequest): Promise<Result[]> {
    return Promise.all(ids.map((id) => this.process(id).ask(request) as Promise<Result>));
  }
}
