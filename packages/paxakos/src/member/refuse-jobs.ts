import type { HandlerContext } from '@paxakos/coordination';
import { type AnyState, InvalidError, type StateFactory } from '@paxakos/core';

function refuse(): never {
  throw new InvalidError(
    'schedules',
    false,
    'a handler plans or cancels a job, so start every member with schedules: true',
  );
}

/**
 * On a node without maps, makes `plan` and `cancel` throw an error that names the missing option. The entry stays in the log, so its job
 * is stored once the node restarts with that option.
 */
export function refusingJobs(factory: StateFactory<AnyState>): StateFactory<AnyState> {
  const { aroundApply = (state, entry, context) => (state as AnyState).apply(entry as never, context) } = factory;
  return {
    ...factory,
    aroundApply(state, entry, { round, change, setMembers, setConcurrency }) {
      const context: HandlerContext<never> = {
        round,
        change,
        setMembers,
        setConcurrency,
        plan: refuse,
        cancel: refuse,
      };
      return aroundApply(state, entry, context);
    },
  };
}
