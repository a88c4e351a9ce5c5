import type { ReadFunction, ReadOptions, StateReader } from '../contracts/index.ts';
import { DisorientedError, InvalidError, StoppedError } from '../contracts/index.ts';
import { checkedInteger, checkedMs, checkNames } from '../plugin-kit/index.ts';
import type { NodeCore } from './node-core.ts';

const optionNames: readonly string[] = ['consistency', 'minRound', 'maxAgeMs', 'signal'];

/** Returns the node's base read function, which decorations wrap. */
export function readState(core: NodeCore): ReadFunction {
  return async <Result>(fn: StateReader<unknown, Result>, options: ReadOptions): Promise<Result> => {
    checkOptions(options);
    const { consistency, minRound = 0, maxAgeMs, signal } = options;
    if (core.status === 'stopped') throw new StoppedError('read');
    const outdated = core.applier.outdatedError('none');
    if (outdated !== undefined) throw outdated;
    const isTooOld =
      maxAgeMs !== undefined &&
      (core.status === 'lagging' || core.status === 'cutOff' || core.contacts.leaderSilentMs > maxAgeMs);
    const isLinearizable = consistency === 'linearizable' || core.applier.round < minRound || isTooOld;
    if (isLinearizable) await core.readQueue.wait(signal);
    const { state, round } = core.applier;
    if (state === undefined) throw core.applier.fault?.errorOf('none') ?? new DisorientedError('none');
    if (round < minRound)
      throw new InvalidError('minRound', minRound, `pass a committed round; the log ends at ${round}`);
    return fn(core.options.state.viewOf?.(state) ?? state, round, isLinearizable ? 'linearizable' : 'stale');
  };
}

function checkOptions(options: ReadOptions): void {
  checkNames('read', options ?? {}, optionNames);
  const { consistency, minRound, maxAgeMs } = options ?? {};
  if (consistency === 'lease' || consistency === 'laxLease')
    throw new InvalidError('consistency', consistency, "install the masterLeases decoration, or pass 'linearizable'");
  if (consistency !== 'stale' && consistency !== 'linearizable')
    throw new InvalidError('consistency', consistency, "pass 'stale' or 'linearizable'");
  if (minRound !== undefined) checkedInteger('minRound', minRound, 0, Number.MAX_SAFE_INTEGER);
  if (maxAgeMs !== undefined) checkedMs('maxAgeMs', maxAgeMs);
}
