import {
  type AbortedError,
  type ConvergedError,
  type DecorationAppendError,
  type DecorationError,
  type DecorationErrorCode,
  type DisorientedError,
  type ExiledError,
  type IdentityError,
  type IdentityErrorCode,
  type InvalidError,
  type InvariantViolation,
  isBranded,
  type LostError,
  type MemberChangeError,
  type NoQuorumError,
  type OverloadedError,
  type PassiveError,
  type PaxakosError,
  type RailroadedError,
  type ShutDownError,
  type SlowConsumerError,
  type SnapshotError,
  type StoppedError,
  type StorageError,
  type StorageErrorCode,
  type TransportError,
  type UnacceptableError,
  type UnfoundedError,
} from './errors.ts';
import type { OutdatedError, UnknownEntryError } from './outdated-error.ts';
import type { OutOfTurnError, SessionExpiredError } from './session.ts';
import type { UpgradeError } from './upgrade-error.ts';

declare global {
  /** The errors of plugins, by their codes. A plugin adds its own: `interface PaxakosPluginErrors { PAXAKOS_QUOTA: QuotaError }`. */
  interface PaxakosPluginErrors {}
}

/** The class of the errors with each code. */
export interface ErrorsByCode
  extends PaxakosPluginErrors,
    Record<StorageErrorCode, StorageError>,
    Record<DecorationErrorCode, DecorationError>,
    Record<IdentityErrorCode, IdentityError> {
  PAXAKOS_ABORTED: AbortedError;
  PAXAKOS_CONVERGED: ConvergedError;
  PAXAKOS_DECORATION: DecorationAppendError;
  PAXAKOS_DISORIENTED: DisorientedError;
  PAXAKOS_EXILED: ExiledError;
  PAXAKOS_INVALID: InvalidError;
  PAXAKOS_INVARIANT: InvariantViolation;
  PAXAKOS_LOST: LostError;
  PAXAKOS_MEMBERS: MemberChangeError;
  PAXAKOS_NO_QUORUM: NoQuorumError;
  PAXAKOS_OUTDATED: OutdatedError;
  PAXAKOS_OUT_OF_TURN: OutOfTurnError;
  PAXAKOS_OVERLOADED: OverloadedError;
  PAXAKOS_PASSIVE: PassiveError;
  PAXAKOS_RAILROADED: RailroadedError;
  PAXAKOS_SESSION_EXPIRED: SessionExpiredError;
  PAXAKOS_SHUT_DOWN: ShutDownError;
  PAXAKOS_SLOW_CONSUMER: SlowConsumerError;
  PAXAKOS_SNAPSHOT: SnapshotError;
  PAXAKOS_STOPPED: StoppedError;
  PAXAKOS_TRANSPORT: TransportError;
  PAXAKOS_UNACCEPTABLE: UnacceptableError;
  PAXAKOS_UNFOUNDED: UnfoundedError;
  PAXAKOS_UNKNOWN_ENTRY: UnknownEntryError;
  PAXAKOS_UPGRADE: UpgradeError;
}

/** The code of an error of core, or of a plugin that the program imports. */
export type PaxakosErrorCode = keyof ErrorsByCode;

/**
 * Returns true if `error` comes from this library and has the given `code`, and narrows it to the class of that code. The compiler refuses
 * a code that does not exist. Unlike `instanceof`, this also works if several copies of core are installed.
 */
export function isPaxakosError<Code extends PaxakosErrorCode>(
  error: unknown,
  code: Code,
): error is ErrorsByCode[Code] & { readonly code: Code };
/**
 * Returns true if `error` comes from this library and, if `code` is given, has this code. This overload accepts a code that
 * is known only at run time.
 */
export function isPaxakosError<Code extends string = string>(
  error: unknown,
  code?: string extends Code ? Code : Code & PaxakosErrorCode,
): error is PaxakosError;
export function isPaxakosError(error: unknown, code?: string): boolean {
  return isBranded(error) && (code === undefined || error.code === code);
}
