import type { Member, NodeInfo } from '../../contracts/index.ts';
import type { Roles } from '../message-router.ts';
import type { SharedState } from '../state/shared-state.ts';
import type { DurableRecord } from '../terms/durable-record.ts';

/**
 * Runs the parts of the protocol (roles) that a node needs at startup: founding, joining, rejoining and the first exchange of progress. Once the
 * node votes in its cluster, `run` skips them.
 */
export class Startup {
  readonly #shared: SharedState;
  readonly #roles: Roles;
  /** The nodes that this node was sending to when the startup work last finished; `undefined` until then. */
  #doneFor: readonly NodeInfo[] | undefined;
  #hasComparedOptions = false;

  constructor(shared: SharedState, roles: Roles) {
    this.#shared = shared;
    this.#roles = roles;
  }

  /** Restores what the storage contains about the founding of the cluster. */
  replay(records: readonly DurableRecord[]): void {
    for (const record of records) {
      if (record.type === 'bind') this.#roles.founder.restore(record.founding);
      if (record.type === 'late') this.#roles.joining.restore(record.cluster);
    }
  }

  /**
   * Continues the startup work, unless it has finished. Must be called on each step. The work begins again if this node no longer votes, is no
   * longer a member, or has a different set of peers.
   */
  run(): void {
    const { audience, isMember, participation } = this.#shared;
    const { founder, joining, progress, rejoining } = this.#roles;
    const isOutside = participation.type === 'passive' || isMember === false || rejoining.isReturning;
    if (!isOutside && this.#doneFor === audience) return;
    joining.check();
    founder.sendFounding(false);
    rejoining.ask(joining.isLate);
    progress.ask(isOutside);
    if (!progress.hasContact) return;
    if (!this.#hasComparedOptions) this.#compareOptions();
    if (this.#hasComparedOptions) this.#doneFor = this.#shared.audience;
  }

  /**
   * Emits a `difference` event if the `members` or `concurrency` option differs from the log, which takes precedence (H75). Does nothing until this
   * node has caught up, because until then it may know only former members.
   */
  #compareOptions(): void {
    const { learner, effects, participation, settings, window } = this.#shared;
    if (participation.type !== 'active' || window.applied < learner.committed || this.#roles.fetcher.behind) return;
    this.#hasComparedOptions = true;
    const report = (reason: string): void => effects.emit({ type: 'difference', reason, isHarmless: true });
    const { members, concurrency = window.concurrency } = settings.initial;
    const [named, logged] = [textOf(members), textOf(window.members)];
    if (named !== logged) report(`the members option lists ${named}; the log lists ${logged}`);
    if (concurrency !== window.concurrency)
      report(`the concurrency option is ${concurrency}; the log sets ${window.concurrency}`);
  }

  privateFields(): object {
    return [this.#doneFor, { hasComparedOptions: this.#hasComparedOptions }];
  }
}

function textOf(members: readonly Member[]): string {
  const describe = ({ id, address, votes }: Member): string =>
    `${id}${address === undefined ? '' : ` (${address})`}${votes === false ? ' (learner)' : ''}`;
  return members.map(describe).sort().join(', ');
}
