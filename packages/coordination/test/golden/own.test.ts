// Goal: the messages of queries and of the exchange of types never change without a new version or name.
import { readFileSync } from 'node:fs';
import { jsonCodec } from '@paxakos/core';
import test from 'ava';
import { decodeTypesMessage, encodeTypesMessage, type TypesMessage } from '../../src/own/peer-types.ts';
import { type QueryAnswer, type QueryMessage, queryService } from '../../src/own/query-messages.ts';
import { digestOf } from '../../src/state/bytes-digest.ts';

const text = (value: QueryMessage | QueryAnswer): string => new TextDecoder().decode(jsonCodec.encode(value));
const value = Uint8Array.of(49, 50);

test('golden: the messages of a member definition', (t) => {
  const messages: readonly TypesMessage[] = [
    { isQuestion: true, types: ['pay', 'gebühr'] },
    { isQuestion: false, types: [] },
    { isQuestion: false, types: undefined },
  ];
  const encoded = messages.map(encodeTypesMessage);
  t.deepEqual(encoded.map(decodeTypesMessage), messages);
  const samples = {
    entryTypes: encoded.map((bytes) => Buffer.from(bytes).toString('hex')).join(' '),
    queryService,
    query: text({ name: 'balance', argument: value, last: digestOf(value) }),
    result: text({ type: 'result', value }),
    unknown: text({ type: 'unknown', known: ['balance'] }),
    failure: text({ type: 'failure', reason: 'thrown', problem: 'p', cause: { name: 'E', message: 'm', code: 'c' } }),
  };
  t.deepEqual(samples, JSON.parse(readFileSync('test/golden/own-1.json', 'utf8')));
});
