// Goal: the messages of queries and of the exchange of types never change without a new version or name.
import { readFileSync } from 'node:fs';
import { jsonCodec } from '@paxakos/core';
import { ByteWriter } from '@paxakos/core/plugin-kit';
import test from 'ava';
import {
  type BatchAnswer,
  batchService,
  decodeAnswers,
  decodeQueries,
  encodeQueries,
  writeAnswer,
} from '../../src/application-state/batches/batch-messages.ts';
import { decodeTypesMessage, encodeTypesMessage, type TypesMessage } from '../../src/application-state/peer-types.ts';
import { type QueryAnswer, type QueryMessage, queryService } from '../../src/application-state/query-messages.ts';
import { digestOf } from '../../src/state/combined/bytes-digest.ts';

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

test('golden: a batch of queries, and its answers', (t) => {
  const queries = [{ name: 'a', argument: value }, { name: 'b' }];
  const answers: readonly BatchAnswer[] = [{ type: 'result', value }, { type: 'result' }, 'alone'];
  const writer = new ByteWriter();
  for (const answer of answers) writeAnswer(writer, answer);
  t.deepEqual([decodeQueries(encodeQueries(queries)), decodeAnswers(writer.view())], [queries, answers]);
  const [request, answer] = [encodeQueries(queries), writer.view()].map((bytes) => Buffer.from(bytes).toString('hex'));
  t.deepEqual({ batchService, request, answer }, JSON.parse(readFileSync('test/golden/query-batches-1.json', 'utf8')));
  for (const malformed of [encodeQueries(queries).subarray(0, 4), encodeQueries(Array(65).fill({ name: 'a' })), 'a'])
    t.deepEqual(decodeQueries(malformed), []);
});
