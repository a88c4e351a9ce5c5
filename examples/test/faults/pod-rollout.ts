// A program of the Kubernetes test. It plays the StatefulSet controller, the probes and the Service, and prints a report as JSON.
import { setTimeout as sleep } from 'node:timers/promises';
import { livenessMs } from '@paxakos/testing';
import { PodSet } from './pod-set.ts';

const names = ['orders-0', 'orders-1', 'orders-2'] as const;
/** The time for which the name of a restarted pod keeps its former address, as in a DNS cache, in milliseconds. */
const staleMs = 1_000;

const pods = new PodSet(process.argv[2] ?? '');
/** The pods that receive requests, each with a function that ends its load. */
const service = new Map<string, () => Promise<unknown>>();
const acknowledged: string[] = [];
const failed: string[] = [];
let orders = 0;
let slowestMs = 0;

/** Resolves to the HTTP status, or to 0 if the pod does not answer. */
async function statusOf(name: string, path: string, method = 'GET'): Promise<number> {
  try {
    const signal = AbortSignal.timeout(livenessMs);
    const response = await fetch(`http://${pods.addressOf(name)}:8080${path}`, { method, signal });
    await response.arrayBuffer();
    return response.status;
  } catch {
    return 0;
  }
}

async function untilStatus(name: string, path: string, status: number): Promise<void> {
  const limit = performance.now() + livenessMs;
  while ((await statusOf(name, path)) !== status) {
    if (performance.now() > limit) throw new Error(`${name} does not answer ${path} with ${status}: ${pods.errors}`);
    await sleep(50);
  }
}

async function order(name: string): Promise<void> {
  const path = `/${++orders}`;
  const began = performance.now();
  ((await statusOf(name, path, 'PUT')) === 200 ? acknowledged : failed).push(path);
  slowestMs = Math.max(slowestMs, performance.now() - began);
}

/** Waits until a pod is ready, and then keeps sending orders to it. */
async function serve(name: string): Promise<void> {
  await untilStatus(name, '/ready', 200);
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
  await untilStatus(name, '/live', 200);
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
await pods.start('orders-0');
await untilStatus('orders-0', '/live', 200);
const alone = await statusOf('orders-0', '/ready');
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
await service.get('orders-1')?.();
pods.unplug('orders-1');
await pods.end('orders-1', 'SIGKILL');
await restart('orders-1');

// All pods move at once.
for (const name of names) await service.get(name)?.();
codes.push(...(await Promise.all(names.map(terminate))));
await Promise.all(names.map(restart));
for (const name of names) await service.get(name)?.();

const missing: string[] = [];
for (const [at, path] of acknowledged.entries())
  if ((await statusOf(names[at % names.length] as string, path)) !== 200) missing.push(path);

// The last pod has no majority.
codes.push(await terminate('orders-2'), await terminate('orders-1'));
const last = { ready: await statusOf('orders-0', '/ready'), live: await statusOf('orders-0', '/live') };
codes.push(await terminate('orders-0'));
const figures = { rolling, orders, slowestMs: Math.round(slowestMs) };
console.log(JSON.stringify({ alone, last, codes, failed, missing, errors: pods.errors, figures }));
