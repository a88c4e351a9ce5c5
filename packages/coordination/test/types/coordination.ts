// The types of `locks`, `elections`, `maps` and `coordinated`, and misuse that must not compile.
import { applyWith, createNode, type LogEntry, type State } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';
import { coordinated, elections, type LockHolder, locks, maps, type ValueSchema } from '../../src/index.ts';
import type { Lock } from '../../src/locks/locks-api.ts';

type Add = LogEntry<'add', { value: number }, number>;

class Sum implements State<Add, number> {
  value = 0;
  readonly apply = applyWith<Add>({ add: ({ value }) => value });
  freeze(): number {
    return this.value;
  }
}

const common = { id: 'a', members: [{ id: 'a' }], transport: memoryNetwork().transport('a') };
const sum = { create: () => new Sum(), thaw: () => new Sum() };
const builder = createNode({ ...common, state: coordinated(sum) });
declare const schema: ValueSchema<{ readonly max: number }>;

/** Uses the APIs with their types. */
export async function chain(): Promise<void> {
  const node = await builder
    .with(locks())
    .with(elections())
    .with(maps({ config: schema, other: true }))
    .start();
  const result: string = await node.locks.using('report', async ({ token }) => `${token}`);
  await using lock: Lock = await node.locks.take(['a', 'b'], { waitMs: 5 });
  const leader: LockHolder | undefined = await node.elections.leaderOf('cron');
  const max: number | undefined = (await node.maps.config.get('limit'))?.value.max;
  const other: unknown = (await node.maps.other.get('limit'))?.value;
  const left: number = await node.maps.transaction(({ config }) => config.get('limit')?.max ?? 0);
  const total: number = await (await node.append({ id: '1', type: 'add', value: 1 })).applied();
  const value: number = await node.read(({ own }) => own.value, { consistency: 'stale' });
  void [result, lock, leader, max, other, left, total, value];
  for await (const change of node.maps.config.watch('limit')) change.value?.max.toFixed();
  // @ts-expect-error: the schema requires a number
  await node.maps.config.set('limit', { max: '10' });
  // @ts-expect-error: there is no such map
  await node.maps.confg.get('limit');
  // @ts-expect-error: the option is called `waitMs`
  await node.locks.take('report', { wait: 5 });

  const typed = await builder.with(maps<{ limits: number }>({ limits: true })).start();
  const limit: number | undefined = (await typed.maps.limits.get('cpu'))?.value;
  void limit;
}

/** Misuse that must not compile. */
export function misuse(): void {
  const plain = createNode({ ...common, state: sum });
  // @ts-expect-error: this decoration appends entries that the state does not handle
  plain.with(locks());
  // @ts-expect-error: this decoration appends entries that the state does not handle
  plain.with(maps({ config: true }));
  // @ts-expect-error: install these decorations first: locks
  builder.with(elections());
  // @ts-expect-error: a map needs a schema, or `true`
  maps({ config: 5 });
}
