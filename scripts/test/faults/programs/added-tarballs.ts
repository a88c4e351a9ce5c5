// Uses packages from their own tarballs together with `paxakos`. The arguments are the addresses of buses, and a port on which nothing listens.
import assert from 'node:assert/strict';
import * as core from '@paxakos/core';
import { type FrozenLeases, type LeaseEntry, LeaseTable, leaser } from '@paxakos/leaser';
import { releaser } from '@paxakos/releaser';
import { natsTransport } from '@paxakos/transport-nats';
import { redisTransport } from '@paxakos/transport-redis';
import { applyWith, connectTransport, type State, StateMap, startNode, TransportError } from 'paxakos';

const [closedPort, ...buses] = process.argv.slice(2);
const alone = { id: 'a', members: [{ id: 'a' }] };

// A class with private fields is a type only of itself.
const map: core.StateMap<number> = new StateMap<number>();
assert.ok(map instanceof core.StateMap);

for (const transport of [
  natsTransport({ servers: `nats://127.0.0.1:${closedPort}`, openMsMax: 100 }),
  redisTransport({ url: `redis://127.0.0.1:${closedPort}`, openMsMax: 100 }),
  await connectTransport(`zmq+ipc://${process.cwd()}/missing`),
])
  await assert.rejects(startNode({ ...alone, transport, storage: false, locks: true }), TransportError);

class Locks implements State<LeaseEntry, FrozenLeases> {
  leases: LeaseTable;
  apply: State<LeaseEntry>['apply'];
  constructor(frozen?: FrozenLeases) {
    this.leases = new LeaseTable(frozen);
    this.apply = applyWith<LeaseEntry>(this.leases.handlers);
  }
  freeze = () => this.leases.freeze();
}
const table = (state: Locks) => state.leases;

for (const [at, transport] of buses.entries()) {
  const node = await startNode({
    ...alone,
    transport,
    storage: `added-data/${at}`,
    state: { create: () => new Locks(), thaw: (frozen) => new Locks(frozen) },
    decorations: [leaser({ table }), releaser({ table })],
  });
  const { isHeld } = await node.leaser.takeLease('report');
  console.log(`held: ${isHeld}, cleared: ${node.releaser.cleared}`);
  await node.stop();
}

// The tarball of the admin endpoint is enough for metrics.
const operated = await startNode({ ...alone, transport: 'memory:', locks: true, admin: { port: 0 } });
await operated.locks.take('report');
const textOf = async (path: string) => (await fetch(`${operated.admin.url}${path}`)).text();
assert.match(await textOf('/metrics'), /^paxakos_limit_\w+\{.*lock/m);
assert.match(await textOf('/api/locks'), /"name":"report"/);
await operated.stop();
