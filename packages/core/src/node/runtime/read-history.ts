import type { Clock, Proposal, RoundRange, Storage } from '../../contracts/index.ts';
import { decodeRecord } from '../../formats/record.ts';
import { compareCoordNums } from '../../protocol/index.ts';
import { proposalsOf } from '../../protocol/terms/run.ts';

/** The number of records to read before other work runs. */
const recordsPerTurn = 64;

/**
 * Reads committed entries of these rounds from the storage. Returns consecutive entries from the first round on, up to roughly `bytesMax`
 * bytes. Stops reading as soon as it has found them all.
 *
 * An entry counts only if a record says that it is committed. If a proposal was only accepted, a different entry may have been
 * committed. `acceptedBefore` are the accepted proposals that the stored snapshot contains. The log no longer has their
 * records, but a later record may say that they are committed.
 */
export async function readHistory(
  storage: Storage,
  rounds: RoundRange,
  bytesMax: number,
  clock: Pick<Clock, 'after'>,
  acceptedBefore: readonly Proposal[] = [],
): Promise<readonly Proposal[]> {
  const accepted = new Map(acceptedBefore.map((proposal) => [proposal.round, proposal]));
  const committed = new Map<number, Proposal>();
  let bytes = 0;
  let last = rounds.to;
  let records = 0;
  const keep = (proposal: Proposal): void => {
    if (committed.has(proposal.round)) return;
    committed.set(proposal.round, proposal);
    bytes += proposal.entry.bytes.length + 64;
    while (bytes > bytesMax && last > rounds.from) {
      bytes -= committed.has(last) ? (committed.get(last)?.entry.bytes.length ?? 0) + 64 : 0;
      committed.delete(last);
      accepted.delete(last);
      last -= 1;
    }
  };
  const wanted = (round: number): boolean => round >= rounds.from && round <= last;
  for await (const bytesOfRecord of storage.read(rounds)) {
    const record = decodeRecord(bytesOfRecord);
    if (record.type === 'accept') {
      for (const proposal of proposalsOf(record)) if (wanted(proposal.round)) accepted.set(proposal.round, proposal);
    } else if (record.type === 'commit') {
      for (let round = Math.max(record.from, rounds.from); round <= Math.min(record.to, last); round += 1) {
        const held = accepted.get(round);
        if (held === undefined || compareCoordNums(held.number, record.number) !== 0) continue;
        accepted.delete(round);
        keep(held);
      }
    } else if (record.type === 'entries') {
      for (const proposal of record.entries) if (wanted(proposal.round)) keep(proposal);
    }
    if (committed.size === last - rounds.from + 1) break;
    records += 1;
    if (records % recordsPerTurn === 0) await new Promise<void>((resolve) => void clock.after(0, resolve));
  }
  const history: Proposal[] = [];
  for (let round = rounds.from; round <= last; round += 1) {
    const proposal = committed.get(round);
    if (proposal === undefined) break;
    history.push(proposal);
  }
  return history;
}
