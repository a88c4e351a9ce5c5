// The types of the leaser: its API on the node, and misuse that must not compile.
import { applyWith, createNode, type LogEntry, type State } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';
import { type Lease, LeaseTable, leaser, type TakeResult } from '../../src/index.ts';
import { type LeasingState, leasingStates } from '../leasing-state.ts';

type PlainEntry = LogEntry<'add', { value: number }, number>;

/** A state whose log has no lease entries. */
class Plain implements State<PlainEntry, number> {
  value = 0;
  readonly apply: State<PlainEntry>['apply'] = applyWith<PlainEntry>({ add: ({ value }) => value });
  freeze(): number {
    return this.value;
  }
}

const common = { id: 'a', members: [{ id: 'a' }], transport: memoryNetwork().transport('a') };
const builder = createNode({ ...common, state: leasingStates });
const table = ({ leases }: LeasingState): LeaseTable => leases;

/** Uses the API, and the outcomes of entries, with their types. */
export async function chain(): Promise<void> {
  const node = await builder.with(leaser({ table, durationMs: ({ durationMs }) => durationMs })).start();
  await using lease: Lease = await node.leaser.takeLease('x', { durationMs: 1_000, waitMs: 5_000 });
  const token: number = lease.token;
  const several: Lease = await node.leaser.takeLease(['x', 'y'], { limit: 2, value: { url: 'http://a' } });
  const take = { type: 'lease/take', session: 's', holder: 'a', durationMs: 5, claims: [] } as const;
  const commit = await node.append({ id: '1', ...take });
  const results: readonly TakeResult[] = await commit.applied();
  const outcome: number = new LeaseTable().apply({ id: '1', type: 'lease/release', claims: ['c'] });
  void [token, several, results, outcome];
  // @ts-expect-error: the option is called `durationMs`
  await node.leaser.takeLease('x', { duration: 1_000 });
  // @ts-expect-error: tokens are read-only
  lease.token = 5;
}

/** Misuse that must not compile. */
export function misuse(): void {
  const plain = createNode({ ...common, state: { create: () => new Plain(), thaw: () => new Plain() } });
  // @ts-expect-error: this decoration appends entries that the state does not handle
  plain.with(leaser({ table: () => new LeaseTable() }));
  // @ts-expect-error: this decoration is installed already: leaser
  builder.with(leaser({ table })).with(leaser({ table }));
  // @ts-expect-error: the state of the node has no table `locks`
  builder.with(leaser({ table: (state: { readonly locks: LeaseTable }) => state.locks }));
  // @ts-expect-error: `table` is required
  leaser({});
  // @ts-expect-error: the function must return a lease table
  leaser({ table: (state: LeasingState) => state.durationMs });
}
