// Goal: later releases read the switches, the states and the messages of this one (H41). Method: fixed samples.
import { jsonCodec } from '@paxakos/core';
import { TicketIssuer } from '@paxakos/core/internal';
import { decodeClientMessage, encodeClientMessage } from '@paxakos/link/internal/wire';
import test from 'ava';
import { decodePeerMessage, encodePeerMessage } from '../../src/shared/peer-questions.ts';
import { versionedFactory } from '../../src/state/combined/versioned-state.ts';

const hexOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');

test('golden: a switch, a switched state, and a checked entry', (t) => {
  const stateOf = (value = 0) => ({ apply: (entry: object) => entry, freeze: () => value });
  const versions = [1, 2].map((version) => ({ version, types: undefined, state: { create: stateOf, thaw: stateOf } }));
  const factory = versionedFactory(versions, jsonCodec);
  const state = factory.thaw(40);
  const apply = (entry: object, to = state): unknown => to.apply(entry as never, { round: 7 } as never);
  t.is(state.freeze(), 40);
  t.throws(() => apply({ type: 'paxakos/version', from: 2, to: 3 }), { code: 'PAXAKOS_UNKNOWN_ENTRY' });
  apply({ type: 'paxakos/version', from: 1, to: 2, isFresh: false, checkedTypes: ['book'] });
  const frozen = { 'paxakos/version': { version: 2, round: 7, checks: [['book', 2]] }, state: 40 };
  t.deepEqual(state.freeze(), frozen);
  t.deepEqual(apply({ type: 'book', 'paxakos/version': 2 }, factory.thaw(frozen)), { type: 'book' });
  t.deepEqual(apply({ type: 'book' }, factory.thaw(frozen)), { 'paxakos/version': 'skipped' });
});

test('golden: a question to a member, and the description of an entry', (t) => {
  const question = { isQuestion: true, id: 300, body: Uint8Array.of(9) };
  t.is(hexOf(encodePeerMessage(question)), '0101ac020109');
  t.deepEqual(decodePeerMessage(encodePeerMessage(question)), question);
  const ticket = new TicketIssuer(() => 0.5, 1, true).next();
  const plain = { type: 'append', id: 2, floor: 1, stamp: 3, ticket, entryId: 'e', payload: Uint8Array.of(9) } as const;
  const description = { version: 2, droppedFields: ['a.b'] };
  const bytes = encodeClientMessage({ ...plain, description });
  t.is(hexOf(bytes), `06${hexOf(encodeClientMessage(plain)).slice(2)}0203612e62`);
  t.like(decodeClientMessage(bytes), { description });
});

test('golden: an unordered append, with and without a description', (t) => {
  const ticket = new TicketIssuer(() => 0.5, 1, true).next();
  const plain = { type: 'append', id: 2, floor: 1, stamp: 3, ticket, entryId: 'e', payload: Uint8Array.of(9) } as const;
  for (const [description, suffix] of [
    [undefined, ''],
    [{ version: 2, droppedFields: ['a.b'] }, '0203612e62'],
  ] as const) {
    const bytes = encodeClientMessage({ ...plain, description, isUnordered: true });
    t.is(hexOf(bytes), `09${hexOf(encodeClientMessage(plain)).slice(2)}${suffix}`);
    t.like(decodeClientMessage(bytes), { description, isUnordered: true });
  }
  t.like(decodeClientMessage(encodeClientMessage(plain)), { isUnordered: undefined });
});
