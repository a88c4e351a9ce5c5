// Goal: the bytes of entries, queries and frozen states never change without a new version. `version-1.json` comes from the first release.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { Readable } from 'node:stream';
import { jsonCodec } from '@paxakos/core';
import test from 'ava';
import { coordinated, type MapOperation } from '../../src/index.ts';
import { encodeKeys, encodeResults } from '../../src/maps/wire/key-query.ts';
import { combinedState } from '../../src/state/combined/coordinated.ts';
import { encodeBatch } from '../../src/state/entries/map-batch.ts';
import { handlerPlanner } from '../../src/state/jobs/handler-planner.ts';
import { jobPlanner } from '../../src/state/jobs/job-plans.ts';
import { batchOf } from '../stored-batch.ts';

const goldenOf = (version: number): unknown => JSON.parse(readFileSync(`test/golden/version-${version}.json`, 'utf8'));
const hex = (bytes: unknown): string => Buffer.from(bytes as Uint8Array).toString('hex');
const value = Uint8Array.of(49);

function stateAfter(entries: readonly object[]): { readonly frozen: string; readonly outcomes: readonly unknown[] } {
  const factory = coordinated();
  let state = factory.create();
  const outcomes = entries.map((entry) => {
    state = factory.thaw(jsonCodec.decode(jsonCodec.encode(state.freeze())));
    return state.apply({ id: 'x', ...entry } as never, {} as never);
  });
  return { frozen: new TextDecoder().decode(jsonCodec.encode(state.freeze())), outcomes };
}

const first = [
  {
    type: 'map/transact',
    conditions: [],
    operations: [
      { map: 'm', key: 'k', value },
      { map: 'n', key: 'k', value, ttlMs: 5 },
      { map: 'n', key: 'l', value },
    ],
  },
  {
    type: 'map/transact',
    conditions: [],
    operations: [
      { map: 'm', key: 'k', value },
      { map: 'n', key: 'l' },
    ],
  },
];

test('golden: until an entry of version 2 is applied, the frozen state is that of the first release', (t) => {
  t.deepEqual({ state: stateAfter(first).frozen }, goldenOf(1));
});

test('golden: the formats of version 2', (t) => {
  const bytes = batchOf(2, [
    {
      conditions: [{ map: 'm', key: 'k', version: 4 }],
      operations: [
        { map: 'm', key: 'k' },
        { map: 'ü', key: 'k', value, ttlMs: 300 },
      ],
    },
    'refused',
    { conditions: [{ map: 'n', key: 'k', version: 0 }], operations: [{ map: 'n', key: 'k', value }] },
  ]);
  const raise = { type: 'coordination/raise', version: 2, cluster: 'c', atLeast: 2 ** 40 };
  const { frozen, outcomes } = stateAfter([
    ...first,
    { type: 'map/batch', bytes },
    { type: 'map/tick', version: 2, from: 0, to: 9 },
    raise,
    raise,
  ]);
  const keys = hex(
    encodeKeys([
      { map: 'm', key: 'k' },
      { map: 'm', key: 'l' },
    ]),
  );
  const results = hex(encodeResults(['absent', { version: 200, value }, 'refused'], 100));
  t.deepEqual({ batch: hex(bytes), outcomes: hex(outcomes[2]), keys, results, state: frozen }, goldenOf(2));
});

test('golden: the formats of version 3', (t) => {
  const none = { conditions: [], operations: [] };
  const write = (version: number) => ({
    conditions: [{ map: 'm', key: 'k', version }],
    operations: [{ map: 'm', key: 'k', value }],
  });
  const turn = { kind: 'turn', place: 0, skip: 0, wish: 'wait' } as const;
  const increment = { kind: 'increment', map: 'n', key: 'k', by: -2.5, ttlMs: undefined } as const;
  const batches = [
    [
      { ...none, step: increment },
      { ...none, step: { ...increment, by: 1 - 2 ** 53, ttlMs: 7 } },
      { ...write(0), step: turn },
    ],
    [
      { ...write(4), step: turn },
      { ...write(4), step: { ...turn, place: 1, skip: 9, wish: 'stay' } },
    ],
    [{ ...none, step: { kind: 'prefix', map: 'n', key: '', upTo: 6 } }],
  ] as const;
  const entries = batches.map((calls) => ({ type: 'map/batch', bytes: batchOf(3, calls) }));
  const { frozen, outcomes } = stateAfter([...first, ...entries]);
  const actual = {
    batches: entries.map(({ bytes }) => hex(bytes)),
    outcomes: outcomes.slice(2).map(hex),
    state: frozen,
  };
  t.deepEqual(actual, goldenOf(3));
});

test('golden: the formats of version 4', (t) => {
  const none = { conditions: [], operations: [] };
  const kept = { map: 'n', key: 'k', value, keepTtl: true };
  const bytes = batchOf(4, [
    { ...none, operations: [kept, { ...kept, key: 'ü', ttlMs: 2 ** 40 }] },
    { ...none, step: { kind: 'increment', map: 'n', key: 'k', by: 1, ttlMs: 7, keepTtl: true } },
    { ...none, step: { kind: 'limits', keysMax: 1_000_000, bytesMax: 0 } },
  ]);
  const entries = [...first, { type: 'map/tick', version: 2, from: 0, to: 9 }, { type: 'map/batch', bytes }];
  const { frozen, outcomes } = stateAfter(entries);
  // The members compare their pages, so the places of splits and merges belong to the format.
  const changes = (count: number, lengthOf: (at: number) => number | undefined) => {
    const operations = Array.from({ length: count }, (_, at) => {
      const length = lengthOf(at);
      return { map: 'm', key: `${(at * 37) % 211}`, ...(length !== undefined && { value: new Uint8Array(length) }) };
    });
    return { type: 'map/batch', bytes: batchOf(2, [{ conditions: [], operations }]) };
  };
  const paged = stateAfter([
    changes(100, (at) => at * 3),
    ...entries,
    changes(211, (at) => (at % 50 === 0 ? 5_000 : at)),
    changes(170, () => undefined),
  ]);
  const pages = createHash('sha256').update(paged.frozen).digest('hex');
  const actual = { batch: hex(bytes), outcomes: hex(outcomes[3]), state: frozen, pages };
  t.deepEqual(actual, goldenOf(4));
});

test('golden: the formats of version 5', (t) => {
  const operations = [{ map: 'm', key: 'k', value }];
  const after = (follows: number) => ({ conditions: [{ map: 'm', key: 'k', version: 1, follows }], operations });
  const bytes = batchOf(5, [{ conditions: [], operations }, after(1), after(2)]);
  const { frozen, outcomes } = stateAfter([{ type: 'map/batch', bytes }, ...first]);
  t.deepEqual({ batch: hex(bytes), outcomes: hex(outcomes[0]), state: frozen }, goldenOf(5));
});

test('golden: the formats of version 6', (t) => {
  const operations: MapOperation[] = [];
  const { plan, cancel } = handlerPlanner(6, (operation) => operations.push(operation) > 0);
  plan('mail', 'a', { at: new Date(5), data: [1] });
  cancel('mail', 'b');
  const step = { kind: 'limits', keysMax: 0, bytesMax: 0, addsJobQuota: true } as const;
  const bytes = batchOf(6, [
    { conditions: [], operations },
    { conditions: [], operations: [], step },
  ]);
  const { frozen, outcomes } = stateAfter([{ type: 'map/batch', bytes }, ...first]);
  t.deepEqual({ batch: hex(bytes), outcomes: hex(outcomes[0]), state: frozen }, goldenOf(6));
});

test('golden: the formats of version 8', async (t) => {
  const claims = [{ names: ['l'], claim: 'c', limit: 1, queue: false }];
  const take = { type: 'lease/take', version: 1, session: 's', holder: 'a', durationMs: 9, claims };
  const job = { map: 'paxakos/jobs', key: 'mail\na' };
  const [head, tail] = [Uint8Array.of(91), Uint8Array.of(93)];
  const bytes = batchOf(8, [
    { conditions: [], operations: [{ ...job, value }] },
    {
      conditions: [],
      operations: [],
      step: { kind: 'start', key: job.key, lock: 'l', holder: 2, version: 1, head, tail },
    },
    {
      conditions: [{ ...job, version: 1 }],
      operations: [job],
      step: { kind: 'end', key: job.key, holder: 2, token: 9 },
    },
    { conditions: [], operations: [], step: { kind: 'limits', map: 'own', keysMax: 5, bytesMax: 1 } },
    {
      conditions: [{ map: 'own', key: 'p', version: 0, range: { from: 'p', to: 'q', count: 0 } }],
      operations: [{ map: 'own', key: 'p1', value }],
    },
  ]);
  const { frozen, outcomes } = stateAfter([take, { type: 'map/batch', bytes }, ...first]);
  const operations = Array.from({ length: 900 }, (_, at) => ({
    map: 'm',
    key: `${at}`,
    value: new Uint8Array(at % 300).fill(at),
  }));
  const large = coordinated().thaw(jsonCodec.decode(new TextEncoder().encode(frozen)));
  large.apply(
    { id: 'x', type: 'map/batch', bytes: batchOf(8, [{ conditions: [], operations }]) } as never,
    {} as never,
  );
  const parts = [...jsonCodec.encodeParts(large.freeze())];
  const digest = parts
    .reduce((hash, part) => hash.update(`${part.length}`).update(part), createHash('sha256'))
    .digest('hex');
  const binaryHead = hex(parts.findLast((part) => part[0] === 0)?.subarray(0, 40));
  const actual = { batch: hex(bytes), outcomes: hex(outcomes[1]), state: frozen, binaryHead, parts: digest };
  t.deepEqual(actual, goldenOf(8));
  t.deepEqual(await jsonCodec.decodeParts(Readable.from(parts)), large.freeze());
});

test('golden: the formats of version 9', (t) => {
  const claims = [{ names: ['l'], claim: 'c', limit: 1, queue: false }];
  const take = { type: 'lease/take', version: 1, session: 's', holder: 'a', durationMs: 9, claims };
  const none = { conditions: [], operations: [] };
  const [key, head, tail] = ['mail\na', Uint8Array.of(91), Uint8Array.of(93)];
  const bytes = batchOf(9, [
    { ...none, operations: [{ map: 'paxakos/jobs', key, value }] },
    {
      conditions: [{ map: 'm', key: 'k', version: 0 }],
      operations: [{ map: 'm', key: 'k', value }],
      step: { kind: 'start', key, lock: 'l', holder: 2, version: 1, head, tail },
    },
    { ...none, step: { kind: 'pause', name: 'mail', isPaused: true } },
    { ...none, step: { kind: 'pause', name: 'ü', isPaused: false } },
  ]);
  const { frozen, outcomes } = stateAfter([take, { type: 'map/batch', bytes }, ...first]);
  const actual = { batch: hex(bytes), outcomes: hex(outcomes[1]), state: frozen };
  const job = new TextEncoder().encode('{"format":2,"group":"g","plannedAt":5,"data":1}');
  const planned = [{ map: 'paxakos/jobs', key, value: job }];
  const claim = new TextEncoder().encode('{"format":2,"group":"g","holdsGroup":true,"token":');
  const step = { kind: 'start', key, lock: 'l', holder: 2, version: 1, head: claim, tail: Uint8Array.of(125) } as const;
  const grouped = batchOf(9, [
    { ...none, operations: planned },
    { ...none, step },
  ]);
  const groupState = stateAfter([take, { type: 'map/batch', bytes: grouped }]).frozen;
  t.deepEqual({ ...actual, groupBatch: hex(grouped), groupState }, goldenOf(9));
});

test('golden: the formats of version 10', (t) => {
  const none = { conditions: [], operations: [] };
  const timed = (key: string) => ({ ...none, operations: [{ map: 'n', key, value, ttlMs: 300 }] });
  const cursor = { after: 'a', before: 'z', reverse: true };
  const dated = encodeBatch([timed('dated')], 1_800_000_000_050);
  const bytes = encodeBatch([{ ...none, step: { kind: 'prefix', map: 'm', key: '', upTo: 0, cursor } }]);
  const { frozen, outcomes } = stateAfter([
    ...first,
    { type: 'map/tick', version: 2, from: 0, to: 9 },
    { type: 'map/batch', bytes: batchOf(9, [timed('seen'), timed('later')]) },
    { type: 'map/tick', version: 10, from: 0, time: 1_700_000_000_000, upTo: 7 },
    { type: 'map/tick', version: 10, from: 9, time: 1_800_000_000_000, upTo: 6 },
    { type: 'map/batch', bytes: dated },
    { type: 'map/batch', bytes },
  ]);
  const { maps } = combinedState(coordinated().thaw(jsonCodec.decode(new TextEncoder().encode(frozen))));
  const deadlines = ['k', 'seen', 'later', 'dated'].map((key) => maps.lifetimeOf({ map: 'n', key })?.deadline);
  t.deepEqual(
    [maps.lifetimes.epochMs, maps.lifetimes.undated, deadlines],
    [1_799_999_999_991, 1, [14, 309, undefined, 359]],
  );
  const actual = { batches: [dated, bytes].map(hex), outcomes: hex(outcomes.at(-1)), state: frozen };
  t.deepEqual(actual, goldenOf(10));
});

test('golden: the formats of version 11', (t) => {
  const claims = [{ names: ['l'], claim: 'c', limit: 1, queue: false }];
  const take = { type: 'lease/take', version: 1, session: 's', holder: 'a', durationMs: 9, claims };
  const none = { conditions: [], operations: [] };
  const planned: MapOperation[] = [];
  const rules = { validData: (_: string, data: unknown) => data, trace: () => undefined };
  const origin = { runOf: () => undefined, clock: { wallNow: () => 5 } as never, rules };
  const { plan } = jobPlanner((operation) => planned.push(operation) > 0, origin);
  plan('mail', 'a', { group: 'g', data: 1 });
  plan('mail', 'b');
  const head = new TextEncoder().encode('{"format":2,"group":"g","holdsGroup":true,"token":');
  const run = { key: 'mail\na', lock: 'l', holder: 2, version: 1, head, tail: Uint8Array.of(10) };
  const rewrite = { map: 'paxakos/jobs', key: 'mail\nb', value: new TextEncoder().encode('{"format":1,"at":7\n') };
  const bytes = encodeBatch([
    { ...none, operations: planned },
    { ...none, step: { kind: 'start', ...run, keepsBody: true } },
    { ...none, operations: [{ ...rewrite, keepsBody: true }] },
  ]);
  const { frozen, outcomes } = stateAfter([take, { type: 'map/batch', bytes }, ...first]);
  t.deepEqual({ batch: hex(bytes), outcomes: hex(outcomes[1]), state: frozen }, goldenOf(11));
});
