// Uses the names of this release that its examples do not use. It compiles and prints the same with the packages of this release.
import { autofill } from '@paxakos/autofill';
import type { Memories } from '@paxakos/core/contracts';
import { type FrozenLeases, type LeaseEntry, LeaseLostError, LeaseTable } from '@paxakos/leaser';
import type { Claims } from '@paxakos/releaser';
import { simulate, TestbedState } from '@paxakos/simulator';
import type { Leadership } from '@paxakos/track-leadership';
import {
  applyWith,
  createNode,
  curveKeyPair,
  defineDecoration,
  type Effect,
  type Importance,
  type LogEntry,
  LostError,
  type MemoryId,
  type NodeInfo,
  never,
  type PaxakosNode,
  type Starting,
  type State,
  startNode,
  type ZmqTransportOptions,
  zmqTransport,
} from 'paxakos';

type Op = LogEntry<'admit', { node: string }> | LogEntry<'dismiss', { node: string }> | LeaseEntry;
type Frozen = { members: readonly NodeInfo[]; leases?: FrozenLeases };

class Club implements State<Op, Frozen> {
  members: readonly NodeInfo[];
  readonly leases: LeaseTable;
  readonly apply: State<Op>['apply'];
  constructor({ members, leases }: Frozen) {
    this.members = members;
    this.leases = new LeaseTable(leases);
    this.apply = applyWith<Op>({
      admit: ({ node }) => {
        if (!this.members.some(({ id }) => id === node)) this.members = [...this.members, { id: node }];
      },
      dismiss: ({ node }) => {
        if (this.members.length > 1) this.members = this.members.filter(({ id }) => id !== node);
      },
      ...this.leases.handlers,
    });
  }
  cluster = () => this.members;
  concurrency = () => 16;
  freeze = (): Frozen => ({ members: this.members, leases: this.leases.freeze() });
}

const stateOf = (members: readonly NodeInfo[]) => ({
  create: () => new Club({ members }),
  thaw: (frozen: Frozen) => new Club(frozen),
});
const idsOf = (node: PaxakosNode<Op, Club>) => node.cluster.map(({ id }) => id).join('');
const until = async (isSo: () => boolean) => {
  while (!isSo()) await new Promise((resolve) => setTimeout(resolve, 10));
};

const start = (id: string, starting: Starting = { as: 'founder' }) =>
  startNode({
    id,
    state: stateOf([{ id: 'a' }, { id: 'b' }]),
    transport: 'memory:club',
    starting,
    features: {
      leaser: { table: (club: Club) => club.leases, durationMs: 60_000 },
      autofill: { importance: 'gain' },
      catchUp: { snapshotBytesMax: 1_000_000 },
      delegation: false,
      ensureLeadership: false,
    },
  });
const [a, b] = await Promise.all([start('a'), start('b')]);
await (await a.append({ id: '1', type: 'admit', node: 'c' }, { importance: 'gain' })).applied();
console.log(`members: ${idsOf(a)}`);

const importance: Importance = 'maintain';
const refusal = await b.append({ id: '2', type: 'admit', node: 'x' }, { importance, retry: never }).catch((error) => error);
const effect: Effect | undefined = refusal instanceof LostError ? refusal.effect : undefined;
const ranges: readonly Leadership[] = a.trackLeadership.lax.ranges;
console.log(`b is refused with the effect ${effect}; ${ranges.at(-1)?.leader} leads`);

const c = await start('c', { as: 'join' });
await until(() => c.participation.type === 'active');
const lease = await a.leaser.takeLease('report');
const claims: Claims = await a.read((club) => club.leases, { consistency: 'stale' });
for (const { name, durationMs } of claims.claims()) console.log(`${name} lasts ${durationMs / 1_000} s`);
console.log(`${new LeaseLostError('report', lease.token, 'as a test').lease} has a token: ${lease.token > 0}`);
await lease.release();

// Without b, the entry needs the vote of c.
const memory: MemoryId = b.memory;
const final = await b.stop();
await a.append({ id: '3', type: 'admit', node: 'a' });
if (final === undefined) throw new Error('b has no snapshot');
const resumed = await startNode({
  id: 'b',
  state: stateOf([{ id: 'a' }, { id: 'b' }]),
  transport: 'memory:club',
  starting: { as: 'resume', snapshot: { round: final.round, bytes: final.bytes.slice() } },
});
console.log(`b keeps its memory: ${resumed.memory === memory}; members: ${idsOf(resumed)}`);
await Promise.all([a.stop(), resumed.stop(), c.stop()]);

const options: ZmqTransportOptions = { bind: 'tcp://127.0.0.1:*' };
const alone = await createNode({ id: 'a', state: stateOf([{ id: 'a' }]), transport: zmqTransport(options) })
  .with(autofill({ importance: 'inquire' }))
  .with(
    defineDecoration()({
      name: 'voters',
      install: ({ openRounds }) => ({
        memories: async (): Promise<Memories> => openRounds().clusters.flatMap(({ memories }) => [...memories]),
      }),
    }),
  )
  .start();
await alone.append({ id: '1', type: 'admit', node: 'a' });
console.log(`a votes: ${String(await alone.voters.memories()) === `a,${alone.memory}`}`);
console.log(`a key has ${curveKeyPair().publicKey.length} characters`);
await alone.stop();

let asked = 0;
const { violation } = await simulate({
  seed: 1,
  nodes: 3,
  horizonMs: 500,
  state: stateOf,
  workload: (id) => ({ id, type: 'dismiss', node: 'nobody' }) as const,
  changes: { admit: (id, node) => ({ id, type: 'admit', node }), dismiss: (id, node) => ({ id, type: 'dismiss', node }) },
  rescues: true,
  leadsAlone: false,
  lacking: () => void (asked += 1),
  drive: (node, { complain }) => node.on('hookError', ({ hook }) => complain(hook)),
});
console.log(`the simulation finds ${violation?.problem ?? 'nothing'}, and has asked: ${asked > 0}`);
const testbed = new TestbedState({ members: ['a'], window: 4, counter: 0, registers: [], elements: [] });
console.log(`the testbed names ${testbed.cluster().length} member and ${testbed.concurrency()} rounds`);
