// Goal: a new leader never drops an entry that may be committed. It drops a rejected entry whenever that is safe. Method: random
// promises for one round, and a simple model that looks at every majority.
import test from 'ava';
import * as fc from 'fast-check';
import type { CoordNum, Proposal } from '../../src/contracts/index.ts';
import { RoundSet } from '../../src/protocol/collections/round-set.ts';
import { chooseEntry } from '../../src/protocol/lead/choose-entry.ts';
import { Mandate } from '../../src/protocol/lead/mandate.ts';
import { entryOf, textOf } from './support/entries.ts';

const round = 1;
const number = (counter: number): CoordNum => ({ counter, node: 'z', life: 'Z1' });

/**
 * The promise of a member: `undefined` if the member has not promised, 0 if its promise reports no accepted proposal, or else the
 * counter of the reported proposal.
 */
type Report = number | undefined;

/**
 * Returns the entry that was proposed under the coordination number with this counter (P4). In these tests, it is `x` for even
 * counters, and `y` for odd ones.
 */
const textUnder = (counter: number): string => (counter % 2 === 0 ? 'x' : 'y');

function mandateOf(reports: readonly Report[]): Mandate {
  const mandate = new Mandate(number(100), new RoundSet(), 0);
  for (const [index, counter] of reports.entries()) {
    if (counter === undefined) continue;
    const voter = `${index}`;
    const accepted: Proposal[] =
      counter === 0 ? [] : [{ round, number: number(counter), entry: entryOf(textUnder(counter)) }];
    mandate.report(voter, accepted);
    mandate.coverage.add(voter, voter, round, round);
  }
  return mandate;
}

/** Returns each majority whose members have all promised, as a list of their reports. */
function majoritiesOf(reports: readonly Report[]): number[][] {
  const majorities: number[][] = [];
  for (let set = 0; set < 2 ** reports.length; set += 1) {
    const chosen = reports.filter((_, index) => (set & (1 << index)) !== 0);
    const promised = chosen.filter((report) => report !== undefined);
    if (promised.length === chosen.length && chosen.length * 2 > reports.length) majorities.push(promised);
  }
  return majorities;
}

const members = fc.array(fc.option(fc.integer({ min: 0, max: 5 }), { nil: undefined }), { minLength: 1, maxLength: 6 });

test('P4, H84: a leader proposes an entry that a majority of promises permits, and avoids a rejected one if it can', async (t) => {
  const property = fc.property(members, fc.constantFrom(undefined, 'x', 'y'), (reports, rejected) => {
    const majorities = majoritiesOf(reports);
    fc.pre(majorities.length > 0);
    const ids = reports.map((_, index) => `${index}`);
    const epoch = { from: 1, members: ids.map((id) => ({ id })), incarnations: new Map(ids.map((id) => [id, id])) };
    const chosen = chooseEntry(
      mandateOf(reports),
      epoch,
      round,
      rejected === undefined ? undefined : entryOf(rejected),
    );
    const text = chosen && textOf(chosen.entry);
    // If a majority reports no accepted proposal, the leader may propose any entry.
    const isFree = majorities.some((numbers) => Math.max(...numbers) === 0);
    const isPermitted = majorities.some((numbers) => text === textUnder(Math.max(...numbers)));
    t.true(isFree || isPermitted, `${text} does not follow from ${reports.join()}`);
    if (chosen !== undefined) t.is(chosen.isRepeated, !isFree);
    const reportsRejected = (counter: number): boolean => counter > 0 && textUnder(counter) === rejected;
    if (text !== undefined && text === rejected)
      t.true(
        majorities.every((numbers) => numbers.some(reportsRejected)),
        `${text} could be dropped: ${reports.join()}`,
      );
  });
  await fc.assert(property, { numRuns: 5_000 });
});
