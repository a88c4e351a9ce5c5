import { InvalidError } from '@paxakos/core/contracts';
import type { ProbeAnswer, Problem } from '../answers.ts';
import { confirmMs } from '../cluster/catch-up-check.ts';
import type { Call, Route } from '../http/route.ts';

/**
 * The codes of the problems that `/readyz` reports only as warnings, so the node stays ready. They need no token, so their texts may contain only
 * durations, limits, ids, rounds and names from the code. Even `statesDiffer` is only a warning, because it affects all members at once. If it
 * failed the probe, the whole service would go down, and the restarts that repair the states would stall.
 */
const warned: ReadonlySet<string> = new Set([
  'slowDisk',
  'slowNetwork',
  'blockedLoop',
  'busyPool',
  'memberJoining',
  'memberStranded',
  'memberTooOld',
  'gapOpen',
  'stateEdited',
  'statesDiffer',
  'mapsNearlyFull',
  'workOverdue',
  'jobsFailed',
  'jobsPaused',
  'watchesFull',
  'migrationFailed',
  'loopEnded',
]);
/** Replaces the messages that name schedules or kinds of jobs. Those names can come from an application's data. */
const namelessMessages: Readonly<Record<string, string>> = {
  workOverdue: 'no process takes overdue work',
  jobsFailed: 'jobs have failed permanently',
  jobsPaused: 'a kind of job is paused',
};
const readyChecks = ['started', 'running', 'member', 'votes', 'caughtUp'] as const;

/** The reason why each check fails; `false` if it passes. The texts are fixed, because anyone may read them. */
type Failures = Readonly<Record<string, string | false>>;

interface ProbeResult {
  readonly failures: Failures;
  readonly warnings?: readonly Problem[];
}

function endOf({ installed }: Call): string | false {
  const status = installed?.host.signal.aborted ? 'stopped' : installed?.host.node.status;
  return (status === 'failed' || status === 'stopped') && `the node has ${status}`;
}

async function readiness(call: Call): Promise<ProbeResult> {
  const { installed, signal } = call;
  if (installed?.hasStarted !== true)
    return { failures: { started: 'the node is reading its log, or opening its bus' } };
  const { node, pace } = installed.host;
  const [isCurrent, { details }] = await Promise.all([
    node.clusterId !== undefined && installed.caughtUp.run(signal),
    node.health({ waitMs: Math.min(confirmMs, 250 + Math.round(pace.roundTripMs)) }),
  ]);
  const has = (wanted: string): boolean => details.some(({ code }) => code === wanted);
  const member = node.members.all.find(({ id }) => id === node.id);
  const unlisted = has('notVoting') ? 'the node is catching up' : 'the node is not a member';
  const unjoined = node.waitingFor.length > 0 ? 'the node is waiting for the other founders' : unlisted;
  const failures = {
    started: false,
    running: endOf(call) || (installed.isStopping && 'the node is stopping'),
    member: (node.clusterId === undefined || member === undefined) && unjoined,
    votes:
      member?.votes === false
        ? 'the node is a learner'
        : (node.participation.type !== 'active' || has('notVoting')) && 'the node does not vote yet',
    caughtUp: has('voterBehind')
      ? 'nothing commits until a needed voter has caught up'
      : (has('handlerThrew') && `a handler has thrown in round ${node.round + 1}; paxakos status shows the error`) ||
        (has('noVotes') && 'needed members answer, but do not vote') ||
        (!isCurrent && `no majority has confirmed that the node is up to date; its status is ${node.status}`),
  } satisfies Record<(typeof readyChecks)[number], string | false>;
  return { failures, warnings: details.filter(({ code }) => warned.has(code)).map(withoutNames) };
}

function withoutNames(problem: Problem): Problem {
  const message = namelessMessages[problem.code];
  return message === undefined ? problem : { ...problem, message, remedy: 'run "paxakos status" for the details' };
}

function report(
  { acceptsJson, reply }: Call,
  { failures, warnings = [] }: ProbeResult,
  excluded: readonly string[] = [],
): void {
  const checks = Object.entries(failures)
    .filter(([name]) => !excluded.includes(name))
    .map(([name, message]) => (message === false ? { name, isOk: true } : { name, isOk: false, message }));
  const answer: ProbeAnswer = {
    isOk: checks.every(({ isOk }) => isOk),
    checks,
    ...(warnings.length > 0 && { warnings }),
  };
  const status = answer.isOk ? 200 : 503;
  const lines = checks.map(({ name, message }) =>
    message === undefined ? `[+] ${name} ok\n` : `[-] ${name}: ${message}\n`,
  );
  for (const { code, message } of warnings) lines.push(`[!] ${code}: ${message}\n`);
  if (acceptsJson) reply.json(status, answer);
  else reply.text(status, 'text/plain; charset=utf-8', lines.join(''));
}

export const probeRoutes: readonly Route[] = [
  // A restart does not help a node without a majority, so only a node that has ended fails this probe.
  {
    method: 'GET',
    path: '/livez',
    access: 'open',
    answer: (call) => report(call, { failures: { running: endOf(call) } }),
  },
  {
    method: 'GET',
    path: '/metrics',
    access: 'open',
    async answer({ node, reply }) {
      const { registry } = node.use('metrics');
      reply.text(200, registry.contentType, await registry.metrics());
    },
  },
  {
    method: 'GET',
    path: '/readyz',
    access: 'open',
    fields: ['exclude'],
    async answer(call) {
      const excluded = call.fields.text('exclude', '').split(',').filter(Boolean);
      const optional: readonly string[] = readyChecks.slice(1);
      if (!excluded.every((name) => optional.includes(name)))
        throw new InvalidError('exclude', excluded.join(), `pass any of ${optional.join(',')}`);
      return report(call, await readiness(call), excluded);
    },
  },
];
