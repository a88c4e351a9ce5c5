import { JobCluster } from './job-cluster.ts';
import { range } from './schedule-cluster.ts';

/** A cluster with many clients. */
export class Crowd extends JobCluster {
  crowd: readonly string[] = [];
  /** The client of each query that a worker has sent. */
  readonly askers: string[] = [];

  static async begin(clientCount: number): Promise<Crowd> {
    const cluster = new Crowd('clients');
    cluster.crowd = range(1, clientCount).map((at) => `client-${at}`);
    cluster.clientsOptions = {
      authorize: ({ client, operation }) => operation !== 'handle' || cluster.askers.push(client) > 0,
    };
    await cluster.begin();
    for (const id of cluster.crowd) await cluster.boot(id);
    cluster.network.setAll({ delayMs: 2 });
    return cluster;
  }

  /** Lets each client wait for jobs. */
  async handleIdly(work?: Parameters<JobCluster['handle']>[1]): Promise<void> {
    for (const id of this.crowd) void this.handle(id, work);
    await this.clock.pass(1_500);
    this.askers.length = 0;
  }

  /** The milliseconds from this second to the start of a run. */
  async delayOf(run: number, seconds: number): Promise<number> {
    return Math.round(((await this.started(run)).startedAt - seconds) * 1_000);
  }
}
