// Goal: the program in the Kubernetes guide survives what a StatefulSet does to it. Method: run each pod in Linux namespaces of its own,
// under load. The test needs `unshare`, `ip` and the permission to create namespaces, and exists only on machines that have them.
import { execFile, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { dataFolder } from '@paxakos/testing';
import test from 'ava';

const root = new URL('../../../../', import.meta.url);
const rollout = fileURLToPath(new URL('./pod-rollout.js', import.meta.url));
// When the rollout ends, the kernel ends every process in its PID namespace.
const unshare = ['--user', '--map-root-user', '--net', '--pid', '--fork', '--kill-child', '--mount-proc'];
const probe = 'ip link add pods type bridge && ip link add pod type veth && test -e /proc/1/task/1/children';

test('Kubernetes guide: the manifest has the names, ports and paths that the program uses', (t) => {
  const guide = readFileSync(new URL('docs/guides/kubernetes.md', root), 'utf8');
  const [, manifest = ''] = /^```yaml\n(.*?)^```/ms.exec(guide) ?? [];
  for (const line of [
    'serviceName: orders-peers',
    'replicas: 3',
    'port: 7000',
    'path: /live, port: 8080',
    'path: /ready, port: 8080',
    'mountPath: /app/data',
  ])
    t.true(manifest.includes(line), line);
});

if (spawnSync('unshare', [...unshare, 'sh', '-c', probe]).status === 0)
  test('H99: pods restart in turn and all at once with new IP addresses, and no request under load fails', async (t) => {
    const { stdout } = await promisify(execFile)('unshare', [...unshare, process.execPath, rollout, dataFolder(t)]);
    const { figures, ...report } = JSON.parse(stdout) as { figures: { rolling: { orders: number } } };
    t.log(JSON.stringify(figures));
    t.true(figures.rolling.orders > 0);
    t.deepEqual(report, {
      alone: 503,
      last: { ready: 503, live: 200 },
      codes: Array.from({ length: 9 }, () => 0),
      failed: [],
      missing: [],
      errors: '',
    });
  });
