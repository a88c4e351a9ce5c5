// Transfers: leaders hand their leadership over at random times during the faults. The other checkers must find nothing wrong, and a
// transfer may fail only with its documented errors.
import { isPaxakosError } from '@paxakos/core';
import type { DecorationWatch, WatchedNode } from './decoration-watch.ts';

const codes: readonly string[] = ['PAXAKOS_LOST', 'PAXAKOS_TRANSFER', 'PAXAKOS_INVALID'];

/** The probability that a leader begins a transfer at one look. A transfer then begins about every 2.5 s. */
const transferChance = 0.01;

/** Transfers the leadership, as an additional fault. */
export class TransferWatch implements DecorationWatch {
  look({ node, context }: WatchedNode): void {
    const { count, id, isHealed, random, reportViolation } = context;
    if (node.status !== 'leading' || isHealed() || !random.chance(transferChance)) return;
    const to = random.pick([undefined, ...node.members.all.map((member) => member.id)]);
    node.leadership.transfer(to).then(
      (successor) => {
        if (to !== undefined && successor !== to) reportViolation(`transfers: ${successor} leads instead of ${to}`);
        if (successor !== id) count('the leadership is transferred');
      },
      (error: unknown) => {
        if (isPaxakosError(error) && codes.includes(error.code)) count('a transfer fails');
        else reportViolation(`transfers: ${String(error)}`);
      },
    );
  }
}
