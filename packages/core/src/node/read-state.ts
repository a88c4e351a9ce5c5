import type { ReadFunction, ReadOptions, RoundNum } from '../contracts/index.ts';
import { DisorientedError, InvalidError, StoppedError } from '../contracts/index.ts';
import { checkNames } from '../plugin-kit/index.ts';
import type { NodeCore } from './node-core.ts';

/** Returns the node's base read function, which decorations wrap. */
export function readState(core: NodeCore): ReadFunction {
  return async <Result>(fn: (state: unknown, round: RoundNum) => Result, options: ReadOptions): Promise<Result> => {
    checkNames('read', options ?? {}, ['consistency', 'signal']);
    const { consistency, signal } = options ?? {};
    if (consistency === 'lease' || consistency === 'laxLease')
      throw new InvalidError('consistency', consistency, "install the masterLeases decoration, or pass 'linearizable'");
    if (consistency !== 'stale' && consistency !== 'linearizable')
      throw new InvalidError('consistency', consistency, "pass 'stale' or 'linearizable'");
    if (core.status === 'stopped') throw new StoppedError('read');
    const outdated = core.applier.outdatedError('none');
    if (outdated !== undefined) throw outdated;
    if (consistency === 'linearizable') await core.readQueue.wait(signal);
    const { state, round } = core.applier;
    if (state === undefined) throw new DisorientedError('none');
    return fn(state, round);
  };
}
