import { setTimeout as sleep } from 'node:timers/promises';
import {
  Controller,
  Get,
  Inject,
  Injectable,
  type OnApplicationBootstrap,
  ServiceUnavailableException,
} from '@nestjs/common';
import { type AppNode, appNode } from './paxakos-module.ts';

/** Runs on one replica at a time. If that one stops or fails, another one takes over. */
@Injectable()
export class ReportJob implements OnApplicationBootstrap {
  @Inject(appNode) private readonly node!: AppNode;

  onApplicationBootstrap(): void {
    const { elections, id, maps } = this.node;
    // `run` resolves when the node stops, so the start of the application must not wait for it.
    void elections.run('report', async ({ signal }) => {
      console.log('writes the reports');
      do await maps.reports.set('latest', `written by ${id} at ${new Date().toISOString()}`, { signal });
      while (await sleep(1_000, true, { signal }));
    });
  }
}

@Controller('reports')
export class ReportController {
  @Inject(appNode) private readonly node!: AppNode;

  /** Every replica gives the same answer, whichever one wrote the report. */
  @Get('latest')
  async latest(): Promise<{ report: string | null }> {
    try {
      const latest = await this.node.maps.reports.get('latest', { signal: AbortSignal.timeout(5_000) });
      return { report: latest?.value ?? null };
    } catch (cause) {
      throw new ServiceUnavailableException('no majority of the replicas answers', { cause });
    }
  }
}
