// Goal: the dashboard, the alert rules and the README name only metrics and labels that exist. Method: compare them with the scrape of a
// node that has all features and a problem. `tests/integration/test/faults/prometheus.test.ts` gives the same files to a real Prometheus.
import { readFileSync } from 'node:fs';
import test from 'ava';
import { families } from '../src/families.ts';
import { MeasuredCluster } from './measured-cluster.ts';

const read = (path: string): string => readFileSync(path, 'utf8');
const matches = (text: string, pattern: RegExp): string[] =>
  [...text.matchAll(pattern)].map(([, one]) => one as string);

/** The labels of each metric. Prometheus adds `job` and `namespace`. */
const labelsOf = new Map<string, readonly string[]>();

test.before(async () => {
  const cluster = await new MeasuredCluster({ labels: { cluster_name: 'shop' } }).settled();
  await cluster.clock.run(cluster.node('a').schedules.plan('mail', 'a'));
  cluster.kill('c');
  for (const [, name, labels] of (await cluster.text('a')).matchAll(/^(\w+)\{(.*)\}/gm))
    labelsOf.set(name as string, [...matches(labels as string, /(\w+)="/g), 'job', 'namespace']);
});

/** Returns the metrics that a query names and that do not exist, and the labels that one of its metrics lacks. */
function unknownNames(query: string): readonly string[] {
  const metrics = matches(query, /\b(paxakos_\w+)/g);
  const labels = [
    ...matches(query, /[{,](\w+)(?:=|!=|=~|!~)"/g),
    ...matches(query, /\b(?:by|on) \((.*?)\)/g).flatMap((list) => list.split(', ')),
    ...matches(query, /\{\{ ?(?:\$labels\.)?(\w+) ?\}\}/g),
  ];
  const [first = 'a metric'] = metrics;
  return [
    ...[first, ...metrics].filter((name) => !labelsOf.has(name)),
    ...labels.filter((label) => !labelsOf.get(first)?.includes(label)),
  ];
}

test('unknownNames: finds a wrong metric, matcher, grouping and legend', (t) => {
  const query = 'sum by (le, node) (paxakos_voters{peer="a"} + paxakos_votes) {{code}}';
  t.deepEqual(unknownNames(query), ['paxakos_votes', 'peer', 'le', 'node', 'code']);
});

test('dashboard: each query and legend uses metrics and labels that exist', (t) => {
  const { panels, templating } = JSON.parse(read('monitoring/dashboard.json'));
  const targets: Record<string, string>[] = panels.flatMap(({ targets }: { targets: object[] }) => targets);
  t.true(targets.length >= 16);
  for (const { expr, legendFormat } of targets) t.deepEqual(unknownNames(`${expr} ${legendFormat}`), [], expr);
  for (const { query } of templating.list.slice(1))
    t.deepEqual(unknownNames(query.replace(/, (\w+)\)$/, ' by ($1)')), [], query);
});

test('alerts: each rule uses metrics and labels that exist, and has a test', (t) => {
  const rules = read('monitoring/alerts.yml').split('- alert: ').slice(1);
  t.true(rules.length >= 14);
  for (const rule of rules) {
    const [name] = rule.split('\n');
    t.deepEqual(unknownNames(rule), [], name);
    t.true(read('test/alerts.test.yml').includes(`alertname="${name}"`), name);
  }
});

test('alerts: each problem that the general rule leaves out has a rule of its own, apart from a pause', (t) => {
  const rules = read('monitoring/alerts.yml');
  const codesOf = (pattern: RegExp): string[] =>
    [...rules.matchAll(pattern)].flatMap((match) => match[1]?.split('|') ?? []);
  const covered = codesOf(/paxakos_problem\{code=~?"(.*?)"/g);
  // The rule for a member that is down reads `paxakos_peer_up`, which comes from the same health check, and names that member.
  t.deepEqual(
    codesOf(/paxakos_problem\{code!~"(.*?)"/g).filter((code) => !covered.includes(code)),
    ['memberDown', 'jobsPaused'],
  );
});

test('README: lists each metric, and a scrape contains each of them', (t) => {
  for (const name of [
    ...Object.keys(families),
    'schedule_runs_total',
    'schedule_run_duration_seconds',
    'schedule_missed_ticks',
    'schedule_failed_runs',
    'schedules_overdue',
    'schedules_paused',
    'jobs_waiting',
    'jobs_running',
    'jobs_failed',
    'job_kinds_overdue',
  ]) {
    t.regex(read('README.md'), new RegExp(`\`${name}[\`{]`));
    t.true(labelsOf.has(`paxakos_${name}`) || labelsOf.has(`paxakos_${name}_bucket`), name);
  }
});
