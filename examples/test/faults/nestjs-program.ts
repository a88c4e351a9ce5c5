// The NestJS example with a worker whose pool closes in `onModuleDestroy`. It gets SIGTERM during a backlog and an open request.
import { setTimeout as sleep } from 'node:timers/promises';
import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { FastifyAdapter } from '@nestjs/platform-fastify';
import { type AppNode, appNode, PaxakosModule, shutDownOnSignals } from '../../src/nestjs/paxakos-module.ts';

const pool = {
  isOpen: true,
  async onModuleDestroy(): Promise<void> {
    pool.isOpen = false;
    await sleep(300);
    console.log(`failed: ${failed}`);
  },
};
let failed = 0;

class AppModule {}
const cluster = { id: 'a', members: ['a'], transport: 'memory:' };
Module({ imports: [PaxakosModule.forRoot(cluster as never)], providers: [{ provide: 'pool', useValue: pool }] })(
  AppModule,
);

const adapter = new FastifyAdapter();
const app = await NestFactory.create(AppModule, adapter, { logger: false });
const { maps, schedules } = app.get<AppNode>(appNode);
adapter.getInstance().get('/', async () => {
  process.kill(process.pid, 'SIGTERM');
  await sleep(200);
  await maps.reports.set('latest', 'written');
  return 'answered';
});
shutDownOnSignals(app);
await app.listen(0, '127.0.0.1');

async function query(): Promise<void> {
  await sleep(20);
  if (!pool.isOpen) failed += 1;
}
await Promise.all(Array.from({ length: 1_000 }, (_, key) => schedules.plan('mail', `${key}`)));
void schedules.handle('mail', query, { concurrency: 2 });
const response = await fetch(await app.getUrl(), { headers: { connection: 'close' } });
console.log(await response.text());
