// Goal: the table never accepts a request twice, in whatever order copies, cancellations and answers arrive. The size of the table
// is limited.
// Method: random calls, whose results are compared with a simple model.
import { stepCounter } from '@paxakos/testing';
import test from 'ava';
import * as fc from 'fast-check';
import { RequestTable } from '../src/request-table.ts';

type Step =
  | { readonly type: 'take' | 'look' | 'refuse' | 'answer' | 'release'; readonly id: number }
  | { readonly type: 'wait'; readonly ms: number };

const step: fc.Arbitrary<Step> = fc.oneof(
  fc.record({
    type: fc.constantFrom('take' as const, 'take' as const, 'look' as const, 'refuse' as const, 'answer' as const),
    id: fc.integer({ min: 1, max: 12 }),
  }),
  fc.record({ type: fc.constant('release' as const), id: fc.integer({ min: 1, max: 12 }) }),
  fc.record({ type: fc.constant('wait' as const), ms: fc.integer({ min: 1, max: 60 }) }),
);

test('H52: RequestTable: accepts a request at most once, and never after it was refused or forgotten', async (t) => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 120 }), fc.integer({ min: 1, max: 6 }), (steps, requestsMax) => {
      const table = new RequestTable<string>(requestsMax, 50);
      const taken = new Set<number>();
      const closed = new Set<number>();
      const answers = new Map<number, string>();
      let now = 0;
      for (const one of steps) {
        if (one.type === 'wait') now += one.ms;
        else if (one.type === 'release') table.release(one.id, now);
        else if (one.type === 'answer') {
          if (!taken.has(one.id) || answers.has(one.id)) continue;
          table.answer(one.id, `done ${one.id}`, now);
          answers.set(one.id, `done ${one.id}`);
        } else {
          const { id, type } = one;
          const state =
            type === 'take' ? table.take(id, now) : type === 'look' ? table.look(id) : table.refuse(id, 'refused', now);
          switch (state.type) {
            case 'take':
              if (taken.has(id) || closed.has(id)) return false;
              taken.add(id);
              break;
            case 'answered':
              if (type === 'refuse' && !taken.has(id) && !answers.has(id)) answers.set(id, 'refused');
              if (state.answer !== answers.get(id)) return false;
              closed.add(id);
              break;
            case 'forgotten':
              closed.add(id);
              break;
            case 'working':
              if (!taken.has(id) || answers.has(id)) return false;
              break;
            case 'missing':
            case 'full':
              if (taken.has(id) || answers.has(id)) return false;
          }
        }
        if (table.size > requestsMax) return false;
        if (table.working !== [...taken].filter((id) => !answers.has(id)).length) return false;
      }
      return true;
    }),
    { numRuns: 2_000 },
  );
  t.pass();
});

test('RequestTable: never forgets a request in progress, and accepts no new request if the table is full', (t) => {
  const table = new RequestTable<string>(2, 50);
  t.deepEqual(table.take(5, 0), { type: 'take' });
  t.deepEqual(table.take(6, 0), { type: 'take' });
  t.deepEqual(table.take(7, 0), { type: 'full' });
  table.release(100, 1_000);
  t.deepEqual(table.take(5, 1_000), { type: 'working' });
  table.answer(5, 'done', 1_000);
  t.deepEqual(table.take(101, 1_000), { type: 'take' });
  t.deepEqual(table.take(5, 1_000), { type: 'forgotten' });
});

test('RequestTable: keeps an answer until the sender has it or rememberMs has elapsed', (t) => {
  const table = new RequestTable<string>(10, 50);
  for (const id of [1, 2, 3]) table.take(id, 0);
  for (const id of [1, 2, 3]) table.answer(id, `done ${id}`, 10);
  table.release(2, 20);
  t.deepEqual(table.look(1), { type: 'forgotten' });
  t.deepEqual(table.look(2), { type: 'answered', answer: 'done 2' });
  table.release(2, 70);
  t.deepEqual(table.look(2), { type: 'forgotten' });
  t.deepEqual(table.look(4), { type: 'missing' });
  t.is(table.size, 0);
});

for (const floor of [4, 1_000, Number.POSITIVE_INFINITY])
  test(`RequestTable: a floor of ${floor} reports each answer and each request in progress that it passes, once`, (t) => {
    const [forgotten, passed]: [string[], number[]] = [[], []];
    const table = new RequestTable<string>(10, 50, (answer) => forgotten.push(answer));
    for (const id of [3, 2, 1, 2_000]) table.take(id, 0);
    table.answer(1, 'first', 0);
    for (const each of [2, 3, floor, floor, 3]) table.release(each, 0, (id) => passed.push(id));
    t.deepEqual([forgotten, passed], [['first'], floor < 2_000 ? [2, 3] : [2, 3, 2_000]]);
    t.deepEqual(table.look(3), { type: 'working' });
    table.answer(3, 'late', 0);
    t.deepEqual([forgotten, table.take(3, 0), table.size], [['first', 'late'], { type: 'forgotten' }, 2]);
  });

test.serial('RequestTable: a step of the floor costs no more beside 10,000 requests than beside 100', async (t) => {
  const stepsOf = stepCounter(['/packages/requests/build/src/']);
  const costs: number[] = [];
  for (const count of [100, 10_000]) {
    const table = new RequestTable<string>(count, 50);
    for (let id = 0; id < count; id += 1) table.refuse(id, 'refused', 0);
    costs.push(
      await stepsOf(async () => {
        for (let floor = 1; floor <= 50; floor += 1) table.release(floor, 0);
      }),
    );
    t.is(table.size, count - 50);
  }
  t.true((costs[0] as number) > 0 && (costs[1] as number) <= (costs[0] as number) * 1.5, String(costs));
});
