import { applyWith, createNode, type State } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';
import { type FrozenLeases, type LeaseEntry, LeaseTable, leaser } from '@paxakos/leaser';
import { releaser } from '@paxakos/releaser';

class Locks implements State<LeaseEntry, FrozenLeases> {
  leases: LeaseTable;
  apply: State<LeaseEntry>['apply'];
  constructor(frozen?: FrozenLeases) {
    this.leases = new LeaseTable(frozen);
    this.apply = applyWith<LeaseEntry>(this.leases.handlers);
  }
  freeze = () => this.leases.freeze();
}

const network = memoryNetwork();
const table = (state: Locks) => state.leases;
const start = (id: string) =>
  createNode({
    id,
    members: [{ id: 'a' }, { id: 'b' }, { id: 'c' }],
    state: { create: () => new Locks(), thaw: (frozen) => new Locks(frozen) },
    transport: network.transport(id),
  })
    .with(leaser({ table, durationMs: 500 }))
    .with(releaser({ table, marginMs: 100, checkMs: 20 }))
    .start();
const [a, b, c] = await Promise.all([start('a'), start('b'), start('c')]);

// Node a is cut off while it holds a lease. After the lease has expired, another node clears it, and node b gets it.
const former = await a.leaser.takeLease('report');
network.cut('a');
const lease = await b.leaser.takeLease('report');
console.log(`b holds the lease, with a greater token: ${lease.token > former.token}`);
await lease.release();
console.log(`cleared ${b.releaser.cleared + c.releaser.cleared} time`);
await Promise.all([a.stop(), b.stop(), c.stop()]);
