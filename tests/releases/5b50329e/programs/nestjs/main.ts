// A NestJS application in which one of the replicas writes a report, and all of them serve it.
import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { FastifyAdapter } from '@nestjs/platform-fastify';
import { clusterOptions } from '../launch/cluster-options.ts';
import { PaxakosModule, shutDownOnSignals } from './paxakos-module.ts';
import { ReportController, ReportJob } from './reports.ts';

@Module({
  imports: [PaxakosModule.forRoot(clusterOptions('nestjs'))],
  providers: [ReportJob],
  controllers: [ReportController],
})
class AppModule {}

const app = await NestFactory.create(AppModule, new FastifyAdapter(), { logger: ['error', 'warn'] });
shutDownOnSignals(app);
await app.listen(Number(process.env['PORT'] ?? 3001), '127.0.0.1');
console.log(`listens at ${await app.getUrl()}`);
