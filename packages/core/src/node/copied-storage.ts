// A copy of a storage lacks the votes that the node has cast since. If it voted under the same incarnation, a majority could forget an entry (H116).
import { encodeRecord } from '../formats/record.ts';
import { randomId } from '../plugin-kit/index.ts';
import type { IdentityRecord } from '../protocol/index.ts';
import { markedId } from './marked-id.ts';
import type { NodeCore } from './node-core.ts';

/** Returns true if neither the log nor the options know of another member. The options count, because the cluster may have grown since the copy. */
function isSole({ options, protocol }: NodeCore): boolean {
  const { epochs, members } = protocol.view.window;
  const all = [...options.members, ...members, ...epochs.flatMap((epoch) => epoch.members)];
  return all.every(({ id }) => id === options.id);
}

/**
 * Prepares a node that has replayed a copy, and changes no file. Returns the step, if any, that must follow once the start can no longer be refused.
 *
 * A node with peers takes a new incarnation, so it rejoins like one that has lost its disk, but keeps its entries. It also takes a new secret, or it
 * would recognise the old incarnation as its own and return to it. A sole member has no peer that could know more, so it only repairs the loss.
 */
export function prepareCopy(core: NodeCore): (() => Promise<void>) | undefined {
  if (isSole(core)) {
    core.lostWrites.isOnCopy = true;
    return undefined;
  }
  const { cluster, id, random, storage } = core.options;
  const secret = randomId(random);
  const incarnation = markedId('incarnation', randomId(random), secret);
  const record: IdentityRecord = { type: 'identity', cluster, node: id, incarnation, secret };
  core.marks.use(secret);
  core.replayed(core.protocol.replay([record]));
  return async () => {
    await storage.append([encodeRecord(record)]);
    await storage.acceptCopy?.();
  };
}
