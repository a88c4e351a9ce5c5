// This file is only compiled. It checks that the option `jobs` types a node from `createNode`.
import { coordinated, locks, maps, type ValueSchema } from '@paxakos/coordination';
import { createNode } from '@paxakos/core';
import { schedules } from '../src/index.ts';

export async function typed(mail: ValueSchema<{ to: string }>): Promise<void> {
  const builder = createNode({ id: 'a', members: ['a'], state: coordinated() })
    .with(locks())
    .with(maps({}));
  const node = await builder.with(schedules({ jobs: { mail } })).start();
  await node.schedules.plan('mail', '1', { data: { to: 'ada' } });
  // @ts-expect-error: the field is misspelt
  await node.schedules.plan('mail', '1', { data: { too: 'ada' } });
  const plain = await builder.with(schedules()).start();
  await plain.schedules.plan<number>('any', '1', { data: 1 });
}
