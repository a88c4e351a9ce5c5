import { defineRecipe, type Recipe, type RecipeContext, type RecipeNeeds } from '@paxakos/coordination';
import { InvalidError, StoppedError } from '@paxakos/core/contracts';
import { randomId } from '@paxakos/core/plugin-kit';

export interface Queues {
  push(queue: string, job: unknown): Promise<void>;
  /** Waits for the oldest job, and removes it once `handle` has returned. If that fails, the next call gets the job again. */
  next<Result>(queue: string, handle: (job: unknown) => Result | Promise<Result>): Promise<Result>;
  size(queue: string): Promise<number>;
}

export const queues: Recipe<'queues', Queues, RecipeNeeds> = defineRecipe({
  name: 'queues',
  locks: { prefix: 'acme/queue/', accessOf: (name) => ({ operation: 'queues.take', name }) },
  // Each job has the key QUEUE/ID.
  map: {
    name: 'acme/queues',
    accessOf: ({ operation, key }) => ({
      operation: operation === 'set' ? 'queues.push' : 'queues.take',
      name: queueOf(key),
    }),
  },
  create: ({ data, link, locks, random, record }): Queues => ({
    async push(queue, job) {
      await data.map.set(`${checked(queue)}/${randomId(random)}`, job ?? null);
      record('queue_pushes_total', 1);
    },
    next: async (queue, handle) =>
      locks.using(`acme/queue/${checked(queue)}`, async ({ signal }) => {
        // A watch begins with the present keys, the oldest first.
        for await (const { key, value } of data.map.watch({ prefix: `${queue}/` }, { signal })) {
          if (value === undefined) continue;
          const result = await handle(value);
          await data.map.delete(key);
          return result;
        }
        throw signal.reason ?? new StoppedError('next');
      }),
    size: async (queue) => (await link.query<number>('queues/size', queue, { mode: 'linearizable' })).value,
  }),
  // A member counts, so that the jobs need not travel.
  services: ({ data }) => ({
    size: {
      authorize: (queue, caller) =>
        caller.demand([{ operation: 'queues.size', name: checked(queue) }]).then(() => queue),
      answer: async (queue) => (await data.map.entries({ prefix: `${checked(queue)}/`, consistency: 'stale' })).length,
    },
  }),
  metrics: {
    queue_pushes_total: { type: 'counter', help: 'The jobs that were pushed through this member' },
    queue_jobs: {
      type: 'gauge',
      help: 'The jobs in all queues',
      read: async (context) => (await jobsOf(context)).length,
    },
  },
  async list(context, { after, limit }) {
    const items = new Map<string, { name: string; summary: { jobs: number }; value: unknown }>();
    for (const { key, value } of await jobsOf(context)) {
      const item = items.get(queueOf(key)) ?? { name: queueOf(key), summary: { jobs: 0 }, value };
      item.summary.jobs += 1;
      if (item.name > after) items.set(item.name, item);
    }
    return [...items.values()].sort((one, other) => (one.name < other.name ? -1 : 1)).slice(0, limit);
  },
});

const jobsOf = ({ data }: RecipeContext) => data.map.entries({ consistency: 'stale' });

/** Returns '' for a prefix without a slash, which can select the jobs of several queues. */
const queueOf = (key: string): string => key.slice(0, Math.max(0, key.indexOf('/')));

function checked(queue: unknown): string {
  if (typeof queue === 'string' && /^[^/]{1,255}$/.test(queue)) return queue;
  throw new InvalidError('queue', queue, 'pass 1 to 255 characters without a slash');
}
