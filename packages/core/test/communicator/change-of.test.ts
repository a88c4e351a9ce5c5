// A system entry describes a change, such as a new member, in a payload. Every version of the library must read this payload in
// the same way.
import test from 'ava';
import * as fc from 'fast-check';
import { encodeUtf8 } from '../../src/bytes/utf8.ts';
import { entryFrom, makeEntry } from '../../src/formats/entry.ts';
import { changeOf, memberChangeEntry, noopEntry, rejoinEntry } from '../../src/formats/system-entries.ts';
import { committed, incarnation, memberChange, nodeId } from './arbitraries.ts';

const id = '0123456789abcdef'.repeat(2);
const hex = (bytes: Uint8Array) => Buffer.from(bytes).toString('hex');

test('H41: the bytes of system entries never change', (t) => {
  const head = `2000${hex(encodeUtf8(id))}`;
  t.is(hex(rejoinEntry({ node: 'b', incarnation: id, since: 300 }).bytes), `0102${head}0162${id}ac02`);
  const changes = [
    [{ type: 'add', member: { id: 'b', address: 'x', votes: false } }, '00016201017800'],
    [{ type: 'remove', node: 'b', since: 7, force: true }, '0101620701'],
    [{ type: 'replace', node: 'b', since: 7, force: false, member: { id: 'c' } }, '020162070001630001'],
    [{ type: 'setAddress', node: 'b', address: 'x' }, '030162010178'],
    [{ type: 'setAddress', node: 'b', address: undefined }, '03016200'],
    [{ type: 'promote', node: 'b', since: 7, force: false }, '0401620700'],
    [{ type: 'setConcurrency', concurrency: 300 }, '05ac02'],
  ] as const;
  for (const [change, payload] of changes)
    t.is(hex(memberChangeEntry(change, id).bytes), `0103${head}${payload}`, change.type);
});

test('changeOf: returns the change that a rejoin entry or a members entry describes', async (t) => {
  await fc.assert(
    fc.property(nodeId, incarnation, committed, (node, incarnation, since) =>
      t.deepEqual(changeOf(rejoinEntry({ node, incarnation, since })), { node, incarnation, since }),
    ),
  );
  await fc.assert(fc.property(memberChange, (change) => t.deepEqual(changeOf(memberChangeEntry(change, id)), change)));
});

test('changeOf: returns undefined for other entries and malformed payloads', (t) => {
  t.is(changeOf(noopEntry), undefined);
  for (const kind of ['rejoin', 'members'] as const)
    t.is(changeOf(makeEntry(kind, encodeUtf8('x'), Uint8Array.of(9, 2, 3))), undefined);
  for (const { bytes } of [
    rejoinEntry({ node: 'b', incarnation: id, since: 0 }),
    memberChangeEntry({ type: 'setConcurrency', concurrency: 5 }, id),
  ]) {
    const longer = entryFrom(Uint8Array.of(...bytes, 0));
    t.is(longer && changeOf(longer), undefined);
  }
  const wide = memberChangeEntry({ type: 'setConcurrency', concurrency: 65_537 }, id);
  t.is(changeOf(wide), undefined);
});
