// Goal: the bytes of `paxakos/tickets` 9, and of the entries of version 2 that contain such a ticket, never change (H41). Method: compare
// samples with the file `tickets-9.json`.
import { readFileSync } from 'node:fs';
import test from 'ava';
import { ByteReader, MalformedError } from '../../src/bytes/byte-reader.ts';
import { readTicket } from '../../src/bytes/ticket.ts';
import { applicationEntry, entryFrom, ticketBytesOf } from '../../src/formats/entry.ts';

const golden = JSON.parse(readFileSync(new URL('../../../test/golden/tickets-9.json', import.meta.url), 'utf8'));
const first = { session: 'ab'.repeat(16), since: 7, number: 300, settled: 100, keepsOutcome: false };
const samples = {
  'without a predecessor': first,
  'that follows the previous number': { ...first, follows: 1 },
  'that follows an earlier number, and keeps its outcome': { ...first, keepsOutcome: true, follows: 199 },
};

for (const [name, ticket] of Object.entries(samples))
  test(`H41: the bytes of an entry never change: a ticket ${name}`, (t) => {
    const hex: string = golden.entries[name];
    t.is(Buffer.from(applicationEntry('e', 't', '{}', ticket).bytes).toString('hex'), hex);
    const entry = entryFrom(new Uint8Array(Buffer.from(hex, 'hex')));
    t.deepEqual(entry && readTicket(new ByteReader(ticketBytesOf(entry))), ticket);
  });

test('readTicket: refuses unknown flags, and a predecessor that is not open', (t) => {
  const head = `${'ab'.repeat(16)}07ac0264`;
  for (const end of ['04', '0200', '02c801'])
    t.throws(() => readTicket(new ByteReader(Buffer.from(head + end, 'hex'))), { instanceOf: MalformedError }, end);
});
