// The types of the releaser: its API on the node, and misuse that must not compile.
import { applyWith, createNode, type LogEntry, type State } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';
import { LeaseTable } from '@paxakos/leaser';
import { releaser } from '../../src/index.ts';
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

/** Uses the API with its types. */
export async function chain(): Promise<number> {
  const node = await builder.with(releaser({ table, marginMs: ({ marginMs }) => marginMs })).start();
  // @ts-expect-error: `cleared` is read-only
  node.releaser.cleared = 5;
  return node.releaser.cleared;
}

/** Misuse that must not compile. */
export function misuse(): void {
  const plain = createNode({ ...common, state: { create: () => new Plain(), thaw: () => new Plain() } });
  // @ts-expect-error: this decoration appends entries that the state does not handle
  plain.with(releaser({ table: () => new LeaseTable() }));
  // @ts-expect-error: this decoration is installed already: releaser
  builder.with(releaser({ table })).with(releaser({ table }));
  // @ts-expect-error: the state of the node has no table `locks`
  builder.with(releaser({ table: (state: { readonly locks: LeaseTable }) => state.locks }));
  // @ts-expect-error: `table` is required
  releaser({});
  // @ts-expect-error: the function must return a lease table
  releaser({ table: (state: LeasingState) => state.marginMs });
}
