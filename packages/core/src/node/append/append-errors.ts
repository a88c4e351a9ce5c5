import type { AppendError, Codec, NodeId, Refusal } from '../../contracts/index.ts';
import {
  AbortedError,
  ConvergedError,
  DisorientedError,
  ExiledError,
  LostError,
  NoQuorumError,
  OutdatedError,
  OverloadedError,
  PassiveError,
  RailroadedError,
  ShutDownError,
  UnacceptableError,
  UnfoundedError,
} from '../../contracts/index.ts';
import type { AttemptFailure, EncodedRefusal } from '../../protocol/terms/effect.ts';

/** Converts the protocol's report of a failed attempt into the error that the application receives. */
export function appendErrorOf(
  failure: AttemptFailure,
  codec: Codec,
  queuedBytesMax: number,
  silentMsOf: (nodes: readonly NodeId[]) => number,
  adviceOn: (silent: readonly NodeId[]) => string | undefined,
  adviceOnWrites: () => string | undefined,
): AppendError {
  switch (failure.code) {
    case 'converged':
      return new ConvergedError(failure.effect, failure.caughtUp);
    case 'lost':
      return new LostError(failure.effect, failure.leader);
    case 'railroaded':
      return new RailroadedError(failure.round);
    case 'noQuorum':
      return new NoQuorumError(
        failure.effect,
        {
          abstentions: refusals(failure.abstentions, codec),
          rejections: refusals(failure.rejections, codec),
          discards: refusals(failure.discards, codec),
          communicationErrors: refusals(failure.unreachable, codec),
        },
        failure.voters,
        silentMsOf(failure.unreachable.map(({ node }) => node)),
        adviceOn(failure.unreachable.map(({ node }) => node)),
      );
    case 'unfounded':
      return new UnfoundedError(failure.waitingFor);
    case 'unacceptable':
      return new UnacceptableError(voteData(failure.data, codec));
    case 'passive':
      return new PassiveError(failure.effect);
    case 'disoriented':
      return new DisorientedError(failure.effect);
    case 'exiled':
      return new ExiledError(failure.effect);
    case 'outdated':
      return new OutdatedError(failure.effect, failure.round, failure.entryType);
    case 'overloaded':
      return new OverloadedError(queuedBytesMax, failure.isDiskBusy, failure.isDiskBusy ? adviceOnWrites() : undefined);
    case 'aborted':
      return new AbortedError(failure.effect, undefined);
    case 'shutDown':
      return new ShutDownError(failure.effect);
  }
}

function refusals(encoded: readonly EncodedRefusal[], codec: Codec): Refusal[] {
  return encoded.map(({ node, data }) => ({ node, data: typeof data === 'string' ? data : voteData(data, codec) }));
}

/** Decodes the data of a vote. Returns `undefined` if it is empty or cannot be decoded. */
export function voteData(data: Uint8Array, codec: Codec): unknown {
  if (data.length === 0) return undefined;
  try {
    return codec.decode(data);
  } catch {
    return undefined;
  }
}
