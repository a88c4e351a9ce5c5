import { isPaxakosError } from '@paxakos/core';
import type { ClientContext, WorkloadRandom } from '@paxakos/simulator';
import { someWorkloads } from './all-workloads.ts';
import { keepConnected } from './connect-client.ts';
import { ContactWatch } from './contact-watch.ts';
import type { DecoratedState } from './decorated-state.ts';
import type { DecorationWatch, WatchedNode } from './decoration-watch.ts';
import { DelegationWatch } from './delegation-watch.ts';
import { GapWatch } from './gap-watch.ts';
import { LeaderWatch } from './leader-watch.ts';
import { ReadWatch } from './read-watch.ts';
import { RepairWatch } from './repair-watch.ts';
import { StateWatch } from './state-watch.ts';
import { TokenWatch } from './token-watch.ts';
import { TransferWatch } from './transfer-watch.ts';
import type { Participant, Workload, WorkloadRun } from './workload.ts';

const lookEveryMs = 25;

/** One run: its nodes and clients, their workloads, and the watches that check them. */
export class DecoratedRun {
  readonly #watches: readonly DecorationWatch[] = [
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
  #workloads: readonly { readonly name: string; readonly workload: WorkloadRun }[] = [];
  /** All running nodes. This is not a map by id, because two processes may run under one id for a while. */
  readonly #watchedNodes = new Set<WatchedNode>();
  #participants: readonly Participant[] = [];
  /** The names of the workloads that each participant has yet to finish. */
  readonly #unfinished = new WeakMap<Participant, Set<string>>();
  readonly #clientIds = new Set<string>();
  #ids = 0;
  worldMs: () => number = () => 0;

  readonly nextId = (): string => {
    this.#ids += 1;
    return `beat ${this.#ids}`;
  };

  /** Called before a node starts. The first call chooses the workloads, unless `only` is given. */
  prepare(random: WorkloadRandom, only?: readonly Workload[]): void {
    if (this.#workloads.length === 0)
      this.#workloads = (only ?? someWorkloads(random)).map(({ name, create }) => ({
        name,
        workload: create(),
      }));
  }

  /** Called when a node has started. */
  begin(watched: WatchedNode): void {
    const { node, context } = watched;
    const { clock, signal } = context;
    this.#watchedNodes.add(watched);
    signal.addEventListener('abort', () => this.#watchedNodes.delete(watched));
    for (const watch of this.#watches) watch.begin?.(watched);
    // A stopping node refuses a lease before it looks at the signal, and an aborted call appends nothing.
    const isStopping = (): Promise<boolean> =>
      node.leaser.takeLease('stopping', { signal: AbortSignal.abort() }).then(
        () => false,
        (error: unknown) => isPaxakosError(error, 'PAXAKOS_STOPPED'),
      );
    const member: Participant = { apis: node as never, node, client: undefined, context, isStopping };
    this.#join(member);
    const look = (): void => {
      if (signal.aborted) return;
      const all = [...this.#watchedNodes];
      for (const watch of this.#watches) watch.look?.(watched, all);
      for (const { workload } of this.#workloads) workload.look?.(member, this.#participants);
      clock.after(lookEveryMs, look);
    };
    look();
  }

  /** Called when the process of a client has started. */
  beginClient(context: ClientContext): void {
    this.#clientIds.add(context.id);
    keepConnected(context, (client) => this.#join(client)).catch((error: unknown) =>
      context.reportViolation(`clients: ${String(error)}`),
    );
  }

  #join(participant: Participant): void {
    const { reportViolation, signal } = participant.context;
    this.#participants = [...this.#participants, participant];
    signal.addEventListener('abort', () => {
      this.#participants = this.#participants.filter((other) => other !== participant);
    });
    const unfinished = new Set(this.#workloads.map(({ name }) => name));
    this.#unfinished.set(participant, unfinished);
    for (const { name, workload } of this.#workloads)
      workload.run(participant).then(
        () => unfinished.delete(name),
        (error: unknown) => reportViolation(`${name}: ${String(error)}`),
      );
  }

  /** Throws if a state breaks a rule of a workload. */
  checkState(state: DecoratedState): void {
    for (const { workload } of this.#workloads) workload.checkState?.(state, this.#participants);
  }

  /** Returns the first condition that is not met yet after the faults, or `undefined` if all are met. */
  unmetCondition(): string | undefined {
    const watchedNodes = [...this.#watchedNodes];
    const leader = watchedNodes.find(({ node }) => node.status === 'leading');
    if (leader === undefined) return 'no node leads';
    const { all } = leader.node.members;
    // If the leader is the only member, no other member makes a second process under its id stop.
    const members =
      all.length === 1 && all[0]?.id === leader.context.id
        ? [leader]
        : watchedNodes.filter(({ context }) => all.some(({ id }) => id === context.id));
    for (const watch of this.#watches) {
      const unmetCondition = watch.unmetCondition?.(leader, members);
      if (unmetCondition !== undefined) return unmetCondition;
    }
    return this.#unmetByWorkloads(
      this.#participants.filter(({ client, node }) => client ?? members.some((member) => member.node === node)),
    );
  }

  #unmetByWorkloads(current: readonly Participant[]): string | undefined {
    for (const id of this.#clientIds)
      if (!current.some(({ client }) => client?.id === id)) return `${id} is not connected`;
    for (const participant of current) {
      const [name] = this.#unfinished.get(participant) ?? [];
      if (name !== undefined) return `${participant.context.id} has not finished the workload ${name}`;
    }
    for (const { workload } of this.#workloads) {
      const unmetCondition = workload.unmetCondition?.(current);
      if (unmetCondition !== undefined) return unmetCondition;
    }
    return undefined;
  }
}
