import { type NodeId, PaxakosError } from '@paxakos/core/contracts';

/**
 * An append was forwarded to another node, the `delegatee`, which has not reported the result. This error is the `cause` of a
 * `DecorationAppendError` with the effect `'unknown'`. Code: `PAXAKOS_NO_ANSWER`.
 */
export class NoAnswerError extends PaxakosError {
  readonly delegatee: NodeId;

  constructor(delegatee: NodeId, why: string) {
    super('PAXAKOS_NO_ANSWER', `"${delegatee}" has not reported the result of the append: ${why}`);
    this.delegatee = delegatee;
  }
}

declare global {
  interface PaxakosPluginErrors {
    PAXAKOS_NO_ANSWER: NoAnswerError;
  }
}
