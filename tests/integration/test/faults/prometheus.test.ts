// Goal: the alert rules and the dashboard that `@paxakos/metrics` ships work in a real Prometheus. Method: `promtool` runs the tests of the
// rules. Then a Prometheus scrapes three processes through their admin endpoints, while two of them are killed with SIGKILL.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { freePort, type PrometheusServer, prometheusServer, ServerProcess } from '@paxakos/servers';
import { dataFolder, livenessMs } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';

const folder = dirname(createRequire(import.meta.url).resolve('@paxakos/metrics/package.json'));
const ids = ['a', 'b', 'c'];

function promtool(t: ExecutionContext, args: readonly string[], input = ''): void {
  const { status, stdout, stderr, error } = spawnSync('promtool', args, { input, encoding: 'utf8' });
  t.is(status, 0, `${error ?? ''}${stdout}${stderr}`);
}

async function startMembers(t: ExecutionContext) {
  const data = dataFolder(t);
  const members = await Promise.all(ids.map(async (id) => ({ id, address: `tcp://127.0.0.1:${await freePort()}` })));
  const start = async (id: string) => {
    const port = await freePort();
    const settings = JSON.stringify({ id, members, storage: join(data, id), port });
    const args = [fileURLToPath(new URL('./prometheus-node.js', import.meta.url)), settings];
    const server = new ServerProcess({ command: process.execPath, args, ready: /^ready$/m });
    t.teardown(() => server.kill());
    await server.start();
    return { server, target: `127.0.0.1:${port}` };
  };
  return Promise.all(ids.map(start));
}

async function untilFound(prometheus: PrometheusServer, query: string): Promise<void> {
  const limit = performance.now() + 2 * livenessMs;
  while ((await prometheus.query(query)).length === 0) {
    if (performance.now() > limit) throw new Error(`no result for ${query}`);
    await sleep(250);
  }
}

/** Returns the queries of all panels, as Grafana sends them for the job `shop`. */
function dashboardQueries(namespace = '.*'): readonly string[] {
  const { panels } = JSON.parse(readFileSync(join(folder, 'monitoring/dashboard.json'), 'utf8'));
  const targets: { expr: string }[] = panels.flatMap((panel: { targets: object[] }) => panel.targets);
  return targets.map(({ expr }) =>
    expr
      .replaceAll('$job', 'shop')
      .replaceAll('$namespace', namespace)
      .replaceAll('$cluster', '.*')
      .replaceAll('$__rate_interval', '5m'),
  );
}

test('promtool: the alert rules pass their tests', (t) => {
  promtool(t, ['test', 'rules', join(folder, 'test/alerts.test.yml')]);
});

test('prometheus: the alert for a lost majority fires once two of three members are killed, and not before', async (t) => {
  const [a, b, c] = await startMembers(t);
  const targets = [a, b, c].map((member) => member?.target);
  await using prometheus = await prometheusServer({
    global: { scrape_interval: '2s', scrape_timeout: '2s', evaluation_interval: '1s' },
    rule_files: [join(folder, 'monitoring/alerts.yml')],
    scrape_configs: [{ job_name: 'shop', static_configs: [{ targets }] }],
  });
  const text = await (await fetch(`http://${a?.target}/metrics`)).text();
  t.false(text.includes('script'));
  promtool(t, ['check', 'metrics'], text);
  await untilFound(prometheus, 'count(paxakos_spare_members == 1) == 3 and sum(paxakos_is_leader) == 1');

  const firing = 'ALERTS{alertname="PaxakosNoMajority",alertstate="firing",job="shop"}';
  await c?.server.kill();
  // Seven scrapes take longer than the alert waits.
  await untilFound(prometheus, 'count_over_time((paxakos_peer_up{node_id="a",peer="c"} == 0)[10m:2s]) >= 7');
  await untilFound(prometheus, 'count(paxakos_spare_members == 0 and paxakos_has_majority == 1) == 2');
  t.deepEqual(await prometheus.query(`count_over_time(${firing}[10m])`), []);
  for (const query of dashboardQueries()) await untilFound(prometheus, query);
  for (const query of dashboardQueries('other')) t.deepEqual(await prometheus.query(query), [], query);

  await b?.server.kill();
  await untilFound(prometheus, firing);
  await untilFound(prometheus, 'sum(up) == 1 and sum(paxakos_has_leader) == 0 and sum(paxakos_healthy) == 0');
});
