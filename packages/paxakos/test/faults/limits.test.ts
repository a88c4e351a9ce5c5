// Goal: one heavy caller harms nobody else, through each entrance and on each bus (H113). Method: a process drives one kind of call to its
// limit or past it. It holds a lock and watches, and so does a neighbour that writes all the while.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { natsServer, redisServer } from '@paxakos/servers';
import { cases, dataFolder, failureOf, livenessMs, Starvation } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import type { Steps } from '../heavy/heavy-process.ts';
import { flawsOf, type LoadName, loads } from '../heavy/loads.ts';

/** The most memory that the process of a member may ever have had, with its garbage. */
const peakMebibytesMax = 1_024;

type Process = <Name extends keyof Steps>(
  name: Name,
  ...args: Parameters<Steps[Name]>
) => Promise<Awaited<ReturnType<Steps[Name]>>>;
type Setting = (t: ExecutionContext) => Promise<readonly [member: Process, heavy: Process, neighbour: Process]>;

async function start(t: ExecutionContext, ...how: Parameters<Steps['start']>): Promise<Process> {
  const child = fork(new URL('../heavy/heavy-process.js', import.meta.url), { execArgv: [] });
  t.teardown(async () => void (child.kill('SIGKILL') && (await once(child, 'exit'))));
  const step = async (...message: unknown[]) => {
    child.send(message);
    const [{ value, error }] = await once(child, 'message', { signal: AbortSignal.timeout(2 * livenessMs) });
    if (error !== undefined) throw Object.assign(new Error(), error);
    return value;
  };
  await step('start', ...how);
  return step;
}

const clientsOver =
  (address: (t: ExecutionContext) => Promise<string>): Setting =>
  async (t) => {
    const common = { members: ['a'], transport: await address(t) };
    const member = await start(t, 'startNode', { ...common, id: 'a', storage: dataFolder(t) });
    return [member, await start(t, 'connect', common), await start(t, 'connect', common)];
  };

const broker = (begin: typeof natsServer | typeof redisServer) => async (t: ExecutionContext) => {
  const server = await begin();
  t.teardown(() => server[Symbol.asyncDispose]());
  return server.url;
};

const settings = {
  async replicas(t) {
    const options = { storage: dataFolder(t) };
    const host = await start(t, 'startReplica', options);
    return [host, await start(t, 'startReplica', options), host];
  },
  async members(t) {
    const common = { members: ['a', 'b', 'c'], transport: `tcp+unix://${dataFolder(t)}` };
    const node = (id: string) => start(t, 'startNode', { ...common, id, storage: dataFolder(t) });
    return Promise.all([node('a'), node('b'), node('c')]);
  },
  'clients over TCP': clientsOver(async (t) => `tcp+unix://${dataFolder(t)}`),
  'clients over ZeroMQ': clientsOver(async (t) => `zmq+ipc://${dataFolder(t)}`),
  'clients over NATS': clientsOver(broker(natsServer)),
  'clients over Redis': clientsOver(broker(redisServer)),
} satisfies Record<string, Setting>;

const allLoads = Object.keys(loads) as LoadName[];
/** A bus knows nothing of the kind of a call. These loads send blocks and smaller messages in both directions. */
const busLoads: LoadName[] = [
  '300 listings of 200 kB',
  '1,000 listings of 60 kB',
  '300 entries of 200 kB',
  '1,000 entries of 60 kB',
];

for (const [where, setting] of Object.entries<Setting>(settings)) {
  const always: LoadName[] = where === 'replicas' ? ['300 listings of 200 kB'] : [];
  for (const name of new Set(cases(always, where.startsWith('clients') ? busLoads : allLoads)))
    test.serial(`H113: ${where}: ${name} cost no lock, watch or write`, async (t) => {
      const starvation = new Starvation(t);
      const [member, heavy, neighbour] = await setting(t);
      await neighbour('settle', 'neighbour');
      await heavy('settle', 'heavy');
      await neighbour('work');
      const counts = await heavy('load', name);
      const failures = flawsOf(name, counts).map((code) => failureOf({ code }));
      for (const each of [neighbour, heavy])
        await each('check').catch((error: unknown) => failures.push(failureOf(error)));
      const peak = await member('peakMebibytes');
      t.log(`${JSON.stringify(counts)}, ${peak} MiB`);
      t.deepEqual(starvation.unexcused(failures), []);
      t.true(peak < peakMebibytesMax, `${peak} MiB`);
    });
}
