// The `Applier` passes committed entries to the state. It stops before an entry that the state does not handle. Between slow
// entries, it lets other work run.

import test from 'ava';
import { EntryCodec } from '../../src/formats/entry-codec.ts';
import { isPaxakosError } from '../../src/index.ts';
import { UnheardEvents } from '../../src/internal/index.ts';
import { Applier } from '../../src/node/apply/applier.ts';
import { SessionFilter } from '../../src/node/apply/session-filter.ts';
import { EventHub } from '../../src/node/runtime/event-hub.ts';
import { jsonCodec } from '../../src/values/json-codec.ts';
import { TestClock } from './test-clock.ts';

const codec = new EntryCodec(jsonCodec, 1_000_000);
const number = { counter: 1, node: 'a', life: 'A' };
const proposal = (round: number, type: string) => ({ round, number, entry: codec.encode({ id: `${round}`, type }) });

test('Applier: stops before an unknown entry, reports its type once, and rejects the outcomes of later entries', async (t) => {
  const reports: unknown[] = [];
  const applied: string[] = [];
  const applier = new Applier({
    clock: new TestClock().view(),
    entryCodec: codec,
    appends: () => ({ watching: new Map(), watcherOf: () => undefined }),
    sessions: new SessionFilter(jsonCodec),
    hub: new EventHub(new UnheardEvents(new TestClock().view(), 'a')),
    versions: { applied: () => {}, restored: () => {}, used: 1 },
    onApplied: (through, _, unknownType) => reports.push([through, unknownType]),
    onFault: (error) => t.fail(String(error)),
    onHookError: () => {},
  });
  const apply = ({ type }: { readonly type: string }): void => void applied.push(type);
  applier.install({ apply: apply as never, freeze: () => 0, entryTypes: ['old'] }, 0);
  applier.push([proposal(1, 'old'), proposal(2, 'new'), proposal(3, 'old')]);
  applier.drain();
  applier.push([proposal(4, 'old')]);
  applier.drain();
  t.deepEqual(applied, ['old']);
  t.deepEqual(reports, [[1, 'new']]);
  const slot = applier.commitOf(3);
  const error: unknown = await slot.applied().catch((reason: unknown) => reason);
  t.true(isPaxakosError(error, 'PAXAKOS_OUTDATED'));
});

test('H82: Applier: lets other work run after 4 ms, no matter how few entries it has applied', async (t) => {
  let now = 0;
  const slices: (() => void)[] = [];
  const applied: string[] = [];
  const applier = new Applier({
    clock: {
      now: () => now,
      after(_, next) {
        slices.push(next);
        return () => {};
      },
    },
    entryCodec: codec,
    appends: () => ({ watching: new Map(), watcherOf: () => undefined }),
    sessions: new SessionFilter(jsonCodec),
    hub: new EventHub(new UnheardEvents(new TestClock().view(), 'a')),
    versions: { applied: () => {}, restored: () => {}, used: 1 },
    onApplied: () => {},
    onFault: (error) => t.fail(String(error)),
    onHookError: () => {},
  });
  const apply = ({ id }: { readonly id: string }): void => {
    now += 3;
    applied.push(id);
  };
  applier.install({ apply: apply as never, freeze: () => 0 }, 0);
  applier.push([1, 2, 3, 4, 5].map((round) => proposal(round, 'slow')));
  await Promise.resolve();
  t.deepEqual(applied, ['1', '2']);
  slices.shift()?.();
  t.deepEqual(applied, ['1', '2', '3', '4']);
  slices.shift()?.();
  t.deepEqual([applied.length, slices.length], [5, 0]);
});
