import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { ChildProgram } from '../processes/child-program.ts';
import type { SoakReport, SoakSetup, SoakStatus } from './soak-node.ts';
import type { SoakRequest } from './soak-process.ts';

const program = new URL('./soak-process.js', import.meta.url);
const ids = ['a', 'b', 'c'];

export interface SoakClusterOptions extends Pick<SoakSetup, 'texts' | 'textBytes' | 'onHeap'> {
  /** The directory for the disks and sockets of the nodes. */
  readonly root: string;
}

/** Three processes, each with one node. */
export class SoakCluster {
  readonly #options: SoakClusterOptions;
  readonly #processes = new Map<string, ChildProgram<SoakRequest>>();
  #perSecond = 0;

  constructor(options: SoakClusterOptions) {
    this.#options = options;
  }

  async start(): Promise<void> {
    await Promise.all(ids.map((id) => this.#start(id)));
  }

  async fill(): Promise<void> {
    await this.#ask('a', { type: 'fill' });
    for (const id of ids) await this.#untilLevel(id);
  }

  /** Makes the nodes append entries. `perSecond` is the total rate of all nodes. */
  async run(perSecond: number): Promise<void> {
    this.#perSecond = perSecond / ids.length;
    await Promise.all(ids.map((id) => this.#ask(id, { type: 'run', perSecond: this.#perSecond })));
  }

  async status(id: string): Promise<SoakStatus> {
    return (await this.#ask(id, { type: 'status' })) as SoakStatus;
  }

  async reports(): Promise<readonly (readonly [string, SoakReport])[]> {
    return await Promise.all(
      ids.map(async (id) => [id, (await this.#ask(id, { type: 'report' })) as SoakReport] as const),
    );
  }

  /** Kills a node, deletes its disk, and starts it again. Returns the time until it has caught up, in ms. */
  async loseDisk(id: string): Promise<number> {
    await this.#process(id).kill();
    await rm(join(this.#options.root, id), { recursive: true });
    const startedAt = performance.now();
    await this.#start(id);
    await this.#untilLevel(id);
    const tookMs = performance.now() - startedAt;
    await this.#ask(id, { type: 'run', perSecond: this.#perSecond });
    return tookMs;
  }

  async stop(): Promise<void> {
    await Promise.all(
      [...this.#processes.values()].map(async (child) => {
        await child.ask({ type: 'stop' }).catch(() => child.kill());
        await child.ended;
      }),
    );
  }

  async #start(id: string): Promise<void> {
    const { root, ...state } = this.#options;
    this.#processes.set(id, new ChildProgram(id, program));
    const setup = { id, ids, bus: `tcp+unix://${root}`, directory: join(root, id), ...state };
    await this.#ask(id, { type: 'start', setup });
  }

  /** Waits until a node has all texts, and is at most 500 rounds behind another node. */
  async #untilLevel(id: string): Promise<void> {
    for (;;) {
      const { round } = await this.status(id === 'a' ? 'b' : 'a');
      const { round: own, status, texts } = await this.status(id);
      if (['following', 'leading'].includes(status) && own >= round - 500 && texts === this.#options.texts) return;
      await sleep(100);
    }
  }

  #process(id: string): ChildProgram<SoakRequest> {
    return this.#processes.get(id) as ChildProgram<SoakRequest>;
  }

  #ask(id: string, request: SoakRequest): Promise<unknown> {
    return this.#process(id).ask(request);
  }
}
