import type { AnyState } from '@paxakos/core';
import { StateCopies } from './state-copies.ts';

/**
 * The type of the log entry that switches the state to a new version. After such a switch, the frozen state is stored inside a wrapper
 * object, which has this string as a key.
 */
export const versionKey = 'paxakos/version';

/** A frozen state without its version wrapper, as the application's `thaw` and `freeze` see it. */
interface OwnForm {
  readonly stored: unknown;
  /** Makes copies of the state without the wrapper. These copies support only `thaw` and `freeze`, and cannot apply entries. */
  readonly copies: StateCopies;
  formOf(this: void, state: AnyState): unknown;
}

export function ownForm(copies: StateCopies, frozen: unknown): OwnForm {
  if (!(versionKey in Object(frozen))) return { stored: frozen, copies, formOf: (state) => state.freeze() };
  const { factory, codec } = copies;
  const viewOf = (state: AnyState): AnyState => (factory.viewOf?.(state) ?? state) as AnyState;
  const thaw = (state: unknown): AnyState => viewOf(copies.thawValue({ ...(frozen as object), state }));
  const formOf = (state: AnyState): unknown => viewOf(state).freeze();
  return { stored: Object(frozen).state, copies: new StateCopies({ ...factory, thaw }, codec), formOf };
}
