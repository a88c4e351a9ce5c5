// Goal: the decorations and drivers of an application run in the simulation, and their violations are reported. Method: decorations and
// drivers with effects that nothing else can cause.
import { type AnyLogEntry, defineDecoration, InvalidError } from '@paxakos/core/contracts';
import { seedCount } from '@paxakos/testing';
import test from 'ava';
import { campaign, type DriveContext, simulate } from '../../src/index.ts';

/** Creates a decoration that appends its own entries, and counts the committed ones. */
const appending = () =>
  defineDecoration()({
    name: 'appending',
    inert: { count: () => 0 },
    install({ clock, node, poll }) {
      let count = 0;
      poll(async () => {
        const id = `own ${node.id} ${clock.now()}`;
        await node
          .append({ id, type: 'has', element: 0 } as AnyLogEntry, { leadership: 'require', retry: () => undefined })
          .then(
            () => {
              count += 1;
            },
            () => {},
          );
        return 100;
      });
      return { count: () => count };
    },
  });

test('decorate: the decorations run on every node, can append entries, and can be used by drive', async (t) => {
  let most = 0;
  let lives = 0;
  const seeds = seedCount(6, 2);
  const { failures, unmet } = await campaign({
    seeds,
    requires: ['fault: crash', 'read: linearizable'],
    decorate: (builder) => builder.with(appending()),
    drive(node, { clock, signal }) {
      lives += 1;
      const look = (): void => {
        if (signal.aborted) return;
        most = Math.max(most, node.appending.count());
        clock.after(50, look);
      };
      look();
    },
  });
  t.deepEqual(
    failures.map(({ violation }) => violation),
    [],
  );
  t.deepEqual(unmet, []);
  t.true(most > 5, `${most} entries of its own`);
  t.true(lives > seeds * 3, `${lives} lives`);
});

test('drive: a reported violation or an exception fails the run, and a seed always fails in the same way', async (t) => {
  const run = () =>
    simulate({
      seed: 3,
      drive(node, { clock, id, isHealed, reportViolation, worldMs }) {
        clock.after(1_000, () => reportViolation(`${id} ${node.round} ${isHealed()} ${worldMs() > 0}`));
      },
    });
  const { violation, fingerprint } = await run();
  t.is(violation?.checker, 'application');
  t.regex(violation?.problem ?? '', /^\w: \w \d+ false true$/);
  t.is((await run()).fingerprint, fingerprint);
  const thrown = await simulate({
    seed: 3,
    drive() {
      throw new Error('not like this');
    },
  });
  t.regex(thrown.violation?.problem ?? '', /not like this/);
});

test('H20 linearizability: the checker detects stale reads', async (t) => {
  const stale = await campaign({ seeds: 20, requires: ['read: stale'], consistencies: ['stale'], failuresMax: 1 });
  t.is(stale.failures[0]?.violation?.checker, 'linearizability');
});

test('unchecked: skips the named checkers, and rejects unknown names', async (t) => {
  const options = {
    seeds: seedCount(20, 2),
    requires: [],
    consistencies: ['stale'],
    unchecked: ['linearizability'],
  } as const;
  t.deepEqual((await campaign(options)).failures, []);
  await t.throwsAsync(simulate({ seed: 1, unchecked: ['lineariseability'] }), {
    instanceOf: InvalidError,
    message: /^unchecked is "lineariseability": pass names of checkers: invariants, /,
  });
  await t.throwsAsync(simulate({ seed: 1, consistencies: [] }), {
    message: /^consistencies is "": pass one or more of/,
  });
});

test('unmetCondition: the run continues until the function returns undefined, for 120 s at most', async (t) => {
  let asked = 0;
  const options = { seed: 1, profile: 'none', nodes: 1, horizonMs: 200 } as const;
  const { coverage, passed } = await simulate({
    ...options,
    drive: (_, { count }) => count('a cat', 2),
    unmetCondition: () => {
      asked += 1;
      return asked < 4 ? 'the cat' : undefined;
    },
  });
  t.true(passed);
  t.is(asked, 4);
  t.is(coverage.get('a cat'), 2);
  const { violation } = await simulate({ ...options, unmetCondition: () => 'the cat' });
  t.is(violation?.checker, 'liveness');
  t.regex(violation?.problem ?? '', /^120000 ms .*: the cat$/);
});

test('requireUnpromptedLeader: after the faults, nothing is appended until a node becomes the leader on its own', async (t) => {
  const options = { seed: 1, profile: 'none', nodes: 3, horizonMs: 0 } as const;
  t.true((await simulate(options)).passed);
  const { violation } = await simulate({ ...options, requireUnpromptedLeader: true });
  t.regex(violation?.problem ?? '', /^60000 ms .*: nobody leads$/);
});

test('tuning: applies to the simulated nodes', async (t) => {
  const { coverage } = await simulate({
    seed: 1,
    profile: 'none',
    nodes: 3,
    tuning: { openBytesMax: 1, queuedBytesMax: 1 },
  });
  t.true((coverage.get('append: PAXAKOS_OVERLOADED') ?? 0) > 0, JSON.stringify([...coverage]));
});

test('wallClock: gives nodes and client processes wall clocks that are skewed, and that step', async (t) => {
  const stepAt = 500;
  const offsetOf = (id: string, worldMs: number): number => (id === 'a' ? 120_000 : 0) - (worldMs >= stepAt ? 400 : 0);
  const seen = new Set<string>();
  const watch = ({ clock, id, worldMs }: DriveContext, who: string): void => {
    const look = (): void => void seen.add(`${who} ${Math.round((clock.wallNow?.() ?? Number.NaN) - worldMs())}`);
    if (who === 'a client' || id === 'a') for (const afterMs of [0, 2 * stepAt]) clock.after(afterMs, look);
  };
  const result = await simulate({
    seed: 1,
    nodes: 3,
    profile: 'none',
    wallClock:
      ({ id, worldMs }) =>
      () =>
        worldMs() + offsetOf(id, worldMs()),
    drive: (_, context) => watch(context, 'node a'),
    driveClient: (context) => watch(context, 'a client'),
  });
  t.is(result.violation, undefined);
  t.deepEqual([...seen].sort(), ['a client -400', 'a client 0', 'node a 119600', 'node a 120000']);
});
