// A program of the Kubernetes test. It plays the StatefulSet controller, the probes and the Service, and prints a report as JSON.
import { setTimeout as sleep } from 'node:timers/promises';
import { livenessMs, until } from '@paxakos/testing';
import { pods as containers, probes } from './deploy-files.ts';
import { PodSet, secret } from './pod-set.ts';

const names = ['paxakos-0', 'paxakos-1', 'paxakos-2'] as const;
/** The time for which the name of a restarted pod keeps its former address, as in a DNS cache, in milliseconds. */
const staleMs = 1_000;

const pods = new PodSet(process.argv[2] ?? '', containers);
/** The pods that receive requests, each with a function that ends its load. */
const service = new Map<string, () => Promise<unknown>>();
const acknowledged: string[] = [];
const failed: string[] = [];
let orders = 0;
let slowestMs = 0;

/** Resolves to the HTTP status and the body. The status is 0 if the pod does not answer. `path` begins with the port. */
async function answerOf(name: string, path: string, init: RequestInit = {}): Promise<[status: number, body: string]> {
  try {
    const response = await fetch(`http://${pods.addressOf(name)}${path}`, {
      ...init,
      signal: AbortSignal.timeout(livenessMs),
    });
    return [response.status, await response.text()];
  } catch (error) {
    return [0, String(error)];
  }
}

const statusOf = async (name: string, path: string): Promise<number> => (await answerOf(name, path))[0];
const headers = { authorization: `Bearer ${secret}` };

const untilStatus = (name: string, path: string, status: number): Promise<void> =>
  until(
    () => `${pods.errors}\n${name} answers ${path} with ${status}`,
    async () => (await statusOf(name, path)) === status,
  );

async function order(name: string): Promise<void> {
  const path = `/${++orders}`;
  const began = performance.now();
  const body = JSON.stringify({ map: 'orders', key: path, value: true, timeoutMs: livenessMs });
  const [status, text] = await answerOf(name, ':7401/api/map/set', { method: 'POST', headers, body });
  if (status === 200) acknowledged.push(path);
  else failed.push(text);
  slowestMs = Math.max(slowestMs, performance.now() - began);
}

/** Waits until a pod is ready, and then keeps sending orders to it. */
async function serve(name: string): Promise<void> {
  await untilStatus(name, probes.ready, 200);
  const draining = new AbortController();
  const load = (async () => {
    while (!draining.signal.aborted) await Promise.all([order(name), order(name), sleep(100)]);
  })();
  service.set(name, () => {
    draining.abort();
    return load;
  });
}

async function restart(name: string): Promise<void> {
  await pods.start(name);
  await untilStatus(name, probes.live, 200);
  await sleep(staleMs);
  pods.publish(name);
  await serve(name);
}

/** Takes a pod out of the Service, as the `preStop` pause does, and stops it. */
async function terminate(name: string): Promise<unknown> {
  await service.get(name)?.();
  return await pods.end(name, 'SIGTERM');
}

// The first pod is alone, and cannot resolve the names of its peers.
await pods.start('paxakos-0');
await untilStatus('paxakos-0', probes.live, 200);
const alone = await statusOf('paxakos-0', probes.ready);
for (const name of names.slice(1)) await pods.start(name);
for (const name of names) pods.publish(name);
await Promise.all(names.map(serve));

const codes: unknown[] = [];
for (const name of names.toReversed()) {
  codes.push(await terminate(name));
  await restart(name);
}
const rolling = { orders, slowestMs: Math.round(slowestMs) };

// The machine of a pod fails.
await service.get('paxakos-1')?.();
pods.unplug('paxakos-1');
await pods.end('paxakos-1', 'SIGKILL');
await restart('paxakos-1');

// All pods move at once.
for (const name of names) await service.get(name)?.();
codes.push(...(await Promise.all(names.map(terminate))));
await Promise.all(names.map(restart));
for (const name of names) await service.get(name)?.();

const stored = await pods.exec('paxakos-0', ['paxakos', 'map', 'list', 'orders', '--json']);
const missing = acknowledged.filter((path) => !stored.includes(`"${path}"`));

// The last pod has no majority.
codes.push(await terminate('paxakos-2'), await terminate('paxakos-1'));
const last = { ready: await statusOf('paxakos-0', probes.ready), live: await statusOf('paxakos-0', probes.live) };
codes.push(await terminate('paxakos-0'));
const figures = { rolling, orders, slowestMs: Math.round(slowestMs) };
console.log(JSON.stringify({ alone, last, codes, failed, missing, errors: pods.errors, figures }));
