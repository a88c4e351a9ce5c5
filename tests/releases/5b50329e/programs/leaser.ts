import { applyWith, createNode, type State } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';
import { type FrozenLeases, type LeaseEntry, LeaseTable, leaser } from '@paxakos/leaser';

// This state contains only leases. If your log has other entries, too, use applyWith<Op | LeaseEntry>({ …, ...this.leases.handlers }).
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
const start = (id: string) =>
  createNode({
    id,
    members: [{ id: 'a' }, { id: 'b' }, { id: 'c' }],
    state: { create: () => new Locks(), thaw: (frozen) => new Locks(frozen) },
    transport: network.transport(id),
  })
    .with(leaser({ table: (state: Locks) => state.leases, durationMs: 5_000 }))
    .start();
const [a, b, c] = await Promise.all([start('a'), start('b'), start('c')]);

// This is the resource that the lease protects. It refuses every token that is lower than the greatest one so far.
let greatest = 0;
const write = (token: number, text: string) => {
  if (token < greatest) throw new Error(`token ${token} belongs to a former holder`);
  greatest = token;
  console.log(text);
};

{
  await using lease = await a.leaser.takeLease('report');
  lease.check(); // throws if the lease is no longer held; lease.signal is then aborted
  write(lease.token, 'a writes');
} // released here

await using lease = await b.leaser.takeLease('report', { waitMs: 2_000 });
write(lease.token, `b writes, and still holds the lease: ${lease.isHeld}`);
const refused = await c.leaser.takeLease('report', { waitMs: 0 }).catch((error) => error.code);
console.log(`c: ${refused}`);
await lease.release();
await Promise.all([a.stop(), b.stop(), c.stop()]);
