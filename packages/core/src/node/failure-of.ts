import { IdentityError, InvariantViolation } from '../contracts/index.ts';
import { IdentityConflict } from '../protocol/index.ts';
import { BrokenInvariant } from '../protocol/terms/invariant.ts';

/** Converts a protocol error to the error that an application sees. */
export function failureOf(cause: unknown): unknown {
  if (cause instanceof BrokenInvariant) return new InvariantViolation(cause.message, { cause });
  return cause instanceof IdentityConflict ? new IdentityError(cause.kind, cause.message) : cause;
}
