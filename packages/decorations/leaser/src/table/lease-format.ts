import type { AnyLogEntry, Clock, Codec, DecorationHost, Format, UpgradeError } from '@paxakos/core/contracts';
import { wallMsOf } from './claim-notes.ts';
import { batchVersion } from './lease-batch.ts';
import { revokeVersion } from './lease-entry.ts';
import type { LeaseTable } from './lease-table.ts';

/** The `formats` of a state factory whose states pass all entries in `handlers` to their table. With it, the leaser appends batches. */
export const leaseFormats: { readonly leases: number } = { leases: revokeVersion };

const stampedTypes = new Set(['lease/take', 'lease/batch', 'lease/release', 'lease/end', 'lease/clear']);

/** Decides which versions of the entries a node may append. Create it while a decoration is installed. */
export class LeaseFormat {
  readonly #format: Format;
  readonly #codec: Codec;
  readonly #clock: Clock;
  #carriesBytes: boolean | undefined;

  constructor(host: DecorationHost) {
    // The state declares the version, because only it knows whether it applies batches.
    this.#format = host.format('leases');
    this.#codec = host.codec;
    this.#clock = host.clock;
  }

  /** Returns true if all members read batches, or if the table has applied one or a later version. */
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

/** The other lease entries are plain JSON, so an application's codec need not support bytes. */
function carriesBytes(codec: Codec): boolean {
  try {
    const decoded = codec.decode(codec.encode({ type: 'lease/batch', bytes: Uint8Array.of(batchVersion, 255) }));
    const { bytes } = decoded as { readonly bytes: unknown };
    return bytes instanceof Uint8Array && bytes[1] === 255;
  } catch {
    return false;
  }
}
