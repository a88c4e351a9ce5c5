import type { AnyLogEntry, Clock, Codec, DecorationHost, Format, UpgradeError } from '@paxakos/core/contracts';
import { wallMsOf } from './claim-notes.ts';
import { batchVersion } from './lease-batch.ts';
import { revokeVersion } from './lease-entry.ts';
import type { LeaseTable } from './lease-table.ts';

/**
 * The value for the `formats` of a state factory. It declares that the states pass every entry type in `LeaseTable.handlers` to their table. The
 * leaser appends batches only with this declaration.
 */
export const leaseFormats: { readonly leases: number } = { leases: revokeVersion };

const stampedTypes = new Set(['lease/take', 'lease/batch', 'lease/release', 'lease/end', 'lease/clear']);

/** Decides which versions of the lease entries a node may append. Create it in the `install` function of a decoration. */
export class LeaseFormat {
  readonly #format: Format;
  readonly #codec: Codec;
  readonly #clock: Clock;
  #carriesBytes: boolean | undefined;

  constructor(host: DecorationHost) {
    // No version is passed here. The state factory declares it, because only the application knows whether its state applies batches.
    this.#format = host.format('leases');
    this.#codec = host.codec;
    this.#clock = host.clock;
  }

  /**
   * Returns true if this node may append batches. All members must read them, or the table must already have applied an entry of version 2 or later.
   * The codec must also support bytes.
   */
  allowsBatches(table: LeaseTable | undefined): boolean {
    if ((table?.entryVersion ?? 1) < batchVersion && this.#format.readByAll < batchVersion) return false;
    this.#carriesBytes ??= carriesBytes(this.#codec);
    return this.#carriesBytes;
  }

  /** Returns the error that names the members which do not read batches; `undefined` if all of them do. */
  refusal(): UpgradeError | undefined {
    return this.#format.refusalOf(batchVersion, 'a batch of locks');
  }

  /** Returns the error that names the members which cannot apply a `RevokeEntry`; `undefined` if that entry is allowed. */
  revokeRefusal(table: LeaseTable | undefined): UpgradeError | undefined {
    return table?.entryVersion === revokeVersion ? undefined : this.#format.refusalOf(revokeVersion, 'revoking a lock');
  }

  /** Adds the time to a lease entry that can make or grant claims, if version 3 is allowed. Returns other entries unchanged. */
  stamped(entry: AnyLogEntry, table: () => LeaseTable | undefined): AnyLogEntry {
    if (!stampedTypes.has(entry.type)) return entry;
    if (this.#format.readByAll < revokeVersion && table()?.entryVersion !== revokeVersion) return entry;
    return { ...entry, version: revokeVersion, at: wallMsOf(this.#clock) } as AnyLogEntry;
  }
}

/**
 * Returns true if the codec can encode and decode the bytes of a batch. An application's codec need not support bytes, because all other lease
 * entries are plain JSON.
 */
function carriesBytes(codec: Codec): boolean {
  try {
    const decoded = codec.decode(codec.encode({ type: 'lease/batch', bytes: Uint8Array.of(batchVersion, 255) }));
    const { bytes } = decoded as { readonly bytes: unknown };
    return bytes instanceof Uint8Array && bytes[1] === 255;
  } catch {
    return false;
  }
}
