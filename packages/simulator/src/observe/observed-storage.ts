import type {
  LogRecord,
  RoundNum,
  RoundRange,
  Snapshot,
  Storage,
  StoredLog,
  StoredSnapshot,
} from '@paxakos/core/contracts';
import { decodeRecord, openSnapshot } from '@paxakos/core/internal/formats';
import type { SnapshotImage } from '@paxakos/core/internal/protocol';
import type { Life } from '../engine/life.ts';
import type { Observation } from './observation.ts';

/** Wraps a storage. Reports which data the node writes, which data becomes durable, and which data the storage returns. */
export class ObservedStorage implements Storage {
  readonly #inner: Storage;
  readonly #life: Life;
  readonly #observe: (observation: Observation) => void;
  readonly #onSnapshot: (chunks: readonly Uint8Array[]) => void;

  constructor(
    inner: Storage,
    life: Life,
    observe: (observation: Observation) => void,
    onSnapshot: (chunks: readonly Uint8Array[]) => void,
  ) {
    this.#inner = inner;
    this.#life = life;
    this.#observe = observe;
    this.#onSnapshot = onSnapshot;
  }

  get retainedFrom(): RoundNum {
    return this.#inner.retainedFrom;
  }

  get lowSpace(): Storage['lowSpace'] {
    return this.#inner.lowSpace;
  }

  async open(): Promise<StoredLog> {
    const life = this.#life;
    const { records } = await this.#inner.open();
    const snapshot = await this.#inner.openSnapshot();
    if (snapshot !== undefined)
      this.#observe({ type: 'restored', life, image: await imageIn(snapshot.read()), bytes: snapshot.bytesLength });
    await snapshot?.close();
    return { records: this.#found(records) };
  }

  async *#found(records: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array> {
    const life = this.#life;
    for await (const record of records) {
      this.#observe({ type: 'recovered', life, records: [decodeRecord(record)] });
      yield record;
    }
    this.#observe({ type: 'opened', life });
  }

  async append(records: readonly LogRecord[]): Promise<void> {
    const life = this.#life;
    const decoded = records.map(({ parts }) => decodeRecord(joined(parts)));
    this.#observe({ type: 'written', life, records: decoded });
    await this.#inner.append(records);
    this.#observe({ type: 'durable', life, records: decoded });
  }

  async saveSnapshot(snapshot: Snapshot): Promise<void> {
    this.#observe({ type: 'saving', life: this.#life });
    let bytes = 0;
    const chunks: Uint8Array[] = [];
    const counted: Snapshot = {
      round: snapshot.round,
      async *[Symbol.asyncIterator]() {
        for await (const chunk of snapshot) {
          bytes += chunk.length;
          chunks.push(chunk.slice());
          yield chunk;
        }
      },
    };
    const [image] = await Promise.all([imageIn(snapshot), this.#inner.saveSnapshot(counted)]);
    this.#observe({ type: 'saved', life: this.#life, image, bytes });
    // A volatile storage keeps the snapshot without reading it.
    if (bytes > 0) this.#onSnapshot(chunks);
  }

  openSnapshot(): Promise<StoredSnapshot | undefined> {
    return this.#inner.openSnapshot();
  }

  read(rounds: RoundRange): AsyncIterable<Uint8Array> {
    this.#observe({ type: 'served', life: this.#life, rounds });
    return this.#inner.read(rounds);
  }

  close(): Promise<void> {
    return this.#inner.close();
  }
}

/** Reads the beginning of a snapshot. */
async function imageIn(bytes: AsyncIterable<Uint8Array>): Promise<SnapshotImage> {
  const { image, parts } = await openSnapshot(bytes);
  await parts.return?.();
  return image;
}

function joined(parts: readonly Uint8Array[]): Uint8Array {
  const bytes = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let at = 0;
  for (const part of parts) {
    bytes.set(part, at);
    at += part.length;
  }
  return bytes;
}
