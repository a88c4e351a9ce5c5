import { ContactWatch } from './contact-watch.ts';
import type { DecorationWatch, WatchedNode } from './decoration-watch.ts';
import { DelegationWatch } from './delegation-watch.ts';
import { GapWatch } from './gap-watch.ts';
import { HolderWatch } from './holder-watch.ts';
import { LeaderWatch } from './leader-watch.ts';
import { LeaseWorkload, leaseNames } from './lease-workload.ts';
import { ReadWatch } from './read-watch.ts';
import { RepairWatch } from './repair-watch.ts';
import { StateWatch } from './state-watch.ts';
import { TokenWatch } from './token-watch.ts';
import { TransferWatch } from './transfer-watch.ts';

const lookEveryMs = 25;

/** One run: its nodes, and the watches that check them. */
export class DecoratedRun {
  readonly #holders = new HolderWatch();
  readonly #watches: readonly DecorationWatch[] = [
    this.#holders,
    new TokenWatch(),
    new StateWatch(),
    new LeaderWatch(),
    new ContactWatch(),
    new GapWatch(),
    new RepairWatch(),
    new ReadWatch(),
    new DelegationWatch(),
    new TransferWatch(),
  ];
  /** All running nodes. This is not a map by id, because two processes may run under one id for a while. */
  readonly #watchedNodes = new Set<WatchedNode>();
  /** The names of the leases that were taken after the faults. */
  readonly #takenSince = new Set<string>();
  #ids = 0;
  worldMs: () => number = () => 0;

  readonly nextId = (): string => {
    this.#ids += 1;
    return `beat ${this.#ids}`;
  };

  /** Called when a node has started. */
  begin(watched: WatchedNode): void {
    const { node, context } = watched;
    const { clock, count, isHealed, signal } = context;
    this.#watchedNodes.add(watched);
    signal.addEventListener('abort', () => this.#watchedNodes.delete(watched));
    for (const watch of this.#watches) watch.begin?.(watched);
    const onTaken = (name: string): void => {
      if (isHealed()) this.#takenSince.add(name);
    };
    void new LeaseWorkload(watched, this.#holders, onTaken).run();
    let cleared = 0;
    const look = (): void => {
      if (signal.aborted) return;
      if (node.releaser.cleared > cleared) count('a lease session is cleared', node.releaser.cleared - cleared);
      cleared = node.releaser.cleared;
      const all = [...this.#watchedNodes];
      for (const watch of this.#watches) watch.look?.(watched, all);
      clock.after(lookEveryMs, look);
    };
    look();
  }

  /** Returns the first condition that is not met yet after the faults, or `undefined` if all are met. */
  unmetCondition(): string | undefined {
    const watchedNodes = [...this.#watchedNodes];
    const leader = watchedNodes.find(({ node }) => node.status === 'leading');
    if (leader === undefined) return 'no node leads';
    const members = watchedNodes.filter(({ context }) => leader.node.members.all.some(({ id }) => id === context.id));
    for (const watch of this.#watches) {
      const unmetCondition = watch.unmetCondition?.(leader, members);
      if (unmetCondition !== undefined) return unmetCondition;
    }
    const name = leaseNames.find((each) => !this.#takenSince.has(each));
    return name && `no node has taken the lease ${name} since the faults`;
  }
}
