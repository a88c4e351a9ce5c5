import { describeNoQuorum } from './describe-no-quorum.ts';
import { isError } from './is-error.ts';
import type { ChangeRefusal } from './member-change.ts';
import type { NodeInfo } from './node-info.ts';
import type { NodeId, RoundNum } from './numbers.ts';
import { escapeText } from './visible-text.ts';

/** The effect of a failed append: `'none'` if it is proven that the entry will never be committed, otherwise `'unknown'`. */
export type AppendEffect = 'none' | 'unknown';

const brand: symbol = Symbol.for('@paxakos/core/error');

/** The base class of all errors of this library. The `code` of an error is stable, but its message may change in any release. */
export class PaxakosError extends Error {
  readonly code: string;

  constructor(code: string, message: string, options?: { readonly cause?: unknown }) {
    // A message may contain an id, or text from a peer, and ends up on a terminal.
    super(escapeText(String(message), Number.POSITIVE_INFINITY), options);
    this.code = code;
    this.name = new.target.name;
    Object.defineProperty(this, brand, { value: true });
  }
}

/**
 * Returns true if `error` comes from this library. Unlike `instanceof`, this also works if several copies of core are installed.
 */
export function isBranded(error: unknown): error is PaxakosError {
  return typeof error === 'object' && error !== null && brand in error;
}

/** An option, an argument or another value from the application is invalid. Code: `PAXAKOS_INVALID`. */
export class InvalidError extends PaxakosError {
  /** The name of the option or argument, such as `admin.port` or `members[1]`. The message begins with it. */
  readonly option: string;

  /** `problem` replaces `is <value>` in the message, for example if the value is a secret. */
  constructor(option: string, value: unknown, remedy: string, problem = `is ${describe(value)}`) {
    super('PAXAKOS_INVALID', `${option} ${problem}: ${remedy}`);
    this.option = option;
  }
}

/**
 * Returns the advice that `stopOnSignals` adds to error messages once it stops the nodes of this process; an empty string before that. The advice
 * is stored in a global, because several copies of core may be installed.
 */
const stopAdvice = (): string => Reflect.get(globalThis, Symbol.for('paxakos.stopAdvice')) ?? '';

/** Returns the end of the message of a call that the end of its node has interrupted. `cause` is the error that has ended the node, if any. */
const endText = (cause: unknown): string => (isError(cause) ? `: ${cause.message}` : stopAdvice());

/** The node is stopping, has stopped, or has failed with the error in `cause`. Code: `PAXAKOS_STOPPED`. */
export class StoppedError extends PaxakosError {
  constructor(what: string, cause?: unknown) {
    super(
      'PAXAKOS_STOPPED',
      `${what}: the node has been stopped${endText(cause)}`,
      cause === undefined ? {} : { cause },
    );
  }
}

/** The node broke one of its own rules and has stopped permanently. Code: `PAXAKOS_INVARIANT`. */
export class InvariantViolation extends PaxakosError {
  constructor(rule: string, options?: { readonly cause?: unknown }) {
    super('PAXAKOS_INVARIANT', `an invariant is broken: ${rule}`, options);
  }
}

/** The code of an `IdentityError`: the reason why the node must not continue to run. */
export type IdentityErrorCode = 'PAXAKOS_CLONED' | 'PAXAKOS_OCCUPIED' | 'PAXAKOS_ROLLED_BACK';

const identityErrors = {
  cloned: [
    'PAXAKOS_CLONED',
    'another process is using a copy of this storage: keep both copies, and give one of the two processes empty storage and its own id',
  ],
  occupied: ['PAXAKOS_OCCUPIED', 'another process is running under this id: give each process its own id'],
  rolledBack: [
    'PAXAKOS_ROLLED_BACK',
    'the storage was restored from an older copy and lacks votes that this node cast: move it aside, and if the other voters have their data, start the node with empty storage. If they are no majority, as one of two, then call forceActive()',
  ],
} as const;

/**
 * Another process has this node's id (`PAXAKOS_OCCUPIED`) or a copy of its storage (`PAXAKOS_CLONED`), or the storage was restored from an
 * older copy (`PAXAKOS_ROLLED_BACK`). The node has stopped permanently, so that it cannot break a promise.
 */
export class IdentityError extends PaxakosError {
  declare readonly code: IdentityErrorCode;

  constructor(kind: keyof typeof identityErrors, detail: string) {
    const [code, text] = identityErrors[kind];
    super(code, `${text} (${detail})`);
  }
}

/** An event reader was too slow, and its buffer is full. Code: `PAXAKOS_SLOW_CONSUMER`. */
export class SlowConsumerError extends PaxakosError {
  constructor(bufferedMax: number) {
    super('PAXAKOS_SLOW_CONSUMER', `more than ${bufferedMax} events were unread: read faster or raise bufferedMax`);
  }
}

/** A snapshot could not be taken, read or installed. Code: `PAXAKOS_SNAPSHOT`. */
export class SnapshotError extends PaxakosError {
  constructor(message: string, options?: { readonly cause?: unknown }) {
    super('PAXAKOS_SNAPSHOT', message, options);
  }
}

/** The package for a bus could not be loaded, or the bus could not be opened. Code: `PAXAKOS_TRANSPORT`. */
export class TransportError extends PaxakosError {
  /** True if the bus refused the login, or if the address to listen on was refused. False for an outage, and for all other causes. */
  readonly isRefusal: boolean;

  constructor(message: string, options?: { readonly cause?: unknown; readonly isRefusal?: boolean }) {
    super('PAXAKOS_TRANSPORT', message, options);
    this.isRefusal = options?.isRefusal ?? false;
  }
}

const changeRefusals: { readonly [Refusal in Exclude<ChangeRefusal, 'addressTaken'>]: string } = {
  notMember: 'no member has this id: node.members.all lists the members',
  outdated: 'another change to this member came first: check node.members.all, and repeat the call if needed',
  alreadyMember: 'the new node is already a member: remove the old member with node.members.remove()',
  lastVoter: 'no voter would remain: add another voter first',
  noMajority:
    'no majority of the remaining voters has joined and caught up: add others, start the missing ones, or pass { force: true } if those are lost forever',
};

/** A membership change was refused and had no effect. `refusal` is the reason. Code: `PAXAKOS_MEMBERS`. */
export class MemberChangeError extends PaxakosError {
  readonly refusal: ChangeRefusal;
  /** With `'addressTaken'`: the node that has the address, and that address. */
  declare readonly holder?: NodeInfo;

  /** `lookAlike`: a member whose id the caller may have meant. It appears only in the message. */
  constructor(node: NodeId | undefined, refusal: ChangeRefusal, lookAlike?: NodeId, holder?: NodeInfo) {
    const why =
      refusal === 'addressTaken'
        ? `${describe(holder?.address)} is the address of ${describe(holder?.id)}: pass another one, replace that member, or pass { force: true }`
        : lookAlike === undefined
          ? changeRefusals[refusal]
          : `no member has this id: write it like the member ${describe(lookAlike)}`;
    super('PAXAKOS_MEMBERS', `the change to member ${describe(node)} is refused: ${why}`);
    this.refusal = refusal;
    if (holder !== undefined) this.holder = holder;
  }
}

/** The reason why a storage failed. */
export type StorageErrorCode =
  | 'PAXAKOS_STORAGE_LOCKED'
  | 'PAXAKOS_STORAGE_CORRUPT'
  | 'PAXAKOS_STORAGE_VERSION'
  | 'PAXAKOS_STORAGE_FOREIGN'
  | 'PAXAKOS_STORAGE_POISONED'
  | 'PAXAKOS_STORAGE_FULL'
  | 'PAXAKOS_STORAGE_CLOSED'
  | 'PAXAKOS_STORAGE_FAILED';

/** A storage failed. `code` is the reason: for example, the storage is locked, full or corrupt, or it belongs to another node. */
export class StorageError extends PaxakosError {
  declare readonly code: StorageErrorCode;
  /**
   * Why a directory is locked: the process that holds it is running (`'inUse'`), or it is unknown whether that process has ended
   * (`'mayBeInUse'`).
   */
  declare readonly reason?: 'inUse' | 'mayBeInUse';
  /**
   * Set if the call has failed only for a shortage that may end, such as of file descriptors. No data is in doubt, the storage still works, and the
   * same call may succeed later.
   */
  declare readonly isTransient?: true;

  constructor(
    code: StorageErrorCode,
    message: string,
    options?: { readonly cause?: unknown; readonly reason?: StorageError['reason']; readonly isTransient?: boolean },
  ) {
    super(code, message, options);
    if (options?.reason !== undefined) this.reason = options.reason;
    if (options?.isTransient === true) this.isTransient = true;
  }
}

/** The reason why a decoration cannot be used. */
export type DecorationErrorCode =
  | 'PAXAKOS_DECORATION_MISSING'
  | 'PAXAKOS_DECORATION_ORDER'
  | 'PAXAKOS_DECORATION_TWICE'
  | 'PAXAKOS_DECORATION_DISABLED'
  | 'PAXAKOS_DECORATION_FAILED';

/** A decoration is missing, in the wrong order, installed twice or switched off, or could not be installed. */
export class DecorationError extends PaxakosError {
  declare readonly code: DecorationErrorCode;

  constructor(code: DecorationErrorCode, message: string, options?: { readonly cause?: unknown }) {
    super(code, message, options);
  }
}

/** The reason why an append failed. Each code has its own class. */
export type AppendErrorCode =
  | 'PAXAKOS_CONVERGED'
  | 'PAXAKOS_LOST'
  | 'PAXAKOS_RAILROADED'
  | 'PAXAKOS_NO_QUORUM'
  | 'PAXAKOS_UNFOUNDED'
  | 'PAXAKOS_UNACCEPTABLE'
  | 'PAXAKOS_PASSIVE'
  | 'PAXAKOS_DISORIENTED'
  | 'PAXAKOS_EXILED'
  | 'PAXAKOS_OUTDATED'
  | 'PAXAKOS_UNKNOWN_ENTRY'
  | 'PAXAKOS_UPGRADE'
  | 'PAXAKOS_OVERLOADED'
  | 'PAXAKOS_ABORTED'
  | 'PAXAKOS_SESSION_EXPIRED'
  | 'PAXAKOS_OUT_OF_TURN'
  | 'PAXAKOS_DECORATION'
  | 'PAXAKOS_SHUT_DOWN';

const retryable: ReadonlySet<AppendErrorCode> = new Set([
  'PAXAKOS_LOST',
  'PAXAKOS_RAILROADED',
  'PAXAKOS_NO_QUORUM',
  'PAXAKOS_PASSIVE',
]);

/** An append failed. `effect` says whether the entry may still be committed. */
export class AppendError extends PaxakosError {
  declare readonly code: AppendErrorCode;
  readonly effect: AppendEffect;

  constructor(code: AppendErrorCode, effect: AppendEffect, message: string, options?: { readonly cause?: unknown }) {
    super(code, message, options);
    this.effect = effect;
  }

  /**
   * True if `backoff` retries after this error: for `PAXAKOS_LOST`, `PAXAKOS_RAILROADED`, `PAXAKOS_NO_QUORUM` and
   * `PAXAKOS_PASSIVE`; for `PAXAKOS_UNFOUNDED` if no founder is missing; and for `PAXAKOS_UPGRADE` if no member is known to run an older
   * version. The value does not depend on `effect`.
   */
  get isRetryable(): boolean {
    return retryable.has(this.code);
  }
}

/** The requested rounds are already committed. `caughtUp` is true if this node has their entries. Code: `PAXAKOS_CONVERGED`. */
export class ConvergedError extends AppendError {
  readonly caughtUp: boolean;

  constructor(effect: AppendEffect, caughtUp: boolean) {
    const unseen = caughtUp ? '' : ', which this node does not have yet';
    super(
      'PAXAKOS_CONVERGED',
      effect,
      effect === 'none'
        ? `the requested rounds already hold other entries${unseen}: request a later round`
        : 'the round in which this entry was proposed is committed, perhaps with a different entry: check the state to find out',
    );
    this.caughtUp = caughtUp;
  }
}

/** The node does not lead, or no longer leads. Code: `PAXAKOS_LOST`. */
export class LostError extends AppendError {
  /** The node that last led, as in `node.leader`; `undefined` if that is this node, or if this node knows of no leader. */
  readonly leader: NodeId | undefined;

  constructor(effect: AppendEffect, leader: NodeId | undefined) {
    const remedy = leader === undefined ? 'retry once a node leads' : `call append on "${leader}", which seems to lead`;
    const successor = leader === undefined ? '' : ` to "${leader}"`;
    super(
      'PAXAKOS_LOST',
      effect,
      effect === 'none'
        ? `this node does not lead: ${remedy}`
        : `this node lost its leadership${successor}, and the entry may still be committed`,
    );
    this.leader = leader;
  }
}

/** A different entry was committed in the round in which this one was proposed. Code: `PAXAKOS_RAILROADED`; effect: none. */
export class RailroadedError extends AppendError {
  readonly round: RoundNum;

  constructor(round: RoundNum) {
    super('PAXAKOS_RAILROADED', 'none', `round ${round} already contains a different entry: append this one again`);
    this.round = round;
  }
}

/**
 * The reason why one member did not support an append. `data` is the value that the member's voter hook returned. If the member
 * did not answer or its vote does not count, `data` is a string that says so.
 */
export interface Refusal {
  readonly node: NodeId;
  readonly data: unknown;
}

/** The members that did not support an append. `communicationErrors` lists those that did not answer. */
export interface NoQuorumReasons {
  readonly abstentions: readonly Refusal[];
  readonly rejections: readonly Refusal[];
  /** Members whose votes do not count in the round, for example because the log has no record of their incarnation. */
  readonly discards: readonly Refusal[];
  readonly communicationErrors: readonly Refusal[];
}

/**
 * There was no majority: too few voters answered, or too few voted yes. If all four lists are empty, the requested round was
 * still outside the window when the attempt timed out. Code: `PAXAKOS_NO_QUORUM`.
 */
export class NoQuorumError extends AppendError implements NoQuorumReasons {
  readonly abstentions: readonly Refusal[];
  readonly rejections: readonly Refusal[];
  readonly discards: readonly Refusal[];
  readonly communicationErrors: readonly Refusal[];

  /**
   * `voters`: the members that vote in the round, if they are known. `silentMs`: the time since this node last heard from any member that
   * did not answer. `advice`: a known cause with its remedy. All three appear only in the message.
   */
  constructor(
    effect: AppendEffect,
    reasons: NoQuorumReasons,
    voters: readonly NodeId[] = [],
    silentMs = 0,
    advice = '',
  ) {
    const { abstentions, rejections, discards, communicationErrors } = reasons;
    super('PAXAKOS_NO_QUORUM', effect, describeNoQuorum(reasons, voters, silentMs) + (advice && `; ${advice}`));
    this.abstentions = abstentions;
    this.rejections = rejections;
    this.discards = discards;
    this.communicationErrors = communicationErrors;
  }
}

/** The cluster is not founded yet, and this node is waiting for founders. Code: `PAXAKOS_UNFOUNDED`; effect: none. */
export class UnfoundedError extends AppendError {
  /** The founders that this node has not heard from yet. */
  readonly waitingFor: readonly NodeId[];

  constructor(waitingFor: readonly NodeId[]) {
    const names = waitingFor.map((id) => JSON.stringify(id)).join(', ');
    const text = waitingFor.length === 0 ? 'the founders have not agreed yet' : `no message from the founders ${names}`;
    super('PAXAKOS_UNFOUNDED', 'none', `the cluster has not formed yet: ${text}`);
    this.waitingFor = waitingFor;
  }

  /** True if no founder is missing. The founders then only need more time, for example because a disk is slow. */
  override get isRetryable(): boolean {
    return this.waitingFor.length === 0;
  }
}

/** This node's own voter hook rejected the entry. Code: `PAXAKOS_UNACCEPTABLE`; effect: none. */
export class UnacceptableError extends AppendError {
  readonly data: unknown;

  constructor(data: unknown) {
    super('PAXAKOS_UNACCEPTABLE', 'none', "this node's own voter hook rejected the entry");
    this.data = data;
  }
}

/** The node does not vote: it is a learner, or the log does not contain its incarnation yet. Code: `PAXAKOS_PASSIVE`. */
export class PassiveError extends AppendError {
  constructor(effect: AppendEffect) {
    super(
      'PAXAKOS_PASSIVE',
      effect,
      'this node cannot vote, because it is a learner or has not finished joining the cluster: use another node',
    );
  }
}

/** The node has no state, or its state came from a snapshot that already contains the entry. Code: `PAXAKOS_DISORIENTED`. */
export class DisorientedError extends AppendError {
  /** The round and the type of the entry whose handler has thrown, if that is why the node has no state. */
  declare readonly round?: RoundNum;
  declare readonly entryType?: string;

  /** `isContained`: true if a snapshot contains the entry. This only changes the message. */
  constructor(effect: AppendEffect, isContained = false) {
    const contained = 'the entry is committed, but this node got it in a snapshot, without its outcome: read the state';
    const lacking = 'this node has no state: install a snapshot, or let the catchUp decoration fetch one';
    super('PAXAKOS_DISORIENTED', effect, isContained ? contained : lacking);
  }
}

/** The node is not a member of the cluster. Code: `PAXAKOS_EXILED`. */
export class ExiledError extends AppendError {
  constructor(effect: AppendEffect) {
    super('PAXAKOS_EXILED', effect, 'this node is not a member of the cluster: use a node that is a member');
  }
}

/** More than `tuning.queuedBytesMax` bytes are waiting to be appended. Code: `PAXAKOS_OVERLOADED`; effect: none. */
export class OverloadedError extends AppendError {
  /** `isDiskBusy`: true if the appends are waiting because this node's disk is slow. `advice` names another cause, and its remedy. Both only change the message. */
  constructor(queuedBytesMax: number, isDiskBusy = false, advice?: string) {
    const usual = isDiskBusy
      ? 'the disk of this node cannot keep up: append more slowly, or use a faster disk'
      : 'append more slowly, or raise queuedBytesMax';
    const remedy = advice ?? usual;
    super('PAXAKOS_OVERLOADED', 'none', `more than ${queuedBytesMax} bytes are waiting to be appended: ${remedy}`);
  }
}

/** The signal of the append was aborted. The error's `name` is `AbortError`, as in web APIs. Code: `PAXAKOS_ABORTED`. */
export class AbortedError extends AppendError {
  /**
   * `last`: the error of the last attempt that failed before the signal was aborted. `awaited`: a phrase for the thing that the call was
   * waiting for. Both appear only in the message.
   */
  constructor(effect: AppendEffect, reason: unknown, last?: AppendError, awaited?: string) {
    const wait = awaited === undefined ? '' : ` while it waited for ${awaited}`;
    const detail = last === undefined ? '' : `; its last attempt failed: ${last.message}`;
    super('PAXAKOS_ABORTED', effect, `the call was aborted by its signal${wait}${detail}`, { cause: reason });
    this.name = 'AbortError';
  }
}

/** A decoration threw an error that is not an `AppendError`. The `cause` is that error. Code: `PAXAKOS_DECORATION`. */
export class DecorationAppendError extends AppendError {
  constructor(effect: AppendEffect, cause: unknown) {
    const why = isError(cause) ? `: ${cause.message}` : '';
    super('PAXAKOS_DECORATION', effect, `the append failed in a decoration${why}`, { cause });
  }
}

/** The node is stopping, has stopped, or has failed permanently. Code: `PAXAKOS_SHUT_DOWN`. */
export class ShutDownError extends AppendError {
  constructor(effect: AppendEffect, cause?: unknown) {
    super('PAXAKOS_SHUT_DOWN', effect, `this node is shut down${endText(cause)}`, cause === undefined ? {} : { cause });
  }
}

function describe(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value.length > 80 ? `${value.slice(0, 80)}…` : value);
  if (typeof value === 'object' && value !== null) return Array.isArray(value) ? 'an array' : 'an object';
  return typeof value === 'bigint' ? `${value}n` : String(value);
}
