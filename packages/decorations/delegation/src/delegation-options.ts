import { type AnyLogEntry, type AppendError, InvalidError, type NodeId, type OfState } from '@paxakos/core/contracts';
import { checkedInteger, checkedMsSetting, checkNames } from '@paxakos/core/plugin-kit';

/** The argument of the `delegatee` function, which describes the append. */
export interface DelegateeContext {
  readonly entry: AnyLogEntry;
  /** Another node that seems to lead; `undefined` if none is known. */
  readonly leader: NodeId | undefined;
  /** The number of failed attempts at this append. */
  readonly attempts: number;
  /** The error of the last failed attempt. */
  readonly error: AppendError | undefined;
}

/** The options of `delegation`. All times are in milliseconds. Each of them can also be a function of the state. The defaults grow if the cluster is slow. */
export interface DelegationOptions<S = unknown> {
  /**
   * Returns the id of the node that must append the entry, or `undefined` for this node. Called before each attempt. If the function
   * throws, the append has no effect and fails with a `DecorationAppendError`, and the node emits a `hookError` event.
   * @defaultValue the leader
   */
  readonly delegatee?: (context: DelegateeContext) => NodeId | undefined;
  /**
   * The time after which a delegatee that does not answer counts as gone. Values below three times `resendMs` are raised to that
   * minimum.
   * @defaultValue 2,000
   */
  readonly answerMs?: OfState<S>;
  /**
   * The time to wait for the result of an append that was cancelled, or whose delegatee does not answer.
   * @defaultValue 500
   */
  readonly cancelMs?: OfState<S>;
  /**
   * The time to wait for a delegatee's answer before asking again.
   * @defaultValue 200
   */
  readonly resendMs?: OfState<S>;
  /**
   * The maximum total size of the encoded entries that delegatees are handling or that are waiting for a delegatee, in bytes. An append
   * that would exceed this size fails with an `OverloadedError`, unless no other append is in progress.
   * @defaultValue 64 MiB
   */
  readonly queuedBytesMax?: number;
}

/** The options with every default filled in. */
export type CheckedDelegation<S> = Required<Omit<DelegationOptions<S>, 'delegatee'>> &
  Pick<DelegationOptions<S>, 'delegatee'>;

/** The default times. */
export const defaultTimes = { answerMs: 2_000, cancelMs: 500, resendMs: 200 } as const;

const names = ['delegatee', 'answerMs', 'cancelMs', 'resendMs', 'queuedBytesMax'];

/** Checks the options and fills in the defaults. Throws an `InvalidError` if an option is unknown or invalid. */
export function checkedDelegation<S>(options: DelegationOptions<S>): CheckedDelegation<S> {
  checkNames('delegation', options, names);
  const { delegatee, queuedBytesMax = 64 * 1024 * 1024 } = options;
  if (delegatee !== undefined && typeof delegatee !== 'function')
    throw new InvalidError('delegation.delegatee', delegatee, 'pass a function that returns a node id, or undefined');
  checkedInteger('delegation.queuedBytesMax', queuedBytesMax, 1, Number.MAX_SAFE_INTEGER);
  const times = { ...defaultTimes, ...definedTimes(options) };
  return { ...times, queuedBytesMax, ...(delegatee !== undefined && { delegatee }) };
}

function definedTimes<S>(options: DelegationOptions<S>): Partial<Record<keyof typeof defaultTimes, OfState<S>>> {
  const times: Partial<Record<keyof typeof defaultTimes, OfState<S>>> = {};
  for (const name of ['answerMs', 'cancelMs', 'resendMs'] as const) {
    const value = options[name];
    if (value !== undefined) times[name] = checkedMsSetting<S>(`delegation.${name}`, value);
  }
  return times;
}
