// The bytes of queries that share a request. A request has a name and an optional argument for each query. An answer has one result per query, in
// order, and may end early. A result is a tag, followed by the query's value, or by any other outcome, such as a failure, as JSON.
import { type ByteReader, ByteWriter, MalformedError } from '@paxakos/core/plugin-kit';
import { readCodeUnits, writeCodeUnits } from '@paxakos/errors/internal';
import { readItems } from '../../state/entries/map-batch.ts';
import { argumentBytesMax, type QueryAnswer, type QueryMessage } from '../query-messages.ts';

/** The name of the service. If the format of the messages changes, the name must change too. */
export const batchService = 'paxakos/query-batches';
/** The maximum number of queries in one request. */
export const batchQueriesMax = 64;

/** `'alone'` means that the caller must resend this query outside a batch, to get the decision of `authorize`. */
export type BatchAnswer = QueryAnswer | 'alone';

/** The kinds of results: `undefined`, an encoded value, or any other outcome. On the wire, each is one byte: its index in this list. */
const tags = ['nothing', 'value', 'other'] as const;

export function encodeQueries(queries: readonly QueryMessage[]): Uint8Array {
  const writer = new ByteWriter();
  for (const { name, argument } of queries) {
    writeCodeUnits(writer, name);
    writer.u8(argument === undefined ? 0 : 1);
    if (argument !== undefined) writer.block(argument);
  }
  return writer.view();
}

/** Decodes a request; an empty list if it is malformed. The arguments are not copied, and share their memory with `bytes`. */
export function decodeQueries(bytes: unknown): readonly QueryMessage[] {
  const read = (reader: ByteReader): QueryMessage => {
    const name = readCodeUnits(reader);
    return reader.boolean() ? { name, argument: reader.block(argumentBytesMax) } : { name };
  };
  return readItems(bytes, 0, batchQueriesMax, read) ?? [];
}

export function writeAnswer(writer: ByteWriter, answer: BatchAnswer): void {
  const isResult = answer !== 'alone' && answer.type === 'result';
  const bytes = isResult ? answer.value : new TextEncoder().encode(JSON.stringify(answer));
  writer.u8(tags.indexOf(bytes === undefined ? 'nothing' : isResult ? 'value' : 'other'));
  if (bytes !== undefined) writer.block(bytes);
}

/** Decodes the answers to a batch of queries. Returns an empty list if the bytes are malformed. */
export function decodeAnswers(bytes: unknown): readonly BatchAnswer[] {
  return readItems(bytes, 0, batchQueriesMax, readAnswer) ?? [];
}

function readAnswer(reader: ByteReader): BatchAnswer {
  const tag = tags[reader.u8()];
  if (tag === 'nothing') return { type: 'result' };
  // Copy the value, because a codec may return views of its input, which would expose the results of other callers.
  if (tag === 'value') return { type: 'result', value: new Uint8Array(reader.block()) };
  if (tag === 'other') return JSON.parse(new TextDecoder().decode(reader.block())) as BatchAnswer;
  throw new MalformedError('an unknown tag');
}
