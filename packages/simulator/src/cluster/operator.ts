import { AppendError, isPaxakosError } from '@paxakos/core';
import type { NodeId, PaxakosNode } from '@paxakos/core/contracts';
import type { Life } from '../engine/life.ts';
import { describeFault, type OperatorFault } from '../faults/fault.ts';
import type { World } from './world.ts';

/** The time before the disk of a removed node is wiped, in ms. By then, the other nodes have stored the committed removal. */
const wipeAfterMs = 200;

/** Begins a call to the API of a node. Returns `undefined` if the node would refuse the call immediately. */
type Call = (node: PaxakosNode) => Promise<void> | undefined;

/** Changes the cluster through `node.members` and `node.setConcurrency`, usually on a random running node. */
export class Operator {
  readonly #world: World;
  readonly #calls = new Set<{ readonly life: Life; readonly text: string }>();
  readonly #promoting = new Set<NodeId>();
  /** True once the faults are over. */
  #isOver = false;

  constructor(world: World) {
    this.#world = world;
  }

  /** Describes a call that is still pending on a running node, if there is one. */
  get pending(): string | undefined {
    for (const { life, text } of this.#calls) if (life.isAlive) return text;
    return undefined;
  }

  stop(): void {
    this.#isOver = true;
  }

  /** Starts a node for the first time. This can happen before it is added as a member, or long afterwards. */
  install(id: NodeId): void {
    const host = this.#world.host(id);
    if (!host.hasStarted) this.#world.scheduler.after(id < 'e' ? 0 : 800, () => host.start());
  }

  /** Starts a cluster change, which counts towards coverage once it takes effect. Returns false if no node is running. */
  begin(fault: OperatorFault): boolean {
    if (!this.#world.hosts.some(({ node }) => node !== undefined)) return false;
    void this.#change(fault, describeFault(fault)).then((isDone) => {
      if (isDone) this.#world.count(`fault: ${fault.kind}`);
    });
    return true;
  }

  #change(fault: OperatorFault, text: string): Promise<boolean> {
    switch (fault.kind) {
      case 'add':
        this.install(fault.node);
        return this.#call(text, ({ members }) => members.add(memberOf(fault.node, fault.votes)));
      case 'remove':
        return this.#remove(fault.node, text, ({ members }) => members.remove(fault.node, { force: fault.force }));
      case 'replace':
        return this.#replace(fault, text);
      case 'promote':
        return this.#addAndPromote(fault.node, text);
      case 'setAddress':
        return this.#call(text, ({ members }) => members.setAddress(fault.node, fault.address));
      case 'setConcurrency':
        return this.#call(text, (node) => node.setConcurrency(fault.concurrency));
      case 'reinstall':
        return this.#reinstall(fault, text);
    }
  }

  async #replace({ by, force, node }: Extract<OperatorFault, { kind: 'replace' }>, text: string): Promise<boolean> {
    const isMember = (id: NodeId): boolean => this.#world.log.model?.isMember(id) === true;
    if (!isMember(node) || isMember(by)) return false;
    this.install(by);
    return await this.#remove(node, text, ({ members }) =>
      members.all.some(({ id }) => id === by) ? undefined : members.replace(node, { id: by }, { force }),
    );
  }

  async #addAndPromote(id: NodeId, text: string): Promise<boolean> {
    if (this.#world.log.model?.isMember(id) !== false) return false;
    this.install(id);
    // Both calls use the same node, because another node may not know about the new learner yet.
    const host = this.#world.clients.someHost();
    const isAdded = await this.#call(`${text}: add`, ({ members }) => members.add(memberOf(id, false)), host);
    return isAdded && (await this.#call(text, ({ members }) => members.promote(id), host));
  }

  /** Removes a node, and adds it again with an empty disk. Its former incarnation must no longer count (H76). */
  async #reinstall(
    { downMs, node: id }: Extract<OperatorFault, { kind: 'reinstall' }>,
    text: string,
  ): Promise<boolean> {
    const { scheduler } = this.#world;
    const host = this.#world.host(id);
    if (!host.hasStarted) return false;
    if (!(await this.#remove(id, `${text}: remove`, ({ members }) => members.remove(id)))) return false;
    await new Promise<void>((resolve) => scheduler.after(wipeAfterMs, resolve));
    if (this.#isOver || !this.#world.incarnations.mayLose(host)) return false;
    host.forget();
    scheduler.after(downMs, () => host.start());
    return await this.#call(`${text}: add`, ({ members }) => members.add({ id }));
  }

  /** Makes a call that removes a node, unless too many other nodes have lost their data. */
  async #remove(id: NodeId, text: string, begin: Call): Promise<boolean> {
    const end = this.#world.incarnations.beginRemoval([id]);
    const isDone = end !== undefined && (await this.#call(text, begin));
    // End the removal only on success. After a failed call, its entry may still be committed, so the node must still count as leaving.
    if (isDone) end();
    return isDone;
  }

  /** Asks the leader to promote all learners, because every member must vote by the end of the run. */
  promoteLearners(): void {
    const { hosts, log } = this.#world;
    const leader = hosts.find(({ node }) => node?.status === 'leading');
    for (const { id, votes } of log.model?.members ?? []) {
      if (votes !== false || leader === undefined || this.#promoting.has(id)) continue;
      this.#promoting.add(id);
      void this.#call(`promote ${id}`, ({ members }) => members.promote(id), leader).then(() =>
        this.#promoting.delete(id),
      );
    }
  }

  /** Calls a node. Resolves to true if the call succeeds. */
  async #call(text: string, begin: Call, host = this.#world.clients.someHost()): Promise<boolean> {
    const world = this.#world;
    if (host?.life === undefined || host.node === undefined) return false;
    const called = begin(host.node);
    if (called === undefined) return false;
    const call = { life: host.life, text: `${text} at ${host.id}` };
    this.#calls.add(call);
    try {
      await called;
      world.note(`done: ${call.text}`);
      return true;
    } catch (error) {
      world.note(`${call.text}: ${String(error)}`);
      if (isPaxakosError(error, 'PAXAKOS_MEMBERS')) world.count('a membership change is refused');
      else if (!(error instanceof AppendError) && call.life.isAlive)
        world.reportViolation('members', `${call.text}: ${String(error)}`);
      return false;
    } finally {
      this.#calls.delete(call);
    }
  }
}

function memberOf(id: NodeId, votes: boolean): { readonly id: NodeId; readonly votes?: false } {
  return votes ? { id } : { id, votes };
}
