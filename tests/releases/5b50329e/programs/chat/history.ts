import { applyWith, type LogEntry, type State } from 'paxakos';
import { z } from 'zod';

export interface Said {
  readonly author: string;
  readonly text: string;
}

export interface Message extends Said {
  /** The position in the history, from 1. It is the same on every node. */
  readonly number: number;
}

export type Say = LogEntry<'say', Said, void>;

/** The chat prints the messages, so they must not hold commands for the terminal. */
const printable = z.string().regex(/^\P{Cc}*$/u, 'must not contain control characters');
export const said: z.ZodType<Said> = z.object({ author: printable.max(64), text: printable.min(1).max(2_000) });

const messagesMax = 1_000;

/** The last messages. Every node applies the same entries in the same order, so every node has the same history. */
export class History implements State<Say, readonly Message[]> {
  readonly #messages: Message[];

  constructor(messages: readonly Message[] = []) {
    this.#messages = [...messages];
  }

  readonly apply: State<Say>['apply'] = applyWith<Say>({
    say: ({ author, text }) => {
      this.#messages.push({ number: (this.#messages.at(-1)?.number ?? 0) + 1, author, text });
      if (this.#messages.length > messagesMax) this.#messages.shift();
    },
  });

  after(number: number): readonly Message[] {
    return this.#messages.filter((message) => message.number > number);
  }

  freeze(): readonly Message[] {
    return [...this.#messages];
  }
}
