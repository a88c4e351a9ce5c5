// The member module of the tests of limits. The caller chooses the size of each result and outcome.

import type { MemberClient } from '../../src/client/connect.ts';
import { applyWith, defineMember, type LogEntry } from '../../src/index.ts';

type Fields = { outcomeBytes: number; padding: string };
type Turn = LogEntry<'turn', Fields, string> | LogEntry<'report', Fields, string>;

/** The number of times that `page` has run on this thread. */
export const runs = { count: 0 };

function shelf(turns = 0) {
  const next = ({ outcomeBytes }: Fields): string => `${++turns}`.padEnd(outcomeBytes);
  return {
    apply: applyWith<Turn>({ turn: next, report: next }),
    freeze: () => turns,
  };
}

/** An entry with a large outcome has a type of its own. */
export const turn = (outcomeBytes = 0, entryBytes = 0): Turn => ({
  id: crypto.randomUUID(),
  type: outcomeBytes > 0 ? 'report' : 'turn',
  outcomeBytes,
  padding: 'x'.repeat(entryBytes),
});

export const member = defineMember({
  state: { create: () => shelf(), thaw: (turns: number) => shelf(turns) },
  maps: { goods: true, beats: true },
  queries: {
    page(state, { bytes = 0 }: { key?: unknown; bytes?: number }) {
      runs.count += 1;
      return { turns: state.freeze(), text: 'x'.repeat(bytes) };
    },
  },
});

type Calls = 'query' | 'watch' | 'maps' | 'locks' | 'elections' | 'presence' | 'schedules';

/** A client, a replica or a member. */
export type Caller = Pick<MemberClient<typeof member>, Calls> & {
  append(entry: Turn): Promise<{ readonly round: number; applied(): Promise<string> }>;
};
