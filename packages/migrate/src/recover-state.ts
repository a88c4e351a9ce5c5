import { jsonCodec } from '@paxakos/core';
import {
  type AnyLogEntry,
  type Codec,
  InvalidError,
  isPaxakosError,
  type NodeInfo,
  type RoundNum,
  SnapshotError,
  StorageError,
} from '@paxakos/core/contracts';
import { reasonOf } from '@paxakos/core/internal';
import { ByteReader } from '@paxakos/core/plugin-kit';
import { checkStopped } from './early-holder.ts';
import { decodeEarlyJson } from './early-json.ts';
import { EarlyNode, type Epoch } from './early-node.ts';
import { type EarlyStateFactory, ReplayedState } from './early-state.ts';
import { EarlyWindow } from './early-window.ts';
import { OldCluster } from './old-cluster.ts';

/** The old cluster after its last round. */
export interface RecoveredState {
  readonly cluster: string;
  readonly round: RoundNum;
  /** The frozen state, as today's nodes encode it. */
  readonly parts: readonly Uint8Array[];
  /** The members that the state names. Some of them may never have started. */
  readonly members: readonly NodeInfo[];
  readonly voters: readonly NodeInfo[];
  readonly concurrency: number;
  /** The number of entries whose commit no directory records. */
  readonly adopted: number;
}

type Decode = (bytes: Uint8Array) => unknown;
const entryKinds = { application: 0, noop: 1, rejoin: 2 } as const;

/** Computes the state that contains every entry that the old cluster may have committed. Only reads the directories. */
export async function recoverState(
  directories: readonly string[],
  factory: EarlyStateFactory,
  codec: Codec = jsonCodec,
): Promise<RecoveredState> {
  const nodes: EarlyNode[] = [];
  for (const directory of directories) nodes.push(await readStopped(directory));
  const old = new OldCluster(nodes);
  const decode: Decode = codec === jsonCodec ? decodeEarlyJson : (bytes) => codec.decode(bytes);
  const { state, window } = begin(old, factory, decode);
  let round = old.snapshot?.round ?? 0;
  let adopted = 0;
  while (round < old.lastRound) {
    round += 1;
    // A round without an entry stays empty. Later rounds may have been committed and acknowledged nevertheless.
    const { entry, isRecorded } = old.choose(round, window.epochs[0] as Epoch);
    if (entry !== undefined && !isRecorded) adopted += 1;
    try {
      if (entry !== undefined) applyEntry(entry, round, state, window, decode);
    } catch (cause) {
      throw stateError(`apply the entry of round ${round}`, cause);
    }
    window.advance(round, state.members, state.concurrency);
  }
  for (const epoch of window.epochs) old.checkCovered(Math.max(epoch.from, round + 1), epoch);
  const { members, concurrency } = state;
  const parts = await encoded(state, codec);
  return { cluster: old.name, round, parts, members, voters: window.votersAmong(members), concurrency, adopted };
}

async function readStopped(directory: string): Promise<EarlyNode> {
  try {
    await checkStopped(directory);
    return await EarlyNode.read(directory);
  } catch (cause) {
    if (isPaxakosError(cause)) throw cause;
    throw new StorageError(
      'PAXAKOS_STORAGE_FAILED',
      `${directory} cannot be read (${String(cause)}): pass the directory of a node`,
      { cause },
    );
  }
}

function begin(
  { snapshot, founding }: OldCluster,
  factory: EarlyStateFactory,
  decode: Decode,
): { readonly state: ReplayedState; readonly window: EarlyWindow } {
  let state: ReplayedState;
  try {
    state = new ReplayedState(factory, snapshot && { frozen: decode(snapshot.state) });
  } catch (cause) {
    throw stateError(
      snapshot === undefined ? 'be created' : `be thawed from the snapshot of round ${snapshot.round}`,
      cause,
    );
  }
  if (snapshot !== undefined) return { state, window: new EarlyWindow(snapshot) };
  const idsOf = (members: readonly NodeInfo[]): string => JSON.stringify(members.map(({ id }) => id).sort());
  if (idsOf(state.members) !== idsOf(founding.members)) {
    const problem = `names ${idsOf(state.members)}, but the founders were ${idsOf(founding.members)}`;
    throw new InvalidError(
      'state.create().cluster()',
      undefined,
      'pass the state of the old program, unchanged',
      problem,
    );
  }
  return {
    state,
    window: new EarlyWindow({ ...founding, epochs: [{ ...founding, from: 1 }], reach: state.concurrency }),
  };
}

function applyEntry(
  entry: Uint8Array,
  round: RoundNum,
  state: ReplayedState,
  window: EarlyWindow,
  decode: Decode,
): void {
  const reader = new ByteReader(entry);
  reader.u8();
  const kind = reader.u8();
  const id = Buffer.from(reader.block()).toString();
  if (kind === entryKinds.application) {
    state.apply({ ...(decode(reader.raw(reader.remaining)) as AnyLogEntry), id }, round);
  } else if (kind === entryKinds.rejoin) {
    window.rejoin(reader.nodeInfo().id, reader.longId(), reader.boolean() ? reader.longId() : undefined);
  }
}

/** Encodes the state, and makes sure that a node can restore it. */
async function encoded(state: ReplayedState, codec: Codec): Promise<readonly Uint8Array[]> {
  try {
    const frozen = state.freeze();
    const parts = Array.from(codec.encodeParts?.(frozen) ?? [codec.encode(frozen)], (part) => new Uint8Array(part));
    const copies = async function* (): AsyncGenerator<Uint8Array> {
      for (const part of parts) yield part.slice();
    };
    state.check(await (codec.decodeParts?.(copies()) ?? codec.decode((parts[0] as Uint8Array).slice())));
    return parts;
  } catch (cause) {
    throw stateError('be frozen and thawed again', cause);
  }
}

function stateError(what: string, cause: unknown): SnapshotError {
  const reason = reasonOf(cause);
  return new SnapshotError(`the state could not ${what} (${reason}): pass the state and the codec of the old program`, {
    cause,
  });
}
