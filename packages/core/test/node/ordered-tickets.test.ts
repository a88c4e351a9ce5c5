// Goal: a ticket that names a predecessor takes effect only in its turn, also after a snapshot (H123). Method: tickets in a session table.
import test from 'ava';
import { SessionTable } from '../../src/node/apply/session-table.ts';

/** Returns the numbers that take effect. Each ticket is `[number, predecessor, settled]`. */
function effects(
  tickets: readonly (readonly [number, (number | undefined)?, number?])[],
  snapshots: boolean,
): number[] {
  let table = new SessionTable();
  return tickets.flatMap(([number, predecessor, settled = 0], at) => {
    const follows = predecessor === undefined ? {} : { follows: number - predecessor };
    const ticket = { session: 'ab'.repeat(16), since: 0, number, settled, keepsOutcome: false, ...follows };
    if (snapshots) table = new SessionTable(table.freeze());
    if (!table.admits(ticket, at + 1) || !table.isInOrder(ticket)) return [];
    table.add(ticket, at + 1, undefined);
    return [number];
  });
}

for (const snapshots of [false, true]) {
  const title = (text: string): string => `tickets${snapshots ? ' between snapshots' : ''}: ${text}`;

  test(`H123 ${title('an entry before its predecessor is skipped, and its next copy takes effect')}`, (t) => {
    t.deepEqual(effects([[2, 1], [1], [3, 2], [2, 1], [2, 1], [3, 2]], snapshots), [1, 2, 3]);
  });

  test(`H123 ${title('an entry that was given up takes no effect after a later one')}`, (t) => {
    t.deepEqual(effects([[1], [3, 1], [2, 1]], snapshots), [1, 3]);
    t.deepEqual(effects([[2, undefined, 1], [1], [3, 2, 1]], snapshots), [2, 3]);
  });
}
