import { type DynamicModule, Inject, Module, type OnApplicationShutdown } from '@nestjs/common';
import { type StartedNode, startNode } from 'paxakos';
import { z } from 'zod';
import type { ClusterOptions } from '../launch/cluster-options.ts';

export type AppNode = StartedNode<{ elections: true; maps: { reports: string } }>;

/** The token under which the node is injected. */
export const appNode: unique symbol = Symbol('paxakos node');

/** Starts a node with the application, offers it to all modules, and stops it last. */
@Module({})
export class PaxakosModule implements OnApplicationShutdown {
  @Inject(appNode) private readonly node!: AppNode;

  static forRoot(options: ClusterOptions): DynamicModule {
    const useFactory = (): Promise<AppNode> =>
      startNode({ ...options, elections: true, maps: { reports: z.string() } });
    return { module: PaxakosModule, global: true, providers: [{ provide: appNode, useFactory }], exports: [appNode] };
  }

  async onApplicationShutdown(): Promise<void> {
    await this.node.stop();
  }
}
