import type { ReadFunction, Snapshot, TakeSnapshotOptions } from '../../contracts/index.ts';
import { InvalidError, SnapshotError, StoppedError } from '../../contracts/index.ts';
import { checkNames } from '../../plugin-kit/index.ts';
import type { NodeCore } from '../node-core.ts';
import { snapshotBeforeFault } from './rebuild-state.ts';

/** Carries out `node.takeSnapshot`. `read` is the read function of the caller's layer. */
export async function takeSnapshot(
  core: NodeCore,
  read: ReadFunction,
  options: TakeSnapshotOptions,
): Promise<Snapshot> {
  checkNames('takeSnapshot', options, ['consistency', 'signal']);
  const { consistency = 'linearizable', signal } = options;
  if (consistency !== 'linearizable' && consistency !== 'stale')
    throw new InvalidError('takeSnapshot.consistency', consistency, "pass 'linearizable' or 'stale'");
  // Deferred, so that no slice of entries is being applied when the snapshot is taken.
  await Promise.resolve();
  // A node without a state cannot read. The errors below explain that case better than the read does.
  if (consistency === 'linearizable' && core.applier.state !== undefined)
    await read(() => {}, { consistency, ...(signal && { signal }) });
  if (core.status === 'stopped') throw new StoppedError('takeSnapshot');
  const { fault } = core.applier;
  if (fault === undefined) return await core.snapshots.take();
  if (consistency === 'stale') return await snapshotBeforeFault(core);
  const remedy = "pass { consistency: 'stale' } for the state before that entry";
  throw new SnapshotError(`no snapshot can have every acknowledged write, because ${fault.message}: ${remedy}`);
}
