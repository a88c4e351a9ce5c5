import { type Codec, InvalidError } from '@paxakos/core/contracts';

/** The promise that a member makes when it accepts a leader's proposal: to vote for no other candidate for `forMs` on its own clock. */
export interface Grant {
  readonly forMs: number;
  /** The time of the promise on the member's clock, in milliseconds. */
  readonly at: number;
  /** A random number that identifies the member's process. It changes with a restart, which may reset the member's clock. */
  readonly life: number;
}

/** The data that a voter attaches to its vote: its lease grant, and the `data` that the wrapped voter hook has returned. */
export interface GrantingData {
  readonly masterLease?: Grant;
  readonly data?: unknown;
}

/** Returns the grant in the data of a vote, or `undefined` if there is no valid grant. */
export function grantOf(data: unknown): Grant | undefined {
  if (typeof data !== 'object' || data === null) return undefined;
  const { masterLease } = data as { readonly masterLease?: unknown };
  if (typeof masterLease !== 'object' || masterLease === null) return undefined;
  const { forMs, at, life } = masterLease as { readonly [Name in keyof Grant]?: unknown };
  if (!isTime(forMs) || !isTime(at) || typeof life !== 'number') return undefined;
  return { forMs, at, life };
}

/** Throws an `InvalidError` if the codec cannot encode grants. With such a codec, every vote that carries a grant would turn into a rejection. */
export function checkCodec(codec: Codec): void {
  const forMs = 1_000.5;
  const data: GrantingData = { masterLease: { forMs, at: 0, life: 0.5 } };
  let read: unknown;
  try {
    read = codec.decode(codec.encode(data));
  } catch (error) {
    read = error;
  }
  if (grantOf(read)?.forMs !== forMs)
    throw new InvalidError(
      'codec',
      read,
      'pass jsonCodec, or a codec that also encodes plain objects of numbers and strings',
      'cannot encode the lease grants that masterLeases sends',
    );
}

function isTime(value: unknown): value is number {
  return typeof value === 'number' && value >= 0 && value < Number.POSITIVE_INFINITY;
}
