import {
  AbortedError,
  type AppendError,
  type Codec,
  ConvergedError,
  DecorationAppendError,
  DisorientedError,
  ExiledError,
  InvalidError,
  isPaxakosError,
  LostError,
  NoQuorumError,
  type NoQuorumReasons,
  OutdatedError,
  OverloadedError,
  PassiveError,
  RailroadedError,
  type Refusal,
  SessionExpiredError,
  ShutDownError,
  UnacceptableError,
  UnfoundedError,
  UnknownEntryError,
  UpgradeError,
} from '../contracts/index.ts';
import { errorCodes, type WireError, type WireRefusal } from './read-wire-error.ts';

/** Per-error limits that keep answers small. Overlong messages are truncated, and oversized data and excess refusals are omitted. */
const messageMax = 1_000;
const dataBytesMax = 16_384;
const refusalsMax = 64;

/**
 * Converts an error to its wire format. If the error has no `effect`, uses `'none'` for an `InvalidError` and `'unknown'` for anything
 * else.
 */
export function wireErrorOf(error: unknown, codec: Codec): WireError {
  const message =
    error instanceof Error ? error.message.slice(0, messageMax) : 'a value that is not an error was thrown';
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

/** Returns true if an error has an `effect`. Also recognises errors from another copy of core. */
export function isAppendError(error: unknown): error is AppendError {
  return isPaxakosError(error) && 'effect' in error;
}

/** Restores the error that occurred on another node. The message names that node. */
export function errorOfWire(wire: WireError, node: string, codec: Codec): AppendError | InvalidError {
  const error = rebuilt(wire, codec);
  error.message = `on node "${node}": ${wire.message}`;
  return error;
}

function rebuilt(wire: WireError, codec: Codec): AppendError | InvalidError {
  const { code, effect } = wire;
  switch (code) {
    case 'PAXAKOS_CONVERGED':
      return new ConvergedError(effect, wire.isCaughtUp === true);
    case 'PAXAKOS_LOST':
      return new LostError(effect, wire.leader);
    case 'PAXAKOS_RAILROADED':
      return new RailroadedError(wire.round ?? 0);
    case 'PAXAKOS_NO_QUORUM':
      return new NoQuorumError(effect, reasonsOf(wire, codec));
    case 'PAXAKOS_UNACCEPTABLE':
      return new UnacceptableError(decoded(wire.data, codec));
    case 'PAXAKOS_PASSIVE':
      return new PassiveError(effect);
    case 'PAXAKOS_DISORIENTED':
      return new DisorientedError(effect);
    case 'PAXAKOS_EXILED':
      return new ExiledError(effect);
    case 'PAXAKOS_OVERLOADED':
      return new OverloadedError(0);
    case 'PAXAKOS_ABORTED':
      return new AbortedError(effect, undefined);
    case 'PAXAKOS_DECORATION':
      return new DecorationAppendError(effect, undefined);
    case 'PAXAKOS_SESSION_EXPIRED':
      return new SessionExpiredError();
    case 'PAXAKOS_SHUT_DOWN':
      return new ShutDownError(effect);
    case 'PAXAKOS_UNFOUNDED':
      // The original error message already names the missing founders.
      return new UnfoundedError([]);
    case 'PAXAKOS_OUTDATED':
      return new OutdatedError(effect, wire.round ?? 0, wire.entryType ?? '');
    case 'PAXAKOS_UNKNOWN_ENTRY':
      return new UnknownEntryError(wire.entryType ?? '');
    case 'PAXAKOS_UPGRADE':
      return new UpgradeError(wire.entryType ?? '', wire.round ?? 0, versionsOf(wire, codec));
    case 'PAXAKOS_INVALID':
      return new InvalidError('entry', undefined, wire.message);
  }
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
