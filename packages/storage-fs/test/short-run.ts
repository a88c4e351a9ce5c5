import { isDeepStrictEqual } from 'node:util';
import type { StorageError, StorageTrouble } from '@paxakos/core/contracts';
import { type FileSystemCall, failingFiles } from '@paxakos/testing';
import { StableStorage } from '../src/stable-storage.ts';
import { directory, type Model, storageOver } from './model.ts';
import { firstSegment, verdictOfOlder } from './older-release.ts';
import { SimulatedDisk } from './simulated-disk.ts';

const unlessTransient = (error: unknown): void => {
  if ((error as StorageError).isTransient !== true) throw error;
};

export async function countOf(source: AsyncIterable<unknown>): Promise<number> {
  let count = 0;
  for await (const _ of source) count += 1;
  return count;
}

/** One life of a storage that does every kind of work, on a disk whose calls can fail. */
export class ShortRun {
  readonly disk: SimulatedDisk;
  readonly model: Model;
  readonly storage: StableStorage;
  readonly calls: FileSystemCall[] = [];
  readonly troubles: StorageTrouble[] = [];
  /** Returns the error code with which a call fails. */
  codeFor: (call: FileSystemCall, index: number) => string | undefined = () => undefined;
  /** The time on the clock of the disk, in milliseconds. */
  now = 0;
  #note = 0;

  constructor(model: Model, disk: SimulatedDisk = new SimulatedDisk(), segmentBytes = 4_096) {
    this.disk = disk;
    this.model = model;
    const files = failingFiles(disk, (call) => this.codeFor(call, this.calls.push(call) - 1));
    this.storage = new StableStorage(files, { directory, segmentBytes, retain: { entries: 10, bytes: 8_000 } });
    this.storage.onTrouble((trouble) => this.troubles.push(trouble));
  }

  /** Lets time pass until `work` has settled. Throws if that takes more than a minute on the clock of the disk. */
  async settled<Result>(work: Promise<Result>): Promise<Result> {
    let isOver = false;
    const end = (): boolean => (isOver = true);
    work.then(end, end);
    for (const until = this.now + 60_000; !isOver; await this.pass(50))
      if (this.now > until) throw new Error('the call does not end');
    return await work;
  }

  async pass(ms: number): Promise<void> {
    this.now += ms;
    await this.disk.pass(ms);
  }

  /** Appends, saves, reads and writes notes. Like a node, it goes on after a transient error. */
  async work(rounds: number, steps: number): Promise<void> {
    const { model, storage } = this;
    for (let round = 0; round < rounds; round += 1) {
      const reader = await storage.openSnapshot();
      this.#note += 1;
      await model.work(storage, steps);
      await Promise.all([
        model.save(storage),
        storage.writeNote('note', Uint8Array.of(this.#note)).catch(() => {}),
        countOf(storage.read({ from: storage.retainedFrom, to: model.round })).catch(unlessTransient),
      ]);
      if (reader !== undefined) await countOf(reader.read()).catch(unlessTransient);
      await reader?.close();
      if (round === 1) await this.pass(1_000);
    }
  }

  /** Throws unless the storage makes up for all failed work by itself, apart from the snapshot, which a node takes again. */
  async checkRecovered(): Promise<void> {
    const { disk, model, storage } = this;
    await this.settled(model.save(storage));
    // Each call of a slow disk takes a turn of the event loop.
    const turns = disk.isSlow ? 200 : 8;
    for (let turn = 0; turn < turns; turn += 1) await this.pass(4_000 / turns);
    const names = await disk.list(directory);
    const snapshots = names.filter((name) => name.startsWith('snapshot-'));
    const found = {
      snapshots: snapshots.length,
      hasOldSegments: names.filter((name) => name.endsWith('.seg')).length > 6,
      // The draft of a stub has 512 bytes. If its deletion fails on a full disk, it stays until the next start.
      drafts: names.filter((name) => name.endsWith('.tmp') && !name.startsWith(firstSegment)),
      note: (await storage.readNote('note'))?.[0] ?? 0,
      older: await verdictOfOlder(disk),
      trouble: this.troubles.at(-1)?.type ?? 'recovered',
      timers: disk.timers.size,
    };
    const right = {
      snapshots: 1,
      hasOldSegments: false,
      drafts: [],
      note: this.#note,
      older: 'refuses',
      trouble: 'recovered',
    };
    if (!isDeepStrictEqual(found, { ...right, timers: 0 })) throw new Error(`${JSON.stringify(found)} ${names.join()}`);
  }

  /** Throws if a power cut at this moment would lose acknowledged data, or let an older release misread the directory. */
  async checkPowerCut(isKept: () => boolean): Promise<void> {
    const [left, model] = [this.disk.copy(isKept), this.model.copy()];
    const last = this.disk.calls.slice(-12).join(', ');
    if ((await verdictOfOlder(left)) === 'misreads')
      throw new Error(`an older release misreads ${(await left.list(directory)).join(', ')} after ${last}`);
    await model.check(storageOver(left));
  }
}
