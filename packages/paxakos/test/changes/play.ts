import type { HealthProblem } from '@paxakos/core';
import { ChangingCluster, wholeLog } from './changing-cluster.ts';
import type { Failure, Phase, Story } from './stories.ts';

/** How a story has ended. */
export interface Outcome {
  /** `'resolved'`, `'open'`, or the refusal or code of the call's error. */
  readonly call: string;
  /** The numbers of the listed voters, and of those that run. */
  readonly listed: number;
  readonly running: number;
  /** `'remedy'` means that the cluster has committed only after the remedy of `health()`. It is tried if most listed voters run. */
  readonly commits: 'yes' | 'remedy' | 'no';
  readonly stallMs: number;
  /** The problems of the running nodes at the end, before any remedy. */
  readonly problems: readonly HealthProblem[];
  readonly lostWrites: readonly string[];
}

/** Plays a story on a new cluster. Resolves to `undefined` if the story never reaches the phase of the failure. */
export async function play(story: Story, failure: Failure | undefined): Promise<Outcome | undefined> {
  const cluster = new ChangingCluster(story.founders);
  if (story.isStranded) cluster.options = { features: { catchUp: false } };
  if (story.isOutdated) cluster.options = wholeLog;
  for (const id of story.isOutdated ? story.newcomers : []) cluster.outdated.add(id);
  await cluster.found();
  if (story.dead !== undefined) cluster.retire(story.dead);
  const change = await interrupt(cluster, story, failure);
  if (change === undefined) return undefined;

  const listed = () => (cluster.foremost?.members.all ?? []).filter(({ votes }) => votes !== false);
  const running = () => listed().filter(({ id }) => cluster.running.includes(id));
  const isSettled = (): boolean => change.call !== 'open' && running().every(({ id }) => cluster.votes(id));
  const isStuck = story.isStranded || story.isOutdated;
  // The second wait covers a change that the next leader finds and commits.
  const mayRecover = 2 * running().length > listed().length && !isStuck;
  await cluster.within(mayRecover ? 90_000 : 15_000, isSettled);
  if ((await cluster.commits()) && !isStuck) await cluster.within(15_000, isSettled);
  let commits: Outcome['commits'] = (await cluster.commits()) ? 'yes' : 'no';
  const healths = await cluster.clock.run(Promise.all(cluster.running.map((id) => cluster.node(id).health())));
  const problems = healths.flatMap(({ details }) => details);
  const end = { call: change.call, listed: listed().length, running: running().length, stallMs: cluster.stallMs };
  if (commits === 'no' && 2 * end.running > end.listed && (await remedy(cluster, problems))) commits = 'remedy';
  return { ...end, commits, problems, lostWrites: commits === 'no' ? [] : await cluster.lostWrites() };
}

/** Makes the call, starts the new members, and lets the failure happen in its phase. */
async function interrupt(cluster: ChangingCluster, story: Story, failure: Failure | undefined) {
  const { clock } = cluster;
  const { members } = cluster.node('a');
  let startedAt: number | undefined;
  const startNewcomers = async (): Promise<void> => {
    if (startedAt !== undefined) return;
    startedAt = clock.now;
    for (const id of story.newcomers) {
      cluster.narrow(id, id === 'm' ? 40_000 : 100_000);
      await cluster.boot(id);
    }
  };
  if (story.prepare !== undefined) await clock.run(story.prepare(members, cluster));
  if (story.startsFirst) await startNewcomers();
  if (story.isOutdated) await clock.pass(10_000);
  cluster.keepWriting();
  await clock.pass(600);
  const [before, calledAt, change] = [members.all, clock.now, { call: 'open' }];
  story.call(members).then(
    () => (change.call = 'resolved'),
    (error) => (change.call = error.refusal ?? error.code.replace('PAXAKOS_', '')),
  );
  const [first = 'n'] = story.newcomers;
  let reachedAt = calledAt;
  const isReached: Record<Phase, () => boolean> = {
    called: () => clock.now > calledAt,
    listed: () => members.all !== before,
    resolved: () => change.call === 'resolved',
    started: () => clock.now >= (startedAt as number) + 500,
    fetching: () => (cluster.node(first).catchUp.progress?.bytesReceived ?? 0) > 0,
    fetched: () => cluster.hasFetched(first),
    voting: () => cluster.votes(first),
    later: () => clock.now >= reachedAt + 1_000,
  };
  for (const phase of story.phases) {
    if (phase === 'started' && (await cluster.within(15_000, isReached.resolved))) await startNewcomers();
    if (!(await cluster.within(15_000, isReached[phase]))) break;
    reachedAt = clock.now;
    if (phase !== failure?.phase) continue;
    cluster.kill(failure.node);
    if (failure.node === 'a' && change.call === 'open') change.call = 'killed';
    await clock.pass(500);
    await startNewcomers();
    await clock.pass(500);
    if (failure.kind === 'restarts') await cluster.boot(failure.node);
    return change;
  }
  return failure === undefined ? change : undefined;
}

/** Does what the remedies say, as an operator would whose dead machines are gone. Resolves to true if the cluster commits again. */
async function remedy(cluster: ChangingCluster, problems: readonly HealthProblem[]): Promise<boolean> {
  const advice = problems.map((problem) => problem.remedy).join('\n');
  if (advice.includes('add the catchUp decoration')) {
    cluster.options = {};
    for (const id of cluster.running) {
      cluster.kill(id);
      await cluster.boot(id);
    }
    if (await cluster.commits(20_000)) return true;
  }
  for (const id of cluster.running.filter((each) => advice.includes(`restart ${each} with the current code`))) {
    cluster.outdated.delete(id);
    cluster.kill(id);
    await cluster.boot(id);
    if (await cluster.commits(20_000)) return true;
  }
  const [, id] = /start (\w)\b.*on an empty one, with all members.*forceActive/.exec(advice) ?? [];
  if (id === undefined || cluster.running.includes(id)) return false;
  cluster.loseDisk(id);
  const node = await cluster.boot(id, { members: [id, ...cluster.running] });
  if (!(await cluster.within(60_000, () => node.round > 0 && node.round === cluster.foremost?.round))) return false;
  await cluster.clock.run(node.forceActive());
  return await cluster.commits(20_000);
}
