import assert from 'node:assert/strict';
import type { NodeContext } from '@paxakos/simulator';
import { type DecoratedState, tablesOf } from './decorated-state.ts';
import type { WatchedNode } from './decoration-watch.ts';

/** In some runs, the first founder reads only older formats, until one of its restarts upgrades it. */
export class OlderMember {
  /** True if the run has, or has had, an older member. */
  isMixed = false;
  #id: string | undefined;
  #isOlder = false;
  /** True while the older member has always been a member, so that no newer format may be in use. */
  #holdsBack = false;
  /** The highest version of a format that the older member reads: that of release 0.3, 0.4, 0.5 or 0.6. */
  #version = 3;
  readonly #mixedShare: number;

  constructor(mixedShare: number) {
    this.#mixedShare = mixedShare;
  }

  /** Returns the `formatVersionMax` of a node that starts. */
  formatVersionMax({ id, random }: NodeContext): number | undefined {
    if (this.#id === undefined) {
      this.#id = id;
      const drawn = random.next();
      this.isMixed = this.#isOlder = this.#holdsBack = drawn < this.#mixedShare;
      this.#version = [3, 4, 7, 8][Math.floor((4 * drawn) / this.#mixedShare)] ?? 8;
    } else if (id === this.#id && random.chance(0.5)) this.#isOlder = this.#holdsBack = false;
    return id === this.#id && this.#isOlder ? this.#version : undefined;
  }

  /** The testbed lists only the changes of its own entries. Those of an operator, such as `members.replace`, show on the nodes. */
  checkState(state: DecoratedState, nodes: Iterable<WatchedNode>): void {
    const isListed = (ids: readonly string[]): boolean => ids.length === 0 || ids.includes(this.#id as string);
    this.#holdsBack &&=
      isListed(state.own.testbed.freeze().members) &&
      [...nodes].every(({ node }) => isListed(node.members.all.map(({ id }) => id)));
    const { format } = tablesOf(state).maps;
    assert(
      !this.#holdsBack || format <= this.#version,
      `the maps have format ${format}, which ${this.#id} cannot read`,
    );
  }
}
