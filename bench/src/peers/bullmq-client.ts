import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';
import { type Operations, Participant, type Scheduler } from '../participant.ts';

/** A queue with a job scheduler and a worker, with the defaults of BullMQ. */
export class BullmqClient extends Participant implements Scheduler {
  protected readonly operations: Operations = {};
  readonly #queue: Queue;
  readonly #worker: Worker;
  #runs = 0;

  private constructor(url: string) {
    super();
    // A worker refuses a connection that gives up a request.
    const connection = new Redis(url, { maxRetriesPerRequest: null });
    this.#queue = new Queue('bench', { connection });
    const job = async (): Promise<void> => {
      this.#runs += 1;
    };
    this.#worker = new Worker('bench', job, { connection });
  }

  static async start(url: string): Promise<BullmqClient> {
    const client = new BullmqClient(url);
    await client.#worker.waitUntilReady();
    return client;
  }

  async schedule(expression: string): Promise<void> {
    await this.#queue.upsertJobScheduler('job', { pattern: expression, tz: 'UTC' });
  }

  runs(): number {
    return this.#runs;
  }

  async applied(): Promise<readonly number[]> {
    return [];
  }
}
