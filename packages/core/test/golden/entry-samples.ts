import { encodeUtf8 } from '../../src/bytes/utf8.ts';
import type { MemberChange } from '../../src/contracts/member-change.ts';
import type { Entry } from '../../src/contracts/message.ts';
import { makeEntry } from '../../src/formats/entry.ts';
import { memberChangeEntry, noopEntry, rejoinEntry, replacementEntry } from '../../src/formats/system-entries.ts';
import { hello, incarnation } from '../communicator/samples.ts';

const since = 300;
const member = { id: 'd', address: 'tcp://10.0.0.4:7000', votes: false };
const changes: readonly MemberChange[] = [
  { type: 'add', member },
  { type: 'remove', node: 'a', since, force: false },
  { type: 'replace', node: 'a', since, force: true, member },
  { type: 'setAddress', node: 'a', address: 'x' },
  { type: 'promote', node: 'd', since, force: false },
  { type: 'setConcurrency', concurrency: 1_024 },
];

/**
 * One entry of each kind, and one for each type of membership change. These entries must never change, because golden.test.ts
 * compares their bytes with those of earlier releases.
 */
export const entrySamples: Readonly<Record<string, Entry>> = {
  application: hello,
  'application with a long id': makeEntry('application', new Uint8Array(200), Uint8Array.of(7), encodeUtf8('é')),
  noop: noopEntry,
  'noop that replaces an entry': replacementEntry(hello, ['b', 'c']),
  rejoin: rejoinEntry({ node: 'a', incarnation, since }),
  ...Object.fromEntries(changes.map((change) => [change.type, memberChangeEntry(change, incarnation)])),
  'setAddress without an address': memberChangeEntry(
    { type: 'setAddress', node: 'a', address: undefined },
    incarnation,
  ),
};
