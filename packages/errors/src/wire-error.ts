import {
  AbortedError,
  type AppendEffect,
  type AppendError,
  type AppendErrorCode,
  type Codec,
  ConvergedError,
  DecorationAppendError,
  DisorientedError,
  ExiledError,
  InvalidError,
  isPaxakosError,
  LostError,
  type NodeId,
  NoQuorumError,
  OutdatedError,
  OutOfTurnError,
  OverloadedError,
  PassiveError,
  RailroadedError,
  type Refusal,
  type RoundNum,
  SessionExpiredError,
  ShutDownError,
  UnacceptableError,
  UnfoundedError,
  UnknownEntryError,
  UpgradeError,
} from '@paxakos/core/contracts';
import type { NoQuorumReasons } from '@paxakos/core/internal';
import {
  block,
  boolean,
  isError,
  type Layout,
  list,
  omitted,
  optional,
  record,
  storedAs,
  varint,
} from '@paxakos/core/internal';
import type { ByteWriter } from '@paxakos/core/plugin-kit';
import { type ByteReader, isAppendError, MalformedError } from '@paxakos/core/plugin-kit';

/** An append error in its wire format. The codec encodes its data. */
export interface WireError {
  readonly code: AppendErrorCode | 'PAXAKOS_INVALID';
  readonly effect: AppendEffect;
  readonly message: string;
  readonly leader?: NodeId;
  readonly round?: RoundNum;
  readonly entryType?: string;
  readonly isCaughtUp?: boolean;
  readonly data?: Uint8Array;
  /** Abstentions, rejections, discards and communication errors, in this order. */
  readonly refusals?: readonly (readonly WireRefusal[])[];
}

/** */
export interface WireRefusal {
  readonly node: NodeId;
  readonly data: Uint8Array | undefined;
}

/** For each error code, the function that restores the error. **A code is encoded as its position here**, so new codes belong at the end. */
const restorers: Readonly<Record<WireError['code'], (wire: WireError, codec: Codec) => AppendError | InvalidError>> = {
  PAXAKOS_CONVERGED: ({ effect, isCaughtUp }) => new ConvergedError(effect, isCaughtUp === true),
  PAXAKOS_LOST: ({ effect, leader }) => new LostError(effect, leader),
  PAXAKOS_RAILROADED: ({ round = 0 }) => new RailroadedError(round),
  PAXAKOS_NO_QUORUM: (wire, codec) => new NoQuorumError(wire.effect, reasonsOf(wire, codec)),
  PAXAKOS_UNACCEPTABLE: (wire, codec) => new UnacceptableError(decoded(wire.data, codec)),
  PAXAKOS_PASSIVE: ({ effect }) => new PassiveError(effect),
  PAXAKOS_DISORIENTED: ({ effect, entryType, round }) =>
    Object.assign(new DisorientedError(effect), entryType && { entryType, round }),
  PAXAKOS_EXILED: ({ effect }) => new ExiledError(effect),
  PAXAKOS_OVERLOADED: () => new OverloadedError(0),
  PAXAKOS_ABORTED: ({ effect }) => new AbortedError(effect, undefined),
  PAXAKOS_DECORATION: ({ effect }) => new DecorationAppendError(effect, undefined),
  PAXAKOS_SHUT_DOWN: ({ effect }) => new ShutDownError(effect),
  // The list of missing founders can stay empty, because `errorOfWire` restores the original message, which names them.
  PAXAKOS_UNFOUNDED: () => new UnfoundedError([]),
  PAXAKOS_INVALID: ({ message }) => new InvalidError('entry', undefined, message),
  PAXAKOS_OUTDATED: ({ effect, entryType = '', round = 0 }) => new OutdatedError(effect, round, entryType),
  PAXAKOS_UNKNOWN_ENTRY: ({ entryType = '' }) => new UnknownEntryError(entryType),
  PAXAKOS_UPGRADE: (wire, codec) => new UpgradeError(wire.entryType ?? '', wire.round ?? 0, versionsOf(wire, codec)),
  PAXAKOS_SESSION_EXPIRED: () => new SessionExpiredError(),
  PAXAKOS_OUT_OF_TURN: ({ effect }) => new OutOfTurnError(effect),
};

/** The codes that a `WireError` can have. Each is encoded as its index, so new codes belong at the end. */
export const errorCodes: readonly (AppendErrorCode | 'PAXAKOS_INVALID')[] = Object.keys(
  restorers,
) as WireError['code'][];

/** The maximum length of an id or an error message, in code units. No node sends longer strings. */
const textMax = 4_096;
const refusalsReadMax = 256;

const code: Layout<WireError['code']> = {
  write: (writer, value) => writer.u8(errorCodes.indexOf(value)),
  read(reader) {
    const known = errorCodes[reader.u8()];
    if (known === undefined) throw new MalformedError('an unknown error code');
    return known;
  },
};
const codeUnits: Layout<string> = { write: writeCodeUnits, read: readCodeUnits };
const data = optional(block());
const name = omitted(
  storedAs<string | undefined, string>(
    codeUnits,
    (text) => text ?? '',
    (text) => text || undefined,
  ),
);
const orElse = <Value>({ write, read }: Layout<Value>, absent: Value): Layout<Value | undefined> => ({
  write: (writer, value = absent) => write(writer, value),
  read,
});

const layout = record<WireError>({
  code,
  effect: storedAs(
    boolean,
    (effect) => effect !== 'none',
    (isUnknown): AppendEffect => (isUnknown ? 'unknown' : 'none'),
  ),
  message: codeUnits,
  leader: name,
  round: orElse(varint, 0),
  entryType: name,
  isCaughtUp: orElse(boolean, false),
  data: omitted(data),
  refusals: orElse(list(list(record<WireRefusal>({ node: codeUnits, data }), 2, refusalsReadMax), 1, 4), []),
});

/** Writes an error in the form that `readWireError` reads. */
export function writeWireError(writer: ByteWriter, error: WireError): void {
  layout.write(writer, error);
}

/** Reads an error. Throws a `MalformedError` if the bytes are not a valid error. */
export function readWireError(reader: ByteReader): WireError {
  return layout.read(reader);
}

/** Writes the code units of a string, so that every string is preserved exactly. */
export function writeCodeUnits(writer: ByteWriter, text: string): void {
  writer.varint(text.length);
  for (let at = 0; at < text.length; at += 1) writer.varint(text.charCodeAt(at));
}

/** Reads a string of up to 4,096 code units that `writeCodeUnits` wrote. */
export function readCodeUnits(reader: ByteReader): string {
  const length = reader.varint();
  if (length > textMax || length > reader.remaining) throw new MalformedError('a string is too long');
  // oxlint-disable-next-line unicorn/no-new-array -- an array that grows, or one from `Array.from`, slows each listing of keys down
  const units = new Array<number>(length);
  for (let at = 0; at < length; at += 1) {
    const unit = reader.varint();
    if (unit > 0xffff) throw new MalformedError('an integer is not a code unit');
    units[at] = unit;
  }
  return String.fromCharCode(...units);
}

/** Per-error limits that keep answers small. Overlong messages are truncated, and oversized data and excess refusals are omitted. */
const messageMax = 1_000;
const dataBytesMax = 16_384;
const refusalsMax = 64;

/**
 * Converts an error to its wire format. If the error has no `effect`, uses `'none'` for an `InvalidError` and `'unknown'` for anything
 * else.
 */
export function wireErrorOf(error: unknown, codec: Codec): WireError {
  const message = isError(error) ? error.message.slice(0, messageMax) : 'a value that is not an error was thrown';
  if (isPaxakosError(error, 'PAXAKOS_INVALID')) return { code: 'PAXAKOS_INVALID', effect: 'none', message };
  if (!isAppendError(error) || !errorCodes.includes(error.code))
    return { code: 'PAXAKOS_DECORATION', effect: 'unknown', message };
  const { code, effect } = error;
  if (code === 'PAXAKOS_UPGRADE') {
    const { entryType, members, version } = error as UpgradeError;
    const older = [...members].slice(0, refusalsMax).map(([node, runs]) => ({ node, data: encoded(runs, codec) }));
    return { code, effect, message, entryType, round: version, refusals: [older] };
  }
  const { leader, round, caughtUp, data, entryType } = error as Partial<
    LostError & RailroadedError & ConvergedError & UnknownEntryError
  > & { readonly data?: unknown };
  const bytes = encoded(data, codec);
  return {
    code,
    effect,
    message,
    ...(leader !== undefined && { leader }),
    ...(round !== undefined && { round }),
    ...(entryType !== undefined && { entryType }),
    ...(caughtUp === true && { isCaughtUp: true }),
    ...(bytes !== undefined && { data: bytes }),
    ...(code === 'PAXAKOS_NO_QUORUM' && { refusals: listsOf(error as NoQuorumError, codec) }),
  };
}

/** Returns true if a node has refused an entry because of its form or its type, so that another entry may still succeed. */
export function isEntryRefusal(error: unknown): boolean {
  return isPaxakosError(error) && ['PAXAKOS_INVALID', 'PAXAKOS_UNKNOWN_ENTRY', 'PAXAKOS_UPGRADE'].includes(error.code);
}

/** Restores the error that occurred on another node. The message names that node. */
export function errorOfWire(wire: WireError, node: string, codec: Codec): AppendError | InvalidError {
  const error = restorers[wire.code](wire, codec);
  error.message = `on node "${node}": ${wire.message}`;
  return error;
}

function listsOf(reasons: NoQuorumReasons, codec: Codec): readonly (readonly WireRefusal[])[] {
  const { abstentions, rejections, discards, communicationErrors } = reasons;
  return [abstentions, rejections, discards, communicationErrors].map((list) =>
    list.slice(0, refusalsMax).map(({ node, data }) => ({ node, data: encoded(data, codec) })),
  );
}

function reasonsOf({ refusals = [] }: WireError, codec: Codec): NoQuorumReasons {
  const [abstentions = [], rejections = [], discards = [], communicationErrors = []] = refusals.map((list) =>
    list.map(({ node, data }): Refusal => ({ node, data: decoded(data, codec) })),
  );
  return { abstentions, rejections, discards, communicationErrors };
}

function versionsOf({ refusals: [older = []] = [] }: WireError, codec: Codec): UpgradeError['members'] {
  return new Map(older.map(({ node, data }) => [node, decoded(data, codec) as number | undefined]));
}

/** Returns the data as bytes, or `undefined` if the codec cannot encode it or the result is too large. */
function encoded(data: unknown, codec: Codec): Uint8Array | undefined {
  if (data === undefined) return undefined;
  try {
    const bytes = codec.encode(data);
    return bytes instanceof Uint8Array && bytes.length <= dataBytesMax ? bytes : undefined;
  } catch {
    return undefined;
  }
}

function decoded(bytes: Uint8Array | undefined, codec: Codec): unknown {
  if (bytes === undefined) return undefined;
  try {
    return codec.decode(bytes.slice());
  } catch {
    return undefined;
  }
}
