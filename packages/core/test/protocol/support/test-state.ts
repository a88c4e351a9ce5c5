import type { Member, RoundNum } from '../../../src/contracts/index.ts';
import type { Entry } from '../../../src/contracts/message.ts';
import type { SnapshotImage, StateReport } from '../../../src/protocol/index.ts';
import { textOf } from './entries.ts';

/** A snapshot with its frozen state. */
export interface TestSnapshot extends SnapshotImage {
  readonly state: Uint8Array;
}

/** A state that keeps the text of each entry. Some entries change the members or the window. */
export class TestState {
  round: RoundNum = 0;
  /** The text of each applied entry, from round 1 on. */
  texts: string[] = [];
  members: readonly Member[];
  concurrency: number;

  constructor(members: readonly Member[], concurrency: number) {
    this.members = members;
    this.concurrency = concurrency;
  }

  /** Applies one entry. Returns a report if the entry changes the members or the window. */
  apply(round: RoundNum, entry: Entry): StateReport | undefined {
    if (round !== this.round + 1) throw new Error(`P12: round ${round} applied after ${this.round}`);
    this.round = round;
    const text = textOf(entry);
    this.texts.push(text);
    const command = text.split('#')[0] as string;
    if (entry.kind !== 'application' || !this.#change(command)) return undefined;
    return command[0] === '=' ? { round, concurrency: this.concurrency } : { round, members: this.members };
  }

  #change(command: string): boolean {
    const argument = command.slice(1);
    const isMember = this.members.some(({ id }) => id === argument);
    switch (command[0]) {
      case '+':
        if (isMember) return false;
        this.members = [...this.members, { id: argument }];
        return true;
      case '-':
        if (!isMember || this.members.length === 1) return false;
        this.members = this.members.filter(({ id }) => id !== argument);
        return true;
      case '~':
        if (!this.members.some(({ id }) => id === command[1])) return false;
        if (this.members.some(({ id }) => id === command[2])) return false;
        this.members = this.members.map((member) => (member.id === command[1] ? { id: command[2] as string } : member));
        return true;
      case '!':
        this.members = argument.split('').map((id) => ({ id }));
        return true;
      case '=':
        if (this.concurrency === Number(argument)) return false;
        this.concurrency = Number(argument);
        return true;
      default:
        return false;
    }
  }

  freeze(): Uint8Array {
    const { round, texts, members, concurrency } = this;
    return new TextEncoder().encode(JSON.stringify({ round, texts, members, concurrency }));
  }

  static thaw(bytes: Uint8Array): TestState {
    const { round, texts, members, concurrency } = JSON.parse(new TextDecoder().decode(bytes)) as TestState;
    const state = new TestState(members, concurrency);
    state.round = round;
    state.texts = texts;
    return state;
  }
}
