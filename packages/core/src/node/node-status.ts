import type { PaxakosEvent, Status } from '../contracts/index.ts';
import type { Protocol } from '../protocol/index.ts';
import type { LeaderWatch } from './health/leader-watch.ts';
import type { Newcomers } from './members/newcomers.ts';

/** The parts of a node that its status depends on, or that learn of a change. */
export interface NodeStatusParts {
  readonly protocol: Protocol;
  readonly newcomers: Newcomers;
  readonly likelyLeader: LeaderWatch;
  readonly isStarted: boolean;
  emit(event: PaxakosEvent): void;
}

/** Derives the status of a node from that of the protocol, and emits `statusChange`. */
export class NodeStatus {
  current: Status = 'following';
  readonly #core: NodeStatusParts;
  #isCutOff = false;
  /** True if the log has listed this node at any time since its start. */
  #wasListed = false;

  constructor(core: NodeStatusParts) {
    this.#core = core;
  }

  /** True if this node has been a member, and is none now. After a restart, a stored promise proves that it has been a voter. */
  get isRemoved(): boolean {
    const { acceptor, founding, isMember, self } = this.#core.protocol.view;
    if (isMember !== false || this.#core.newcomers.isJoining) return false;
    return (
      this.#wasListed || acceptor.promised !== undefined || founding?.members.some(({ id }) => id === self.id) === true
    );
  }

  /** Call it after each batch of inputs. */
  refresh(): void {
    this.derive();
    this.#wasListed ||= this.#core.protocol.view.isMember === true;
    this.#core.likelyLeader.refresh(this.current);
  }

  reportCutOff(isCutOff: boolean): void {
    this.#isCutOff = isCutOff;
    this.derive();
  }

  /** Sets a status that the protocol can no longer change. */
  end(status: 'failed' | 'stopped'): void {
    this.#set(status);
  }

  /** Takes over the status of the protocol. */
  derive(): void {
    if (this.current === 'failed' || this.current === 'stopped' || !this.#core.isStarted) return;
    const { status } = this.#core.protocol;
    // Only a leading or following node becomes `cutOff`. A lagging node keeps its status, because it can catch up without reaching a majority.
    this.#set(this.#isCutOff && (status === 'leading' || status === 'following') ? 'cutOff' : status);
  }

  #set(to: Status): void {
    const from = this.current;
    if (from === to) return;
    this.current = to;
    this.#core.likelyLeader.refresh(this.current);
    this.#core.emit({ type: 'statusChange', from, to });
  }
}
