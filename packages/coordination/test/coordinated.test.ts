// Goal: `coordinated` combines locks, maps and the application's own state, and restores every snapshot without losing a part of it.
import {
  applyWith,
  createNode,
  jsonCodec,
  type LogEntry,
  type State,
  type StateFactory,
  StateMap,
} from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';
import { type LeaseEntry, LeaseTable } from '@paxakos/leaser';
import { TestClock } from '@paxakos/testing';
import test from 'ava';
import { coordinated, maps, type TransactEntry } from '../src/index.ts';
import { combinedState } from '../src/state/combined/coordinated.ts';

type Put = LogEntry<'put', { name: string; count: number }, number>;

class Stock implements State<Put, { readonly counts: StateMap<number> }> {
  readonly counts: StateMap<number>;

  constructor(counts?: StateMap<number>) {
    this.counts = new StateMap(counts);
  }

  readonly apply = applyWith<Put>({ put: ({ name, count }) => this.counts.set(name, count).size });

  freeze(): { readonly counts: StateMap<number> } {
    return { counts: this.counts.freeze() };
  }
}

const stock: StateFactory<Stock, { readonly counts: StateMap<number> }> = {
  create: () => new Stock(),
  thaw: ({ counts }) => new Stock(counts),
};

const context = { round: 1, change: () => {}, setMembers: () => {}, setConcurrency: () => {} };
const set = (number: number): TransactEntry => {
  const operations = [{ map: 'config', key: 'k', value: new Uint8Array([number]) }];
  return { id: `${number}`, type: 'map/transact', conditions: [], operations };
};
const copyOf = (frozen: unknown): unknown => jsonCodec.decode(jsonCodec.encode(frozen));

test("coordinated: a node applies entries for every part, and reads the application's own state", async (t) => {
  const clock = new TestClock();
  const transport = memoryNetwork({ clock: clock.view() }).transport('a');
  const options = { id: 'a', members: [{ id: 'a' }], transport, clock: clock.view() };
  const builder = createNode({ ...options, state: coordinated(stock) }).with(maps({ config: true }));
  const node = await clock.run(builder.start());
  const commit = await clock.run(node.append({ id: '1', type: 'put', name: 'apple', count: 3 }));
  t.is(await clock.run(commit.applied()), 1);
  await clock.run(node.maps.config.set('limit', 10));
  t.is(await node.read(({ own }) => own.counts.get('apple'), { consistency: 'stale' }), 3);
  t.like(await clock.failure(node.append({ id: '2', type: 'take' } as never)), { code: 'PAXAKOS_UNKNOWN_ENTRY' });
  await clock.run(node.stop());
});

test('coordinated: restores all parts from a snapshot', (t) => {
  const factory = coordinated(stock);
  const state = factory.create();
  state.apply({ id: '1', type: 'put', name: 'apple', count: 3 }, context);
  state.apply(set(1), context);
  const copy = factory.thaw(copyOf(state.freeze()));
  t.is(copy.own.counts.get('apple'), 3);
  t.is(combinedState(copy).maps.get('config', 'k')?.version, 1);
  t.deepEqual(jsonCodec.encode(copy.freeze()), jsonCodec.encode(state.freeze()));
});

test("coordinated: until a lock or a map is used, the frozen state is just the application's own", (t) => {
  const own = new Stock();
  own.counts.set('apple', 3);
  const factory = coordinated(stock);
  const state = factory.thaw(copyOf(own.freeze()));
  t.deepEqual(jsonCodec.encode(state.freeze()), jsonCodec.encode(own.freeze()));
  state.apply(set(1), context);
  t.is(factory.thaw(copyOf(state.freeze())).own.counts.get('apple'), 3);
});

test('coordinated: an application can add a state of its own later, but cannot drop it again', (t) => {
  const state = coordinated().create();
  state.apply(set(1), context);
  const extended = coordinated(stock).thaw(copyOf(state.freeze()));
  t.is(extended.own.counts.size, 0);
  t.is(combinedState(extended).maps.version, 1);
  extended.apply({ id: '2', type: 'put', name: 'apple', count: 3 }, context);
  t.throws(() => coordinated().thaw(copyOf(extended.freeze())), {
    code: 'PAXAKOS_INVALID',
    message: /has an own part/,
  });
  t.throws(() => coordinated().thaw(copyOf(new Stock().freeze())), { code: 'PAXAKOS_INVALID' });
});

test('coordinated: adding an application state later changes nothing until its first entry is applied', (t) => {
  const [old, added] = [coordinated(), coordinated(stock)];
  const before = old.create();
  // One of the upgraded nodes restores a snapshot of the old version, and the other one replays the log.
  const upgraded = [added.thaw(copyOf(before.freeze())), added.create()];
  for (const number of [0, 1, 2]) {
    if (number > 0) for (const state of [before, ...upgraded]) state.apply(set(number), context);
    for (const state of upgraded) t.deepEqual(jsonCodec.encode(state.freeze()), jsonCodec.encode(before.freeze()));
  }
  for (const state of upgraded) state.apply({ id: '3', type: 'put', name: 'apple', count: 3 }, context);
  const [one, other] = upgraded.map((state) => jsonCodec.encode(state.freeze()));
  t.deepEqual(one, other);
  t.is(added.thaw(jsonCodec.decode(one as Uint8Array)).own.counts.get('apple'), 3);
});

test('coordinated: refuses to restore an unknown format', (t) => {
  const frozen = { ...(coordinated().create().freeze() as object), 'paxakos/coordination': 3 };
  t.throws(() => coordinated().thaw(frozen), { code: 'PAXAKOS_INVALID', message: /unknown format 3/ });
});

test('coordinated: refuses a state that handles lock or map entries itself', (t) => {
  class Locks {
    readonly leases = new LeaseTable();
    readonly apply = applyWith<LeaseEntry>({ ...this.leases.handlers });
    readonly freeze = () => this.leases.freeze();
  }
  const factory = coordinated({ create: () => new Locks(), thaw: () => new Locks() });
  t.throws(() => factory.create(), { code: 'PAXAKOS_INVALID', message: /handles lease\// });
});

test('coordinated: a large application state is encoded in parts', (t) => {
  const state = coordinated(stock).create();
  for (let count = 0; count < 20_000; count += 1)
    state.apply({ id: `${count}`, type: 'put', name: `item ${count}`, count }, context);
  state.apply(set(1), context);
  const parts = [...jsonCodec.encodeParts(state.freeze())];
  t.true(parts.length > 10);
  t.true(Math.max(...parts.map(({ length }) => length)) < 2 ** 16);
});
