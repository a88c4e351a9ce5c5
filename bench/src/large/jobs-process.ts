// A process of the benchmark of jobs. It plans empty jobs, and then measures how fast it runs them.
import { callAll } from '../maps-load.ts';

export type Queue = 'replica' | 'bullmq' | 'groupmq';

export interface JobsRequest {
  readonly count: number;
  readonly concurrency: number;
  /** The number of groups, or 0 for jobs without one. */
  readonly groups: number;
}

interface Opened {
  plan(kind: string, key: string, group: string | undefined): Promise<unknown>;
  /** Returns a function that ends the work. */
  handle(kind: string, concurrency: number, job: () => Promise<void>): () => Promise<unknown>;
}

async function openBullmq(url: string): Promise<Opened> {
  const [bullmq, { Redis }] = await Promise.all([import('bullmq'), import('ioredis')]);
  const connection = new Redis(url, { maxRetriesPerRequest: null });
  const queues = new Map<string, InstanceType<typeof bullmq.Queue>>();
  return {
    plan(kind, key) {
      const queue = queues.get(kind) ?? new bullmq.Queue(kind, { connection });
      queues.set(kind, queue);
      // A job of paxakos is gone once it has succeeded.
      return queue.add(key, {}, { removeOnComplete: true });
    },
    handle(kind, concurrency, job) {
      const worker = new bullmq.Worker(kind, job, { connection, concurrency });
      return () => worker.close();
    },
  };
}

async function openGroupmq(url: string): Promise<Opened> {
  const [groupmq, { Redis }] = await Promise.all([import('groupmq'), import('ioredis')]);
  const redis = new Redis(url, { maxRetriesPerRequest: null });
  const queues = new Map<string, InstanceType<typeof groupmq.Queue>>();
  const queueOf = (namespace: string): InstanceType<typeof groupmq.Queue> => {
    const queue = queues.get(namespace) ?? new groupmq.Queue({ redis, namespace });
    queues.set(namespace, queue);
    return queue;
  };
  return {
    plan: (kind, jobId, groupId = '') => queueOf(kind).add({ groupId, jobId, data: {} }),
    handle(kind, concurrency, handler) {
      const worker = new groupmq.Worker({ queue: queueOf(kind), handler, concurrency });
      return () => worker.close();
    },
  };
}

async function openReplica(storage: string): Promise<Opened> {
  const { startReplica } = await import('paxakos');
  const { schedules } = await startReplica({ storage, schedules: true });
  return {
    plan: (kind, key, group) => schedules.plan(kind, key, { group }),
    handle(kind, concurrency, job) {
      const end = new AbortController();
      const handling = schedules.handle(kind, job, { concurrency, signal: end.signal });
      return () => {
        end.abort();
        return handling;
      };
    },
  };
}

const [queue, place = ''] = process.argv.slice(2);
const opened = await { replica: openReplica, bullmq: openBullmq, groupmq: openGroupmq }[queue as Queue](place);
let kinds = 0;

/** Resolves to the jobs a second. */
async function measure({ count, concurrency, groups }: JobsRequest): Promise<number> {
  const kind = `empty-${++kinds}`;
  await callAll(count, (at) => opened.plan(kind, `job-${at}`, groups > 0 ? `group-${at % groups}` : undefined));
  let [runs, firstAt] = [0, 0];
  let stop = (): Promise<unknown> => Promise.resolve();
  const ms = await new Promise<number>((resolve) => {
    stop = opened.handle(kind, concurrency, async () => {
      if (++runs === 1) firstAt = performance.now();
      if (runs === count) resolve(performance.now() - firstAt);
    });
  });
  await stop();
  return ((count - 1) / ms) * 1_000;
}

process.on('message', (request: JobsRequest) => void measure(request).then((rate) => process.send?.(rate)));
process.on('disconnect', () => process.exit());
process.send?.('ready');
