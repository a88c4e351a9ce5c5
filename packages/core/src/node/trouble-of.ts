import type { CommunicatorTrouble } from '../contracts/index.ts';
import type { DiskReport, ProtocolEvent } from '../protocol/terms/effect.ts';
import { voteData } from './append/append-errors.ts';
import type { HealthCheck } from './health/health-check.ts';
import { shortageOf } from './health/slowness.ts';
import type { CheckedOptions } from './runtime/node-options.ts';

export interface TroubleParts {
  readonly options: CheckedOptions;
  readonly health: HealthCheck;
}

/** The maximum number of characters of a voter's reason in a report. */
const reasonLengthMax = 200;

/** A protocol event that an operator should know about. */
type TroubleEvent = Extract<ProtocolEvent, { readonly type: 'distrust' | 'difference' | 'disk' | 'rejects' }>;

const types: ReadonlySet<string> = new Set<TroubleEvent['type']>(['distrust', 'difference', 'disk', 'rejects']);

export const unusedBackup: CommunicatorTrouble = {
  type: 'differs',
  reason:
    'this node ignores its backup, because it belongs to a cluster that was not created from that backup: to restore the backup, stop all members, and restore it on each of them',
};

export function isTrouble(event: ProtocolEvent): event is TroubleEvent {
  return types.has(event.type);
}

/** Converts a protocol event to a report for an operator. */
export function troubleOf(event: TroubleEvent, parts: TroubleParts): CommunicatorTrouble {
  if (event.type === 'distrust') return { type: 'refused', peer: event.peer, reason: event.reason };
  if (event.type === 'difference')
    return { type: 'differs', reason: event.reason, ...(event.isHarmless && { isHarmless: true }) };
  if (event.type === 'disk') return diskTrouble(event, parts);
  const value = voteData(event.data, parts.options.codec);
  const reason = value === undefined ? '' : `: ${textOf(value).slice(0, reasonLengthMax)}`;
  return { type: 'rejects', peer: event.peer, reason: `the peer's voter hook rejects proposals of this node${reason}` };
}

function diskTrouble({ isSlow, bytes, ms }: DiskReport, parts: TroubleParts): CommunicatorTrouble {
  const { name } = parts.options.storage;
  const storage = name === undefined ? 'the storage' : `the storage ${name}`;
  const time = `${Math.round(ms)} ms`;
  const remedy = isSlow ? parts.health.slowStorage.note() : undefined;
  const isBlocked = parts.health.slowStorage.writeDelay === 'blockedLoop';
  if (remedy === undefined) {
    const end = isBlocked ? 'the writes are on time again. They were late' : `${storage} has recovered. It was slow`;
    return { type: 'recovered', reason: `${end} for ${time}` };
  }
  const cause = isBlocked ? 'the blocked event loop of this node delays its writes' : `${storage} cannot keep up`;
  const found = shortageOf(parts) ?? { message: cause, remedy };
  const reason = `${found.message}: ${bytes} bytes are waiting to be written, the first of them for ${time}`;
  return { type: 'slow', reason: `${reason}: ${found.remedy}` };
}

function textOf(value: unknown): string {
  if (typeof value === 'string') return value;
  try {
    return JSON.stringify(value) ?? String(value);
  } catch {
    return String(value);
  }
}
