// Goal: `serve` runs with the files in `deploy`, and survives what a StatefulSet does to it. Method: run each pod in Linux namespaces of
// its own, under load. That needs `unshare`, `ip` and the permission to create namespaces, and happens only on machines that have them.
import { execFile, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { dataFolder, isVerifying, skipUnless } from '@paxakos/testing';
import test from 'ava';
import { dockerfile } from './deploy-files.ts';

const root = new URL('../../../../', import.meta.url);
const rollout = fileURLToPath(new URL('./pod-rollout.js', import.meta.url));
// When the rollout ends, the kernel ends every process in its PID namespace.
const unshare = ['--user', '--map-root-user', '--net', '--pid', '--fork', '--kill-child', '--mount-proc'];
const probe = 'ip link add pods type bridge && ip link add pod type veth && test -e /proc/1/task/1/children';

test('the Dockerfile installs tarballs that npm run pack writes', (t) => {
  const names = [...dockerfile.matchAll(/vendor\/paxakos-?([a-z-]*)-0\.\*\.tgz/g)].map(([, name]) => name || 'paxakos');
  t.deepEqual(names.slice(0, 2), ['paxakos', 'cli']);
  for (const name of names)
    t.regex(readFileSync(new URL(`packages/${name}/package.json`, root), 'utf8'), /"version": "0\./);
});

const hasNamespaces = spawnSync('unshare', [...unshare, 'sh', '-c', probe]).status === 0;

if (isVerifying) {
  skipUnless(
    hasNamespaces,
    'namespaces and ip',
    test,
  )('the services of the compose file become healthy members, and stop on SIGTERM', async (t) => {
    const program = fileURLToPath(new URL('./compose-start.js', import.meta.url));
    const { stdout } = await promisify(execFile)('unshare', [...unshare, process.execPath, program, dataFolder(t)]);
    t.deepEqual(JSON.parse(stdout), { ids: ['a', 'b', 'c'], codes: [0, 0, 0], errors: '' });
  });

  skipUnless(
    hasNamespaces,
    'namespaces and ip',
    test,
  )('H99: pods restart in turn and all at once with new IP addresses, and no request under load fails', async (t) => {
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
}
