// Goal: the jobs of a handler raise the format of the state as they did in earlier releases, so that a stored log replays to the same state.
// Method: one table, without a node.
import test from 'ava';
import { type HandlerContext, HandlerJobs } from '../src/state/combined/handler-jobs.ts';
import { MapTable } from '../src/state/table/map-table.ts';

test('H121: the first job of a handler enters format 6, and the first one with a group format 9', (t) => {
  const table = new MapTable();
  const jobs = new HandlerJobs(table);
  const formats = [{}, { group: 'g' }].map((options, at) => {
    const own = { apply: (_: never, { plan }: HandlerContext) => plan('mail', `${at}`, options) };
    jobs.apply(own as never, { id: `${at}`, type: 'act' }, { round: at + 1 } as never);
    return table.format;
  });
  t.deepEqual(formats, [6, 9]);
});
