import { encodeUtf8 } from '../../../src/bytes/utf8.ts';
import type { CoordNum } from '../../../src/contracts/index.ts';
import type { MemberChange, Rejoin } from '../../../src/contracts/member-change.ts';
import type { Entry } from '../../../src/contracts/message.ts';
import { makeEntry, payloadOf } from '../../../src/formats/entry.ts';
import { readEntry } from '../../../src/formats/proposals.ts';
import {
  changeOf,
  memberChangeEntry,
  noopEntry,
  replacedBy,
  replacementEntry,
} from '../../../src/formats/system-entries.ts';
import type { ProtocolSettings, SystemEntries, VoterHooks } from '../../../src/protocol/index.ts';
import { defaultTuning } from '../../../src/protocol/index.ts';

const decoder = new TextDecoder();
const nothing: Uint8Array = new Uint8Array(0);

/**
 * Returns an application entry with `text` as its id. `+d` adds member d, `-d` removes it, `~cd` replaces c with d, `!ade` makes
 * a, d and e the only members, and `=5` sets the concurrency. A suffix such as `#7` has no effect, but makes the entry a different one.
 */
export function entryOf(text: string, payload = ''): Entry {
  return makeEntry('application', encodeUtf8(text), encodeUtf8(payload));
}

export const noop: Entry = noopEntry;

/** Returns the name of an entry in transcripts. `noop(x)` is a no-op that replaces `x`. */
export function textOf(entry: Entry): string {
  if (entry.kind === 'noop') return payloadOf(entry).length === 0 ? 'noop' : `noop(${replacedBy(entry)?.id})`;
  if (entry.kind === 'rejoin') return `rejoin(${decoder.decode(entry.id)})`;
  const text = decoder.decode(entry.id);
  const payload = decoder.decode(payloadOf(entry));
  return payload === '' ? text : `${text}:${payload}`;
}

/** Returns the ids in a word, one letter each. */
export function idsIn(word: string): string[] {
  return word.split('');
}

/**
 * Returns the name of a coordination number in transcripts, such as 1.A2. It consists of the counter and the life: 1.A2 belongs
 * to the second life of node a.
 */
export function numberOf(number: CoordNum | undefined): string {
  return number === undefined ? '-' : `${number.counter}.${number.life}`;
}

/** Returns a `members` entry. `text` is its name in transcripts. */
export function changeEntry(change: MemberChange, text: string = change.type): Entry {
  return memberChangeEntry(change, text);
}

/**
 * Creates and reads system entries. The tests use short incarnations such as `c2`, so `rejoin` entries need a payload format of
 * their own.
 */
export const systemEntries: SystemEntries = {
  noop: noopEntry,
  read: readEntry,
  replacement: replacementEntry,
  replacedBy,
  rejoin: ({ node, incarnation, since }: Rejoin) =>
    makeEntry('rejoin', encodeUtf8(incarnation), encodeUtf8(`${node} ${since}`)),
  changeOf(entry) {
    if (entry.kind !== 'rejoin') return changeOf(entry);
    const [node = '', since] = decoder.decode(payloadOf(entry)).split(' ');
    return { node, incarnation: decoder.decode(entry.id), since: Number(since) };
  },
};

/** A voter hook that agrees to everything. */
export const willingVoter: VoterHooks = {
  contemplateCandidate: () => ({ vote: 'yea', data: nothing }),
  contemplateProposal: () => ({ vote: 'yea', data: nothing }),
  observeCommit: () => {},
};

/** Returns settings for the protocol in tests, with defaults for those that are not given. */
export function settingsOf(given: Partial<ProtocolSettings> & Pick<ProtocolSettings, 'self'>): ProtocolSettings {
  return {
    cluster: 'test',
    incarnation: `${given.self.id}1`,
    isNewIncarnation: true,
    life: `${given.self.id.toUpperCase()}1`,
    secret: given.self.id.toUpperCase(),
    createdLife: (life) => life.startsWith(given.self.id.toUpperCase()),
    createdIncarnation: () => false,
    clusterId: undefined,
    origin: 'founder',
    initial: { members: ['a', 'b', 'c'].map((id) => ({ id })), concurrency: 3 },
    random: () => 0.5,
    voter: willingVoter,
    entries: systemEntries,
    tuning: defaultTuning,
    votesWanted: () => false,
    ...given,
  };
}
