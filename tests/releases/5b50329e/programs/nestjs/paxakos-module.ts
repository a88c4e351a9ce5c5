import { type DynamicModule, type INestApplication, Inject, Module, type OnApplicationShutdown } from '@nestjs/common';
import { type StartedNode, startNode } from 'paxakos';
import { z } from 'zod';
import type { ClusterOptions } from '../launch/cluster-options.ts';

export type AppNode = StartedNode<{ elections: true; schedules: true; maps: { reports: string } }>;

/** The token under which the node is injected. */
export const appNode: unique symbol = Symbol('paxakos node');

/** Starts a node with the application, and offers it to all modules. */
@Module({})
export class PaxakosModule implements OnApplicationShutdown {
  @Inject(appNode) private readonly node!: AppNode;

  static forRoot(options: ClusterOptions): DynamicModule {
    const useFactory = (): Promise<AppNode> =>
      startNode({ ...options, elections: true, schedules: true, maps: { reports: z.string() } });
    return { module: PaxakosModule, global: true, providers: [{ provide: appNode, useFactory }], exports: [appNode] };
  }

  async onApplicationShutdown(): Promise<void> {
    await this.node.stop();
  }
}

/**
 * Replaces `app.enableShutdownHooks()`. Nest calls `onModuleDestroy` first, so jobs would go on after their pools have closed, and would fail. Here,
 * the requests end while the node works, and the jobs end while the providers work.
 */
export function shutDownOnSignals(app: INestApplication): void {
  async function shutDown(): Promise<void> {
    await app.getHttpAdapter().close();
    await app.get<AppNode>(appNode).stop();
    await app.close();
  }
  void new Promise((resolve) => process.on('SIGTERM', resolve).on('SIGINT', resolve)).then(shutDown);
}
