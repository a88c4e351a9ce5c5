// Goal: the number of waiting appends and the size of the window do not affect the time that an append, a message or a timer
// takes. Method: count the steps of the protocol, first with few waiting appends or open rounds, and then with many.
import test, { type ExecutionContext } from 'ava';
import { countSteps } from '../../protocol/support/count-steps.ts';
import { World } from '../../protocol/support/world.ts';

/** Fails if `many` items need over 30 % more steps than `few`. A small increase is normal, because larger trees are searched. */
function isBounded(t: ExecutionContext, stepsWith: (count: number) => readonly number[], few: number, many: number) {
  const small = stepsWith(few);
  const large = stepsWith(many);
  const text = `${small.join()} steps with ${few}, ${large.join()} with ${many}`;
  for (const [index, steps] of large.entries()) t.true(steps <= (small[index] as number) * 1.3, text);
}

const texts = (count: number): string => Array.from({ length: count }, (_, index) => `w${index}`).join(' ');

/** Returns the number of steps until all nodes have applied an append, and the number of steps in the next 100 ms. */
function stepsOf(world: World): readonly number[] {
  const append = countSteps(() => {
    world.append('a', 'y');
    world.run();
  });
  return [append, countSteps(() => world.runFor(100))];
}

test('leader: the work does not grow with the number of appends waiting for a later round', (t) => {
  const stepsWith = (waiting: number): readonly number[] => {
    const world = World.led('a', { founders: 'abc' });
    const [key = 0] = world.append('a', texts(waiting), { rounds: { from: 1_000_000, to: Number.MAX_SAFE_INTEGER } });
    const steps = stepsOf(world);
    const abandon = countSteps(() => world.node('a').feed({ type: 'abandon', key: key + waiting - 1 }));
    return [...steps, abandon];
  };
  isBounded(t, stepsWith, 100, 10_000);
});

test('leader: the work does not grow with the number of appends waiting while a gap holds up the window', (t) => {
  const stepsWith = (waiting: number): readonly number[] => {
    const world = World.led('a', { founders: 'abc', concurrency: 8 });
    // Three of these appends get a round. The others wait until further appends have filled the earlier rounds.
    world.append('a', texts(waiting), { rounds: { from: 7, to: Number.MAX_SAFE_INTEGER } });
    world.run();
    const steps = [...stepsOf(world), ...stepsOf(world)];
    t.is(world.node('a').protocol.view.learner.committed, 3);
    return steps;
  };
  isBounded(t, stepsWith, 100, 10_000);
});

test('leader: the work does not grow with the number of appends whose last attempt has failed', (t) => {
  const stepsWith = (waiting: number): readonly number[] => {
    const world = World.led('a', { founders: 'abc', concurrency: 1_200 });
    world.checker.idle = true;
    world.partition('a', 'bc');
    world.append('a', texts(waiting));
    world.runFor(10_000);
    t.is(world.settlements.size, waiting + 1);
    return [countSteps(() => world.append('a', 'y'))];
  };
  isBounded(t, stepsWith, 10, 1_000);
});

test('follower: the work per message does not grow with the number of appends awaiting answers from other nodes', (t) => {
  const stepsWith = (waiting: number): readonly number[] => {
    const world = World.led('a', { founders: 'abcde' });
    const [key = 0] = world.append('b', texts(waiting), { leadership: 'check', rounds: { from: 9, to: 9 } });
    world.lose();
    const progress = { type: 'progress', committed: 1, retained: 1, reply: false } as const;
    const answer = countSteps(() => world.forge('c', 'b', progress));
    const abandon = countSteps(() => world.node('b').feed({ type: 'abandon', key: key + waiting - 1 }));
    t.is(world.settlements.size, 2);
    world.forge('d', 'b', progress);
    t.is(world.settlements.size, waiting + 1);
    return [answer, abandon];
  };
  isBounded(t, stepsWith, 100, 10_000);
});

test('leader: if all waiting appends must fail, each step rejects only a limited number of them', (t) => {
  const endings: readonly ((world: World) => void)[] = [
    (world) => world.wake(world.now + 2_000),
    (world) => world.forge('b', 'a', { type: 'prepare', number: { counter: 9, node: 'b', life: 'B1' }, from: 2 }),
  ];
  for (const [index, end] of endings.entries()) {
    const stepsWith = (waiting: number): readonly number[] => {
      const world = World.led('a', { founders: 'abc' });
      const keys = world.append('a', texts(waiting), { rounds: { from: 1_000_000, to: Number.MAX_SAFE_INTEGER } });
      // After this step, the last append has not failed yet. It is then abandoned, and must fail only once.
      const steps = countSteps(() => end(world));
      const last = keys.at(-1) as number;
      t.false(world.settlements.has(last));
      world.node('a').feed({ type: 'abandon', key: last });
      world.runFor(100);
      const codes = keys.map((key) => {
        const settlement = world.settlements.get(key);
        return settlement?.type === 'failed' ? settlement.failure.code : undefined;
      });
      t.is(codes.pop(), 'aborted');
      t.deepEqual([...new Set(codes)], [index === 0 ? 'noQuorum' : 'lost']);
      return [steps];
    };
    isBounded(t, stepsWith, 1_000, 5_000);
  }
});

test('follower: the work for a commit after a gap does not grow with the size of the window', (t) => {
  const stepsWith = (rounds: number): readonly number[] => {
    const world = World.led('a', { founders: 'abc', concurrency: rounds * 2 });
    world.checker.idle = true;
    // Node c misses the entry of round 2, but learns all later ones.
    world.loses = (_, to, { type }) => to === 'c' && type !== 'commit' && type !== 'propose';
    const lost = world.append('a', 'lost');
    world.lose(({ to }) => to === 'c');
    world.run();
    world.lose();
    t.deepEqual(
      lost.map((key) => world.roundOf(key)),
      [2],
    );
    world.append('a', texts(rounds));
    world.run();
    const { learner } = world.node('c').protocol.view;
    t.is(learner.committed, 1);
    t.is(learner.greatest, rounds + 2);
    world.append('a', 'y');
    world.deliverAll('propose', 'a', 'b');
    world.deliverAll('propose', 'a', 'c');
    world.deliverAll('acceptance', 'b', 'a');
    const commit = countSteps(() => world.deliverAll('commit', 'a', 'c'));
    t.is(learner.greatest, rounds + 3);
    const tick = countSteps(() => world.node('c').feed({ type: 'time' }));
    return [commit, tick];
  };
  isBounded(t, stepsWith, 100, 5_000);
});

test('leader: the work per message or timer does not grow with the number of open rounds', (t) => {
  const stepsWith = (rounds: number): readonly number[] => {
    const world = World.led('a', { founders: 'abc', concurrency: rounds + 10 });
    world.checker.idle = true;
    world.append('a', texts(rounds));
    world.append('a', 'y');
    world.lose(({ message }) => message.type !== 'propose' || message.entries.length > 1);
    world.deliverAll('propose', 'a', 'b');
    const acceptance = countSteps(() => world.deliverAll('acceptance', 'b', 'a'));
    t.is(world.node('a').protocol.view.learner.greatest, rounds + 2);
    const tick = countSteps(() => world.node('a').feed({ type: 'time' }));
    return [acceptance, tick];
  };
  isBounded(t, stepsWith, 100, 5_000);
});

test('leader: the work per append does not grow with the size of the window', (t) => {
  const stepsWith = (concurrency: number): readonly number[] => {
    const world = new World({ founders: 'abc', concurrency });
    world.checker.idle = true;
    world.start('abc');
    world.run();
    const election = countSteps(() => {
      world.append('a', 'x');
      world.run();
    });
    return [election, ...stepsOf(world)];
  };
  isBounded(t, stepsWith, 64, 65_536);
});
