import type { StoredLog } from '@paxakos/core';
import { decodeRecord, openSnapshot } from '@paxakos/core/internal/formats';
import type { StoppedDirectory } from '@paxakos/storage-fs/internal';

/** The node id and the cluster name that a directory belongs to. */
export interface Owner {
  readonly id: string;
  readonly cluster: string;
}

/**
 * Resolves to the node id and the cluster name that a directory belongs to, if it records them. The search may consume the beginning of the given
 * `log`, so the caller must use the returned `log`, which is complete.
 */
export async function ownerOf({ storage, log }: StoppedDirectory): Promise<{ owner?: Owner; log: StoredLog }> {
  const stored = await storage.openSnapshot();
  try {
    if (stored !== undefined) return { owner: await ownerIn(stored.read()), log };
  } finally {
    await stored?.close();
  }
  let owner: Owner | undefined;
  const records = await peeked(log.records, async (head) => {
    for await (const bytes of head) {
      const record = decodeRecord(bytes);
      if (record.type === 'identity') owner = { id: record.node, cluster: record.cluster };
      else if (record.type !== 'late') return;
    }
  });
  const backup =
    log.backup &&
    (await peeked(log.backup, async (head) => {
      owner ??= await ownerIn(head);
    }));
  return { ...(owner && { owner }), log: { ...log, records, ...(backup && { backup }) } };
}

async function ownerIn(snapshot: AsyncIterable<Uint8Array>): Promise<Owner> {
  const { image } = await openSnapshot(snapshot);
  return { id: image.node, cluster: image.cluster };
}

/** Lets `look` read the beginning of a source. Resolves to an iterable that replays those chunks, and then yields the rest. */
async function peeked(
  source: AsyncIterable<Uint8Array>,
  look: (head: AsyncIterable<Uint8Array>) => Promise<void>,
): Promise<AsyncIterable<Uint8Array>> {
  const iterator = source[Symbol.asyncIterator]();
  const seen: Uint8Array[] = [];
  const next = async (): Promise<IteratorResult<Uint8Array>> => {
    const result = await iterator.next();
    if (result.done !== true) seen.push(result.value);
    return result;
  };
  await look({ [Symbol.asyncIterator]: () => ({ next }) });
  return (async function* (): AsyncGenerator<Uint8Array> {
    yield* seen.splice(0);
    yield* { [Symbol.asyncIterator]: () => iterator };
  })();
}
