/** Code that the packages of paxakos share. It can change in any release. */

export { binaryCodecOf, decodeWith } from '../bytes/binary-codec.ts';
export { isBinaryForm, textFormOf } from '../bytes/binary-form.ts';
export { unlessMalformed } from '../bytes/byte-reader.ts';
export { encodeWithin, exceedsAsJson, writingJson } from '../bytes/encode-within.ts';
export { detached } from '../bytes/is-bytes.ts';
export {
  block,
  boolean,
  type Layout,
  list,
  omitted,
  optional,
  readWhole,
  record,
  storedAs,
  union,
  varint,
} from '../bytes/layout.ts';
export { SpareBuffer } from '../bytes/spare-buffer.ts';
export { stateCodecOf } from '../bytes/state-codec.ts';
export { readTicket, writeTicket } from '../bytes/ticket.ts';
export type { GuardedBids } from '../contracts/bid-guard.ts';
export { markBinary } from '../contracts/binary-mark.ts';
export type { NoQuorumReasons } from '../contracts/errors.ts';
export type { Standby, Standbys } from '../contracts/format.ts';
export type {
  ClientChannel,
  DividedPart,
  GoverningCluster,
  MandateSeen,
  OpenRounds,
} from '../contracts/internal-host.ts';
export { defineInternalDecoration, type InternalHost, internalHost } from '../contracts/internal-host.ts';
export { isError } from '../contracts/is-error.ts';
export { isPlain } from '../contracts/is-plain.ts';
export type { EntryOfType } from '../contracts/log-entry.ts';
export type { LoggedEntry } from '../contracts/logged-entry.ts';
export type { MemberChange, Rejoin } from '../contracts/member-change.ts';
export type { IncarnationId } from '../contracts/numbers.ts';
export type { Pace } from '../contracts/pace.ts';
export { placeOf } from '../contracts/place-of.ts';
export { recoveryAdvice } from '../contracts/recovery-advice.ts';
export { transientChunksOf } from '../contracts/snapshot-check.ts';
export { type FakeClock, fakeTime } from '../platform/fake-time.ts';
export { checkPlain } from '../plugin-kit/check-names.ts';
export { longMsMax } from '../plugin-kit/checked-ms.ts';
export { fieldOf } from '../plugin-kit/thrown-fields.ts';
export { Fifo } from '../protocol/collections/fifo.ts';
export { copyOfArgument } from '../values/value-copy.ts';
export { abortable } from './abortable.ts';
export { causesOf, causesText, disposalJoint, reasonOf, thrownErrors, thrownText } from './causes.ts';
export { cleanNames } from './clean-names.ts';
export { Estimate } from './estimate.ts';
export {
  FormatExchange,
  formatsChannel,
  markedVersionOf,
  storageFormat,
  ticketFormat,
  unknownVersionText,
} from './format-exchange.ts';
export { forwardedEntry } from './forwarded-entry.ts';
export { refuseHiddenVariable } from './hidden-variable.ts';
export { isSmallValue } from './is-small-value.ts';
export { KeptPlace, usesSendQueue } from './kept-place.ts';
export { MemberFinder } from './member-finder.ts';
export { CallCount, OpenCalls, openBytesMax, openCallsMax, openReadsMax } from './open-calls.ts';
export { OutcomeSlot } from './outcome-slot.ts';
export { type LongestWait, QueueWatch } from './queue-watch.ts';
export { type QueuedAppend, SendQueue, type SendQueueCaller, type SessionName, withEffect } from './send-queue.ts';
export { spelledFlags } from './spelled-flags.ts';
export { isUrl, malformedAddress, splitAddress } from './split-address.ts';
export { afterThaw, isThenable, syncResult } from './state-results.ts';
export { TicketIssuer } from './ticket-issuer.ts';
export { UnheardEvents } from './unheard-events.ts';
export { WorkPauses, WorkSlices } from './work-slices.ts';
