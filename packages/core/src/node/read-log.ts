import type { RoundNum, RoundRange } from '../contracts/index.ts';
import type { LoggedEntry } from '../contracts/logged-entry.ts';
import { typeOf } from '../formats/entry.ts';
import type { NodeCore } from './node-core.ts';
import { readHistory } from './runtime/read-history.ts';

/** Returns the first round whose entry this node still has, in memory or in its storage. See `InternalHost.retainedFrom`. */
export function retainedFrom({ driver, options, protocol }: NodeCore): RoundNum {
  const { founding, learner } = protocol.view;
  const afterBackup = (founding?.snapshot?.round ?? 0) + 1;
  return Math.min(learner.inMemoryFrom, Math.max(options.storage.retainedFrom, driver.readableFrom, afterBackup));
}

/** Reads the committed entries of these rounds, from memory or else from the storage, up to about `bytesMax` bytes. See `InternalHost.readLog`. */
export async function readLog(core: NodeCore, rounds: RoundRange, bytesMax: number): Promise<readonly LoggedEntry[]> {
  const { learner } = core.protocol.view;
  const { clock, storage } = core.options;
  const [from, to] = [rounds.from, Math.min(rounds.to, learner.committed)];
  if (from > to) return [];
  const recent = learner.slice(from, to, bytesMax);
  const found = recent.length > 0 ? recent : await readHistory(storage, { from, to }, bytesMax, clock);
  return found.map(({ round, entry }) => ({
    round,
    kind: entry.kind,
    type: typeOf(entry),
    bytesLength: entry.bytes.length,
    entry: () => (entry.kind === 'application' ? core.entryCodec.decode(entry) : undefined),
  }));
}
