import type { Member, NodeId, RoundNum } from '@paxakos/core/contracts';
import type { SnapshotImage, StateReport } from '@paxakos/core/internal/protocol';

/** A snapshot with its frozen state. */
export interface LogSnapshot extends SnapshotImage {
  readonly state: Uint8Array;
}

/**
 * A state that contains only the members. Its entries are commands: `+d` adds node `d`, `?d` adds it as a learner, and `-d`
 * removes it. `~cd` replaces node `c` with `d`, which may have been a learner. `=5` sets the window to 5 rounds.
 */
export class LogState {
  round: RoundNum = 0;
  members: readonly Member[];

  constructor(members: readonly Member[]) {
    this.members = members;
  }

  /** Applies an entry. Returns a report if the entry changes the members or the window. */
  apply(text: string): StateReport | undefined {
    this.round += 1;
    if (text.startsWith('=')) return { round: this.round, concurrency: Number(text.slice(1)) };
    const members = this.#membersAfter(text);
    if (members === undefined) return undefined;
    this.members = members;
    return { round: this.round, members };
  }

  #membersAfter([command, first, second]: string): readonly Member[] | undefined {
    const others = (id: NodeId): readonly Member[] => this.members.filter((member) => member.id !== id);
    if (first === undefined) return undefined;
    switch (command) {
      case '+':
        return [...others(first), { id: first }];
      case '?':
        return [...others(first), { id: first, votes: false }];
      case '-':
        return others(first);
      case '~':
        return second === undefined ? undefined : [...others(second).filter(({ id }) => id !== first), { id: second }];
      default:
        return undefined;
    }
  }

  freeze(): Uint8Array {
    return new TextEncoder().encode(JSON.stringify([this.round, this.members]));
  }

  static thaw(bytes: Uint8Array): LogState {
    const [round, members] = JSON.parse(new TextDecoder().decode(bytes)) as [RoundNum, readonly Member[]];
    const state = new LogState(members);
    state.round = round;
    return state;
  }
}
