// Translates between the API of the early release and today's. See docs/guides/early-release.md.
import type {
  AppendLeadership,
  AppendOptions,
  EarlySnapshot,
  GoverningCluster,
  SnapshotSource,
} from '../../contracts/index.ts';
import { InvalidError } from '../../contracts/index.ts';
import type { AttemptFailure } from '../../protocol/index.ts';

const leaderships = new Map<unknown, AppendLeadership>([
  ['gain', 'acquire'],
  ['maintain', 'require'],
  ['inquire', 'check'],
]);

/** Replaces `importance` by `leadership`. Throws an `InvalidError` if the value is invalid. */
export function withoutImportance(options: AppendOptions): AppendOptions {
  if (typeof options !== 'object' || options === null || !('importance' in options)) return options;
  const { importance, ...rest } = options;
  if (importance === undefined) return rest;
  const leadership = leaderships.get(importance);
  if (leadership === undefined)
    throw new InvalidError('importance', importance, "pass 'gain', 'maintain' or 'inquire'");
  // Keeps `importance` readable for decorations from the early release. The property is not enumerable, so a spread of the options drops it.
  // Otherwise, it would override a new `leadership` in the copy.
  return Object.defineProperty({ ...rest, leadership }, 'importance', { value: importance });
}

/** Returns the bytes of a snapshot in the early release's form `{ round, bytes }`. Returns any other source unchanged. */
export function withoutEarlySnapshot(source: SnapshotSource | EarlySnapshot): SnapshotSource {
  const isEarly =
    typeof source === 'object' && source !== null && !(Symbol.asyncIterator in source) && 'bytes' in source;
  return (isEarly && source.bytes instanceof Uint8Array ? source.bytes : source) as SnapshotSource;
}

/**
 * Gives each epoch the property `memories`, the early release's name for `incarnations`. It is not enumerable, so the protocol does not notice it.
 */
export function withMemories(epochs: readonly GoverningCluster[]): readonly GoverningCluster[] {
  for (const epoch of epochs)
    if (epoch.memories === undefined) Object.defineProperty(epoch, 'memories', { value: epoch.incarnations });
  return epochs;
}

/**
 * Converts the failure `unfounded` to `noQuorum`. A program for the early release expects an append to wait for missing founders, and to fail with a
 * `NoQuorumError` if they never start.
 */
export function earlyFailureOf(failure: AttemptFailure): AttemptFailure {
  if (failure.code !== 'unfounded' || failure.waitingFor.length === 0) return failure;
  const unreachable = failure.waitingFor.map((node) => ({ node, data: 'this founder has not started' }));
  return { code: 'noQuorum', effect: 'none', abstentions: [], rejections: [], discards: [], unreachable, voters: [] };
}

/**
 * Describes how to recognise a storage or a communicator that was written for the early release. Each item lists the methods that such an object has,
 * a newer method that it lacks, and the advice for upgrading it.
 */
const contracts = {
  storage: [
    ['open', 'append', 'saveSnapshot', 'read', 'close'],
    'openSnapshot',
    'add openSnapshot(), and let saveSnapshot() read a stream',
  ],
  communicator: [
    ['open', 'send', 'onTrouble', 'close'],
    'onTransfer',
    'implement a Transport instead, or add setCluster() and onTransfer(), and pass on the life of each sender',
  ],
} as const;

/** Throws an `InvalidError` if a storage or a communicator implements the interface of the early release. A node is not safe with such a plugin. */
export function refuseEarlyContracts(options: { readonly [Name in keyof typeof contracts]?: unknown }): void {
  for (const [name, [methods, added, step]] of Object.entries(contracts)) {
    const value = options[name as keyof typeof contracts] as Readonly<Record<string, unknown>> | undefined;
    if (!methods.every((method) => typeof value?.[method] === 'function') || value?.[added] !== undefined) continue;
    const problem = `has the contract of the early release, without ${added}()`;
    throw new InvalidError(name, value, `${step}, as docs/guides/early-release.md explains`, problem);
  }
}
