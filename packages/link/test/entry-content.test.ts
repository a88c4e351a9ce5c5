// Goal: a member keeps the bytes of a client only if they decode to plain data, and to the entry that it has allowed.
import { type AnyLogEntry, jsonCodec, StateMap } from '@paxakos/core';
import test from 'ava';
import * as fc from 'fast-check';
import { EntryContent } from '../src/member/entry-content.ts';

const entryOf = (value: unknown) => ({ id: 'x', type: 'put', value }) as AnyLogEntry;
const contentOf = (entry: AnyLogEntry, bytes = 1_000): EntryContent => new EntryContent(entry, new Uint8Array(bytes));
const nested = (depth: number, wrap: (inner: unknown) => unknown): unknown =>
  depth === 0 ? 0 : wrap(nested(depth - 1, wrap));

test('EntryContent: two JSON values have the same content exactly if they have the same text', async (t) => {
  const small = fc.letrec((tie) => ({
    value: fc.oneof(
      { maxDepth: 3 },
      fc.constantFrom('a', 0, -0, null, true),
      fc.array(tie('value'), { maxLength: 2 }),
      fc.dictionary(fc.constantFrom('a', 'b'), tie('value'), { noNullPrototype: true }),
    ),
  })).value;
  const check = (one: unknown, other: unknown): void => {
    const [payload, otherPayload] = [jsonCodec.encode(one), jsonCodec.encode(other)];
    const content = new EntryContent(entryOf(one), payload);
    t.true(content.isIn(entryOf(jsonCodec.decode(payload))));
    t.is(content.isIn(entryOf(other)), payload.join() === otherPayload.join());
  };
  await fc.assert(fc.property(small, small, check), { numRuns: 2_000, seed: 1 });
});

for (const [what, value] of Object.entries({
  'an infinite number': [Number.POSITIVE_INFINITY],
  'not a number': { a: Number.NaN },
  undefined: { a: undefined },
  'a hole': Object.assign([], { length: 2 ** 31 }),
  'a big integer': 1n,
  'a date': new Date(0),
  'a map': new StateMap().freeze(),
  'too many levels': nested(101, (inner) => [inner]),
  'far more values than bytes': nested(90, (inner) => [inner, inner]),
}))
  test(`EntryContent: an entry with ${what} is not plain`, (t) => {
    const entry = entryOf(value);
    t.false(contentOf(entry).isIn(entry));
  });

const sample = () => ({ list: [[] as unknown[], { a: 1 }] as [unknown[], object], bytes: Uint8Array.of(1, 2) });

for (const [what, change] of Object.entries<(value: ReturnType<typeof sample>) => unknown>({
  'a nested value': ({ list }) => Object.assign(list[1], { a: 2 }),
  'a new key': (value) => Object.assign(value, { more: 1 }),
  'a removed key': ({ list }) => Reflect.deleteProperty(list[1], 'a'),
  'a moved item': ({ list }) => list[0].push(list.pop()),
  'a byte': ({ bytes }) => bytes.fill(0, 1),
  'longer bytes': (value) => Object.assign(value, { bytes: Uint8Array.of(1, 2, 3) }),
}))
  test(`EntryContent: notices ${what}`, (t) => {
    const value = sample();
    const entry = entryOf(value);
    const content = contentOf(entry);
    t.true(content.isIn(entry));
    change(value);
    t.false(content.isIn(entry));
  });
