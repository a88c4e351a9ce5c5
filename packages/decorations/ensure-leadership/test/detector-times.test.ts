// Goal: the nodes take turns to ask whether there is a leader, often enough but not too often. Method: compute the turns of all nodes for
// each cluster size up to 9 and each possible last leader.
import test from 'ava';
import { turnMs } from '../src/detector-times.ts';

const intervalMs = 1_000;

const votersOf = (size: number) => Array.from({ length: size }, (_, index) => ({ id: `n${index}` })).reverse();

test('turnMs: spreads the first turns over three quarters of the interval, with pauses between them', (t) => {
  for (let size = 1; size <= 9; size += 1) {
    const voters = votersOf(size);
    for (const leader of [undefined, 'gone', ...voters.map(({ id }) => id)]) {
      const slots = voters
        .map(({ id }) => {
          const parts = { node: { id, leader }, voters, intervalMs };
          const first = (draw: number) => turnMs({ ...parts, draw }, Number.NEGATIVE_INFINITY) - intervalMs / 2;
          return { id, from: first(0), to: first(1) };
        })
        .sort((a, b) => a.from - b.from);
      slots.forEach(({ from, to }, index) => {
        const before = slots[index - 1]?.to ?? 0;
        t.true(from - before >= to - from - 0.001, `${size} ${leader}: ${before} to ${from}`);
        t.true(to <= intervalMs * 0.75 + 0.001, `${size} ${leader}: ${to}`);
      });
      if (leader !== undefined && leader !== 'gone') t.is(slots.at(-1)?.id, leader);
    }
  }
});

/** Returns the times at which these nodes have turns, up to `untilMs`. */
function turnsOf(size: number, ids: readonly string[], untilMs: number): number[] {
  const turns: number[] = [];
  for (const id of ids) {
    const parts = { node: { id, leader: 'n0' }, voters: votersOf(size), intervalMs, draw: 0.5 };
    for (let at = turnMs(parts, 0); at <= untilMs; at = turnMs(parts, at)) turns.push(at);
  }
  return turns.sort((a, b) => a - b);
}

test('turnMs: in an idle cluster, each follower has one turn every two intervals', (t) => {
  for (let size = 2; size <= 9; size += 1)
    for (const { id } of votersOf(size).filter((voter) => voter.id !== 'n0')) {
      const turns = turnsOf(size, [id], intervalMs * 50);
      turns.slice(2).forEach((at, index) => {
        t.is(Math.round(at - (turns[index + 1] as number)), intervalMs * 2);
      });
    }
});

test('turnMs: at least one follower asks in each interval, even if almost half of the nodes are dead', (t) => {
  for (const size of [3, 5, 7, 9]) {
    const followers = Array.from({ length: size - 1 }, (_, index) => `n${index + 1}`);
    // One of the dead nodes is the leader.
    const dead = (size - 1) / 2 - 1;
    for (let first = 0; first < followers.length; first += 1) {
      const alive = followers.filter((_, index) => (index - first + followers.length) % followers.length >= dead);
      const turns = turnsOf(size, alive, intervalMs * 20);
      turns.slice(1).forEach((at, index) => {
        const gap = at - (turns[index] as number);
        t.true(gap <= intervalMs * 1.1, `${size} nodes, ${dead} dead from ${first}: ${gap} ms at ${at}`);
      });
    }
  }
});
