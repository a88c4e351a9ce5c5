// Goal: a leader yields if its links are much worse than those of another voter, and only then. Method: the surveys of all voters exchange
// their probes over seeded lossy links, without any node.
import { seeded } from '@paxakos/testing';
import test from 'ava';
import { LinkSurvey, type SurveyInput } from '../src/link-survey.ts';

/** Returns the share of messages that a link loses at a time. */
type Loss = (from: string, to: string, now: number) => number;

const ofLeader =
  (out: number, into = out): Loss =>
  (from, to) =>
    from === 'a' ? out : to === 'a' ? into : 0;

function network(size: number, seed: number, undecorated = '', answerMs = 0) {
  const random = seeded(seed);
  const voters = ['a', 'b', 'c', 'd', 'e'].slice(0, size).map((id) => ({ id }));
  const world = { leader: 'a', now: 0, yields: [] as number[], probes: 0, delayMs: (_from: string): number => 10 };
  const viewOf = (id: string) => ({
    id,
    voters,
    mayAppend: true,
    answerMs,
    intervalMs: 500,
    commitMs: 0,
    mayLackDecoration: (member: string) => undecorated.includes(member),
    get leader() {
      return world.leader;
    },
    get hasMandate() {
      return world.leader === id;
    },
  });
  const surveys = new Map(
    voters.filter(({ id }) => !undecorated.includes(id)).map(({ id }) => [id, new LinkSurvey(viewOf(id))]),
  );
  let flights: { readonly at: number; readonly to: string; readonly input: SurveyInput }[] = [];
  const of = (id: string): LinkSurvey => surveys.get(id) as LinkSurvey;
  /** Lets time pass. If `suspects` is true, b finds a sign of loss twice a second. */
  const run = (ms: number, loss: Loss, suspects = true): void => {
    for (const until = world.now + ms; world.now < until; world.now += 10) {
      const { now } = world;
      if (suspects && now % 500 === 0) of('b').step({ type: 'suspicion' }, now);
      for (const { at, input, to } of flights) if (at <= now) of(to).step(input, now);
      flights = flights.filter(({ at }) => at > now);
      for (const [from, survey] of surveys)
        for (const effect of survey.dueAt <= now ? survey.step({ type: 'time' }, now) : []) {
          if (effect.type === 'yield') world.yields.push(now);
          else
            for (const { id: to } of effect.to) {
              world.probes += 1;
              const input = { type: 'probe', from, probe: effect.probe } as const;
              if (random() >= loss(from, to, now)) flights.push({ at: now + world.delayMs(from), to, input });
            }
        }
    }
  };
  return { of, run, world };
}

test('survey: a leader whose links lose 50 to 90 % in any direction yields within 4 s', (t) => {
  let seed = 0;
  for (const size of [3, 4, 5])
    for (const share of [0.5, 0.7, 0.9])
      for (const loss of [ofLeader(share, 0), ofLeader(0, share), ofLeader(share)]) {
        const { of, run, world } = network(size, ++seed);
        run(4_000, loss);
        t.deepEqual([world.yields.length, of('a').standing, of('b').standing], [1, 'yielded', 'sound'], `seed ${seed}`);
      }
});

test('survey: the leader stays if all links are equally bad, and the losses excuse its silence', (t) => {
  for (const [seed, share] of [0.03, 0.06, 0.1, 0.2, 0.5, 0.9].entries()) {
    const { of, run, world } = network(3, seed + 1);
    run(120_000, () => share);
    t.deepEqual(world.yields, [], `a share of ${share}`);
    if (share >= 0.5) t.true(of('b').lossMs(world.now) > 1_000);
    run(2_000, () => 0);
    t.is(of('b').lossMs(world.now), 0);
  }
});

const harmless: Readonly<Record<string, Loss>> = {
  'one follower has lossy links': (from, to) => (from === 'c' || to === 'c' ? 0.7 : 0),
  'one of its links is lossy': (from, to) => (['ac', 'ca'].includes(from + to) ? 0.7 : 0),
  'the only other voter is no better': (from, to) => (from === 'c' || to === 'c' ? 1 : 0.7),
  'its links fail once for a second': (from, to, now) => (now > 200 && now < 1_200 ? ofLeader(1)(from, to, now) : 0),
};
for (const [name, loss] of Object.entries(harmless))
  test(`survey: the leader stays if ${name}`, (t) => {
    const { run, world } = network(3, 1);
    run(30_000, loss);
    t.deepEqual(world.yields, []);
  });

test('survey: the leader stays if its probes wait behind large entries', (t) => {
  const { run, world } = network(3, 1);
  world.delayMs = (from) => (from === 'a' ? 6_000 : 10);
  run(30_000, () => 0);
  t.deepEqual(world.yields, []);
});

test('survey: sends nothing without a suspicion, nothing to a member without the decoration, and ends by itself', (t) => {
  const { run, world } = network(5, 1, 'e');
  run(5_000, () => 0, false);
  t.is(world.probes, 0);
  run(500, () => 0);
  run(4_000, () => 0, false);
  const { probes } = world;
  run(60_000, () => 0, false);
  t.true(probes > 0 && world.probes === probes);
  run(4_000, ofLeader(0.7));
  t.is(world.yields.length, 1);
});

test('survey: a node that has yielded stands aside until another one leads, and is lossy until its links are repaired', (t) => {
  const { of, run, world } = network(3, 1);
  run(10_000, ofLeader(0.7));
  t.true(of('a').isStandingAside(world.now));
  world.leader = 'b';
  for (let look = 0; look < 300; look += 1) {
    run(200, ofLeader(0.7, 0), false);
    t.deepEqual([of('a').standing, of('a').isStandingAside(world.now)], ['lossy', false]);
  }
  run(15_000, () => 0, false);
  t.is(of('a').standing, 'sound');
});

test('survey: on a slow network, a node stands aside for 30 answers', (t) => {
  const { of, run, world } = network(3, 1, '', 2_000);
  run(60_000, ofLeader(0.7));
  t.true(of('a').isStandingAside(world.now));
  run(15_000, ofLeader(0.7));
  t.false(of('a').isStandingAside(world.now));
});

test('survey: a node stops standing aside if the better ones die, or fail to lead within 30 s', (t) => {
  const dying = network(3, 1);
  dying.run(4_000, ofLeader(0.7));
  dying.run(4_500, () => 1);
  t.false(dying.of('a').isStandingAside(dying.world.now));
  const { of, run, world } = network(3, 1);
  run(34_000, ofLeader(0.7));
  t.false(of('a').isStandingAside(world.now));
  run(60_000, ofLeader(0.7));
  t.is(world.yields.length, 1);
});

test('survey: a node that leads again because the better ones were gone yields again when they are back', (t) => {
  for (const goneMs of [6_000, 60_000]) {
    const { run, world } = network(3, 1);
    run(4_000, ofLeader(0.7));
    run(goneMs, (from, to, now) => (from === 'b' || to === 'b' ? 1 : ofLeader(0.7)(from, to, now)));
    run(12_000, ofLeader(0.7));
    t.is(world.yields.length, 2, `gone for ${goneMs} ms`);
  }
});

test('survey: a node that leads again and again needs twice as long a proof each time', (t) => {
  const { run, world } = network(3, 1);
  for (let round = 0; round < 120; round += 1) {
    world.leader = round % 2 === 0 || (world.yields.at(-1) ?? 0) < world.now - 500 ? 'a' : 'b';
    run(250, ofLeader(0.7));
  }
  t.true(world.yields.length >= 2 && world.yields.length <= 4, world.yields.join());
});
