import { tickMs } from '../engine/schedule-worker.ts';
import type { NodeId } from '../engine/settings.ts';
import { type JobRun, leaderOf } from '../engine/view.ts';
import type { Director, Tour } from './tour.ts';

/** Founds the cluster, and appends for a while, so that the logs are not empty. Resolves to the leader. */
async function prepare(tour: Director, load: 5 | 20 = 5, forMs = 1_100): Promise<NodeId> {
  await tour.calm();
  await tour.act(['load', load]);
  await tour.wait(forMs);
  await tour.act(['load', 0]);
  await tour.wait(600);
  const leader = await tour.calm();
  tour.skip();
  return leader;
}

async function pausedHolder(tour: Director): Promise<void> {
  // Its messages would only distract.
  await tour.act(['off', 'verify']);
  const [first, second] = tour.others(await prepare(tour));
  const tokenOf = (id: NodeId): Promise<number> =>
    tour.until(`a write of ${id}`, ({ database }) => database?.accepted.from === id && database.accepted.token);
  await tour.act(['lock', first]);
  const old = await tokenOf(first);
  await tour.wait(300);
  await tour.tell(
    first,
    `A worker on node ${first} takes a lock. Once a majority has stored that, the worker gets token ${old}. It sends this token with each write to the database.`,
  );
  await tour.act(['pause', first], ['lock', second]);
  await tour.wait(1_000);
  await tour.tell(
    first,
    `Node ${first} has just checked its lock when it freezes, as in a long garbage collection. Its next write is already prepared. Node ${second} asks for the lock, and must wait.`,
  );
  const next = await tokenOf(second);
  await tour.wait(200);
  await tour.tell(
    second,
    `The frozen node cannot renew its lock, so the lock expires. Node ${second} gets it, with the higher token ${next}. The database remembers the highest token that it has seen.`,
    0.5,
  );
  await tour.act(['resume', first]);
  await tour.until('a refusal', ({ database }) => database?.refused);
  await tour.wait(140);
  await tour.tell(
    first,
    `Node ${first} wakes up and sends its write, unaware that time has passed. The database refuses token ${old}, because it has seen ${next}. With only a timeout, this write would have damaged the data.`,
    0.05,
  );
}

async function killedJob(tour: Director): Promise<void> {
  await tour.act(['off', 'verify'], ['on', 'schedules'], ['delay', 50]);
  const workers = tour.others(await prepare(tour)).slice(0, 3);
  const nextRun = (state: JobRun['state'], after?: JobRun): Promise<JobRun> =>
    tour.until(`a run that is ${state}`, ({ jobRuns }) => {
      const last = jobRuns.at(-1);
      return last?.state === state && last !== after && last;
    });
  const dueAt = ({ tick }: JobRun): string => `${tick / 1_000}\u00a0s`;
  await tour.act(...workers.map((id) => ['schedule', id] as const));
  const first = await nextRun('done');
  await tour.tell(
    first.node,
    `Nodes ${workers.join(', ')} schedule the same job: a report every ${tickMs / 1_000}\u00a0s. Node ${first.node} claims the tick of ${dueAt(first)} in the log, so it alone writes that report.`,
    1,
  );
  const doomed = await nextRun('running');
  await tour.wait(400);
  await tour.act(['kill', doomed.node]);
  await tour.wait(300);
  await tour.tell(
    doomed.node,
    `Node ${doomed.node} is killed in the middle of the report for ${dueAt(doomed)}. To the others, it may only be slow. It holds the lock of the schedule, so they wait.`,
    2,
  );
  const retry = await nextRun('done');
  await tour.tell(
    retry.node,
    `The lock expires. This job asks for retries, so node ${retry.node} writes the report for ${dueAt(retry)}, as attempt ${retry.attempt}. By default, that tick would be given up.`,
    1,
  );
  await tour.act(['restart', doomed.node]);
  await tour.until('a restart', () => tour.node(doomed.node).status === 'following');
  await tour.act(['schedule', doomed.node]);
  const last = await nextRun('done', retry);
  await tour.calm();
  await tour.tell(
    last.node,
    `Node ${doomed.node} restarts. The log tells it which ticks have run, so it repeats none. The schedule goes on: node ${last.node} writes the report for ${dueAt(last)}.`,
    1,
  );
}

async function election(tour: Director): Promise<void> {
  const old = await prepare(tour);
  await tour.act(['append', old]);
  await tour.wait(20);
  await tour.calm();
  await tour.tell(
    old,
    `Node ${old} leads. It proposes each entry to the others, and they vote. With three of five votes, the entry is committed, and every node applies it.`,
    0.1,
  );
  await tour.act(['kill', old]);
  const bidder = await tour.until('a bid', ({ nodes }) => nodes.find(({ isBidding }) => isBidding)?.id);
  await tour.wait(40);
  await tour.tell(
    bidder,
    `The leader is killed, and its heartbeats stop. Node ${bidder} notices the silence, and bids for leadership with a higher number.`,
    0.5,
  );
  const next = await tour.calm();
  await tour.tell(
    next,
    `The others promise to ignore lower numbers, and report what they have accepted. With a majority of promises, node ${next} leads. No committed entry is lost.`,
    0.1,
  );
  await tour.act(['restart', old], ['append', next]);
  await tour.until('the old leader', () => tour.node(old).leader === next && tour.node(old).status === 'following');
  await tour.calm();
  await tour.tell(
    old,
    `Node ${old} restarts from its disk, fetches the entries that it has missed, and follows ${next}.`,
  );
}

async function gap(tour: Director): Promise<void> {
  const leader = await prepare(tour);
  const [behind] = tour.others(leader);
  const missed = tour.node(leader).log.applied + 1;
  await tour.act(['cut', leader, behind], ['append', leader]);
  await tour.until('a commit', () => tour.node(leader).log.applied === missed);
  await tour.wait(10);
  await tour.tell(
    behind,
    `The link from the leader to node ${behind} is cut. The others are a majority, so they commit round ${missed} without it.`,
    0.1,
  );
  await tour.act(['mend', leader, behind], ['append', leader]);
  await tour.until('a gap', () => tour.node(behind).log.gaps.length > 0);
  await tour.tell(
    behind,
    `The link is back, and node ${behind} learns round ${missed + 1}. Its log now has a gap. Entries are applied in order, so its counter must wait.`,
    0.1,
  );
  await tour.calm();
  await tour.tell(behind, `Node ${behind} fetches round ${missed} from a peer, and then applies both entries.`, 0.1);
  await tour.act(['appendAhead', leader]);
  await tour.until('gaps', ({ nodes }) => nodes.every(({ log }) => log.gaps.length > 0));
  await tour.tell(
    leader,
    'Now the leader commits an entry in a later round. No node has the rounds before it, so there is nothing to fetch.',
    0.1,
  );
  await tour.calm();
  await tour.tell(leader, 'The autofill decoration fills the gap with entries that do nothing. All counters move on.');
}

async function lostDisk(tour: Director): Promise<void> {
  const [lost] = tour.others(await prepare(tour, 20, 5_000));
  const rounds = tour.node(lost).log.applied;
  await tour.act(['wipe', lost], ['load', 1]);
  await tour.wait(1_500);
  await tour.tell(
    lost,
    `Node ${lost} loses its disk, and with it ${rounds} rounds and all its promises. The other four carry on.`,
    0.5,
  );
  await tour.act(['restart', lost]);
  await tour.until('a need for a snapshot', () => tour.node(lost).catchUp);
  await tour.tell(
    lost,
    `Node ${lost} starts again with nothing. It has forgotten its promises, so it must not vote. The others have dropped their old entries, so it needs a snapshot.`,
    0.5,
  );
  const round = await tour.until('a snapshot', () => tour.node(lost).log.installed || undefined);
  await tour.tell(
    lost,
    `The catch-up decoration finds a peer, and fetches its snapshot of round ${round} in chunks. Node ${lost} installs it.`,
  );
  await tour.until('a vote', () => tour.node(lost).participation?.type === 'active');
  await tour.calm();
  await tour.tell(
    lost,
    `Node ${lost} fetches the remaining entries. The log now records its new disk, so it votes again. No operator was needed.`,
    0.1,
  );
}

async function corruptedState(tour: Director): Promise<void> {
  const [wrong] = tour.others(await prepare(tour));
  const right = tour.node(wrong).state?.total;
  await tour.act(['corrupt', wrong], ['read', wrong, 'stale']);
  await tour.wait(500);
  await tour.tell(
    wrong,
    `A bit flips in the memory of node ${wrong}. Its counter reads ${tour.node(wrong).state?.total} instead of ${right}. Its log is intact, so consensus alone would never notice.`,
  );
  await tour.act(['load', 5]);
  await tour.until('a verdict', () => tour.node(wrong).check?.type === 'diverged');
  await tour.act(['load', 0]);
  await tour.tell(
    wrong,
    `Every ${tour.run.present.settings.everyRounds} rounds, the verify decoration compares digests of the states. Node ${wrong} finds that a majority disagrees with it, and discards its state.`,
  );
  await tour.until('a repair', () => tour.node(wrong).state?.isCorrupted === false);
  await tour.calm();
  await tour.tell(
    wrong,
    `It fetches a snapshot that a majority has confirmed. All five counters read ${leaderOf(tour.run.present)?.state?.total} now.`,
  );
}

export const tours: readonly Tour[] = [
  { name: 'lock', title: 'A paused lock holder', direct: pausedHolder },
  { name: 'schedule', title: 'A killed cron job', direct: killedJob },
  { name: 'election', title: 'An election', direct: election },
  { name: 'gap', title: 'A gap in the log', isAboutLogs: true, direct: gap },
  { name: 'disk', title: 'A lost disk', direct: lostDisk },
  { name: 'verify', title: 'A corrupted state', direct: corruptedState },
];
