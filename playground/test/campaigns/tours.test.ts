// Goal: the real nodes do what each tour says. Method: record each tour, which rejects if it waits in vain, and look at its last moment.
import test from 'ava';
import { Player } from '../../src/engine/player.ts';
import { tickMs } from '../../src/engine/schedule-worker.ts';
import { leaderOf, type Moment } from '../../src/engine/view.ts';
import { tours } from '../../src/tours/tours.ts';

const installed = ({ nodes }: Moment) => nodes.filter(({ log }) => log.installed > 0).length;

const endings: Record<string, (last: Moment, player: Player) => boolean> = {
  lock: ({ database }) => (database?.refused?.token ?? Number.NaN) < (database?.accepted.token ?? 0),
  schedule: ({ jobRuns: [killed, retry, next] }) =>
    [killed?.state, retry?.state, next?.state].join() === 'killed,done,done' &&
    [retry?.attempt, next?.attempt].join() === '2,1' &&
    retry?.node !== killed?.node &&
    retry?.tick === killed?.tick &&
    next?.tick === (retry?.tick ?? 0) + tickMs,
  election: (last, { run, span }) => leaderOf(last)?.id !== leaderOf(run.recording.momentAt(span.from))?.id,
  gap: (_, { run }) => [...run.recording.entries.values()].slice(-3).every(({ kind }) => kind === 'noop'),
  disk: (last) => installed(last) === 1 && last.nodes.every(({ participation }) => participation?.type === 'active'),
  verify: (last) => installed(last) === 1,
};

for (const { name } of tours) {
  test(`the tour ${name} pauses after each chapter, and ends with equal counters`, async (t) => {
    const player = new Player();
    await player.open(`tour=${name}`);
    t.is(player.notice, undefined);
    for (const [index, { text, to }] of player.tour?.chapters.entries() ?? []) {
      if (index > 0) player.setPlaying(true);
      while (player.isPlaying) await player.tick(100);
      t.is(player.time, to);
      t.notRegex(text, /undefined|NaN/);
    }
    const { moment } = player;
    t.true(endings[name]?.(moment, player));
    t.is(new Set(moment.nodes.map(({ state }) => state?.total)).size, 1);
    t.is(moment.violation, undefined);
  });
}
