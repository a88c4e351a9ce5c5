import type { Entry } from '@paxakos/core/contracts';
import type { Rejoin } from '@paxakos/core/internal';
import type { SystemEntries } from '@paxakos/core/internal/protocol';

const encoder = new TextEncoder();
const decoder = new TextDecoder();

/** Creates an entry that uses `text` as both its id and its contents. */
function entryOfKind(kind: Entry['kind'], text: string): Entry {
  const bytes = encoder.encode(text);
  return { kind, id: bytes, bytes };
}

export function entryOf(text: string): Entry {
  return entryOfKind('application', text);
}

export function textOf({ bytes }: Entry): string {
  return decoder.decode(bytes);
}

/** Returns the payload of a `rejoin` entry, or `undefined` for any other text. */
export function rejoinOf(text: string): Rejoin | undefined {
  const [kind, node, incarnation, since] = text.split(' ');
  if (kind !== 'rejoin' || node === undefined || incarnation === undefined) return undefined;
  return { node, incarnation, since: Number(since) };
}

export const systemEntries: SystemEntries = {
  noop: entryOfKind('noop', 'noop'),
  replacement: (rejected) => entryOfKind('noop', `noop for ${textOf(rejected)}`),
  replacedBy: () => undefined,
  rejoin: ({ node, incarnation, since }) => entryOfKind('rejoin', `rejoin ${node} ${incarnation} ${since}`),
  read: () => {
    throw new Error('an explored log is too short to be packed');
  },
  changeOf: (entry) => (entry.kind === 'rejoin' ? rejoinOf(textOf(entry)) : undefined),
};
