// A service of the tests of replicas. It holds a lock for life, takes part in a schedule, and appends what happens to the file `EVENTS`.
import { appendFileSync, existsSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { startReplica } from 'paxakos';

const { EVENTS = '', OPTIONS = '', PORT = '0' } = process.env;
const note = (type: string, value: unknown = ''): void =>
  appendFileSync(EVENTS, `${JSON.stringify({ type, pid: process.pid, value, at: Date.now() })}\n`);
note('starts');

const server = createServer();
let isStopping = false;
async function drain(): Promise<void> {
  await new Promise((resolve) => server.close(resolve));
  isStopping = true;
}
const logger = {
  warn: (_: object, line: string) => note('log', line),
  error: (_: object, line: string) => note('log', line),
};
const given = JSON.parse(OPTIONS) as { storage: string };
const replica = await startReplica({ ...given, logger, maps: { m: true }, schedules: true, stopOnSignals: { drain } });

// The disk of a busy test machine can stall for longer than the default duration.
const lock = await replica.locks.take(`life/${process.pid}`, { durationMs: 30_000 });
lock.signal.addEventListener('abort', () => isStopping || note('lost', lock.signal.reason?.code));
lock.signal.addEventListener('abort', () => void lock.release());
// By default, a process that is a second late would merge two ticks. A starved machine can fall minutes behind.
const everyTick = { missed: 'all', missedMax: 1_000 } as const;
replica.schedules
  .run('tick', '* * * * * *', ({ scheduledAt }) => note('tick', scheduledAt.getTime()), everyTick)
  .catch((error: unknown) => note('log', String(error)));

/** Blocks the event loop until the file exists. */
function block(path: string): void {
  note('blocks');
  while (!existsSync(path)) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50);
}

const routes: Readonly<Record<string, (argument: string) => unknown>> = {
  set: (key) => replica.maps.m.set(key, 1),
  keys: async () => (await replica.maps.m.entries()).map(({ key }) => key),
  health: () => replica.health(),
  block,
};

server.on('request', (request, response) => {
  const [, route = '', argument = ''] = (request.url ?? '').split('/').map(decodeURIComponent);
  Promise.resolve(routes[route]?.(argument)).then(
    (value) => response.end(JSON.stringify(value ?? null)),
    (error: Error & { code?: string }) => response.writeHead(503, { code: String(error.code) }).end(String(error)),
  );
});
server.listen(Number(PORT), '127.0.0.1', () => {
  note('ready', (server.address() as AddressInfo).port);
  process.send?.('ready');
});
