import { StorageError } from '@paxakos/core/contracts';
import type { FileSystem, OpenFile } from '@paxakos/storage-fs/internal/file-system';
import type { Life } from './life.ts';
import type { Scheduler } from './scheduler.ts';
import type { SeededRandom } from './seeded-random.ts';
import { SimulatedFile } from './simulated-file.ts';

type Names = Map<string, SimulatedFile>;

/** The files of a disk at a certain moment. */
export type DiskCopy = ReadonlyMap<string, SimulatedFile>;

/** The effect of a disk fault on a call. `tornTail`: the storage cleared the remains of a write that a crash had cut off. */
export type DiskEffect =
  'diskFull' | 'diskHung' | 'diskLimited' | 'diskSlow' | 'failSync' | 'failWrite' | 'flip' | 'tornTail';

interface Renaming {
  readonly change: (names: Names) => void;
  /** This change's sequence number among all file name changes, starting at 1. */
  readonly ordinal: number;
}

/** The current faults of a disk. */
export interface DiskFaults {
  /** True if the disk is full. */
  isFull: boolean;
  /** True if calls get no answer. */
  isHung: boolean;
  /** The factor by which calls take longer than usual. */
  slowness: number;
  /** The additional time that each sync takes. */
  syncMs: number;
  /** The number of bytes that the disk reads or writes per ms; unlimited if `undefined`. */
  bytesPerMs: number | undefined;
  /** The kind of call that will fail next. `'write'` covers any change to a file or a file name. */
  fails: 'sync' | 'write' | undefined;
  /** Called before each change. The function may crash the node. */
  onChange: () => void;
  /** Called when a fault affects a call. */
  onEffect: (effect: DiskEffect) => void;
}

/** The only directory of a node. */
export const simulatedDirectory = '/log';

/**
 * The disk of one node, with a model of crashes. After a power cut, each sector that was not synced has either its old or its new
 * contents, independently of all other sectors. The same applies to each name that was created, renamed or removed since its
 * directory was last synced.
 */
export class SimulatedDisk {
  readonly #scheduler: Scheduler;
  readonly #random: SeededRandom;
  readonly faults: DiskFaults = {
    isFull: false,
    isHung: false,
    slowness: 1,
    syncMs: 0,
    bytesPerMs: undefined,
    fails: undefined,
    onChange: () => {},
    onEffect: () => {},
  };
  #isMade = false;
  #seen: Names = new Map();
  #durable: Names = new Map();
  #pending: Renaming[] = [];
  #renamings = 0;
  #holder: Life | undefined;
  #ids = 0;
  #waiting: (() => void)[] = [];
  /** The time at which a throttled disk will have finished all pending transfers. */
  #freeAt = 0;
  /** The calls still queued on a throttled disk. Invoking one of these functions performs its call immediately. */
  readonly #transferring = new Set<() => void>();
  /** The number of power cuts that lost unsynced data. */
  torn = 0;

  constructor(scheduler: Scheduler, random: SeededRandom) {
    this.#scheduler = scheduler;
    this.#random = random;
  }

  /** True if the disk holds no files. */
  get isEmpty(): boolean {
    return this.#seen.size === 0;
  }

  /**
   * Abandons the node's pending disk calls. Everything that was written remains, unless there is a power cut. After a power cut, only
   * synced data is certain to remain.
   */
  crash(isPowerCut: boolean): void {
    this.#holder = undefined;
    this.#waiting = [];
    this.#freeAt = 0;
    if (!isPowerCut) return;
    const isKept = (): boolean => this.#random.chance(0.5);
    const names = new Map(this.#durable);
    for (const { change } of this.#pending) if (isKept()) change(names);
    this.#pending = [];
    this.#seen = names;
    this.#durable = new Map(names);
    let isTorn = false;
    for (const file of new Set(names.values())) isTorn = file.cut(isKept) || isTorn;
    if (isTorn) this.torn += 1;
  }

  /** Returns a copy of the synced contents, as if the disk were copied while it is in use. */
  copy(): DiskCopy {
    return new Map([...this.#durable].map(([path, file]) => [path, file.copy()]));
  }

  /** Replaces the contents with a copy of this disk or of another one. */
  restore(copy: DiskCopy): void {
    this.#isMade = true;
    this.#pending = [];
    this.#seen = new Map([...copy].map(([path, file]) => [path, file.copy()]));
    this.#durable = new Map(this.#seen);
  }

  wipe(): void {
    this.#isMade = false;
    this.#seen = new Map();
    this.#durable = new Map();
    this.#pending = [];
  }

  /**
   * Flips one bit in the synced data: anywhere in a snapshot, or in the part of any other file that precedes the last write. Returns false
   * if there is no such data.
   */
  flip(): boolean {
    const files = [...this.#durable]
      .map(([path, file]) => ({ file, end: endOf(path, file) }))
      .filter(({ end }) => end > 0);
    if (files.length === 0) return false;
    const { end, file } = this.#random.pick(files);
    file.flip(this.#random.below(end), this.#random.below(8));
    return true;
  }

  /** Ends a hang, so that the waiting calls continue. */
  unhang(): void {
    this.faults.isHung = false;
    for (const call of this.#waiting.splice(0)) call();
  }

  /** Ends all faults of the disk. Flipped bits stay flipped. */
  heal(): void {
    Object.assign(this.faults, {
      isFull: false,
      slowness: 1,
      syncMs: 0,
      bytesPerMs: undefined,
      fails: undefined,
      onChange: () => {},
    });
    this.#freeAt = 0;
    for (const hurry of this.#transferring) hurry();
    this.unhang();
  }

  /** Returns the file system through which one life of the node sees the disk. */
  files(life: Life): FileSystem {
    const change = <T>(perform: () => T): Promise<T> => this.#call(life, true, perform);
    const look = <T>(perform: () => T): Promise<T> => this.#call(life, false, perform);
    return {
      makeDirectory: () =>
        change(() => {
          this.#refuse();
          const isNew = !this.#isMade;
          this.#isMade = true;
          return isNew;
        }),
      list: () => look(() => [...this.#seen.keys()].map((path) => path.slice(simulatedDirectory.length + 1))),
      open: (path, how) => this.#open(life, path, how),
      rename: (from, to) =>
        change(() => {
          this.#refuse();
          const file = this.#file(from);
          this.#rename((names) => {
            names.delete(from);
            names.set(to, file);
          });
        }),
      remove: (path) =>
        change(() => {
          if (this.#fails('write')) throw codeError('EIO');
          this.#file(path);
          this.#rename((names) => names.delete(path));
        }),
      syncDirectory: () => {
        const renamings = this.#renamings;
        return this.#sync(life, () => this.#syncNames(renamings));
      },
      lock: () =>
        look(() => {
          if (this.#holder !== undefined) throw new StorageError('PAXAKOS_STORAGE_LOCKED', 'the disk is in use');
          this.#holder = life;
          return {
            // The lock cannot be lost, so its checks do nothing: a simulated disk is wiped or replaced only while its node is down.
            check: async () => {},
            checkIfDue: () => undefined,
            release: async () => {
              if (this.#holder === life) this.#holder = undefined;
            },
          };
        }),
      uniqueId: () => {
        this.#ids += 1;
        return new Uint8Array(16).fill(this.#ids);
      },
      atEndOfTurn: (callback) => void this.#scheduler.after(0, () => life.enter(callback)),
    };
  }

  async #open(life: Life, path: string, how: 'read' | 'write' | 'create'): Promise<OpenFile> {
    const file = await this.#call(life, how === 'create', () => {
      if (how !== 'create') return this.#file(path);
      this.#refuse();
      const made = new SimulatedFile();
      this.#rename((names) => names.set(path, made));
      return made;
    });
    return {
      read: (target, position) =>
        this.#call(
          life,
          false,
          () => {
            const bytesLength = file.read(target, position);
            if (file.isFlipped(position, bytesLength)) this.faults.onEffect('flip');
            return bytesLength;
          },
          Math.min(target.length, Math.max(0, file.length - position)),
        ),
      write: (buffers, position) => {
        const bytesLength = buffers.reduce((sum, { length }) => sum + length, 0);
        return this.#call(life, true, () => this.#write(file, buffers, position), bytesLength);
      },
      sync: () => {
        const { writes } = file;
        return this.#sync(life, () => {
          if (this.#fails('sync')) {
            file.failSync(writes, () => this.#random.chance(0.5));
            throw codeError('EIO');
          }
          file.sync(writes);
        });
      },
      length: () => this.#call(life, false, () => file.length),
      close: async () => {},
    };
  }

  #write(file: SimulatedFile, buffers: readonly Uint8Array[], position: number): number {
    this.#refuse();
    const whole = Buffer.concat(buffers as Uint8Array[]);
    const length = this.#random.chance(0.02) ? Math.max(1, whole.length >> 1) : whole.length;
    // The storage overwrites data with zeros only to clear the remains of a torn write.
    if (whole.every((byte) => byte === 0) && file.holdsAny(position, length)) this.faults.onEffect('tornTail');
    file.write(position, whole.subarray(0, length));
    return length;
  }

  /** Throws if this change must fail, or if the disk is full. */
  #refuse(): void {
    if (this.#fails('write')) throw codeError('EIO');
    if (!this.faults.isFull) return;
    this.faults.onEffect('diskFull');
    throw codeError('ENOSPC');
  }

  /**
   * Persists all file name changes made before the sync began. If the sync fails, these changes remain uncertain, and a later sync can make
   * them durable. File contents behave differently: after a failed sync, a later sync does not retry the writes.
   */
  #syncNames(renamings: number): void {
    if (this.#fails('sync')) throw codeError('EIO');
    if (this.faults.isFull) {
      this.faults.onEffect('diskFull');
      throw codeError('ENOSPC');
    }
    for (const { change, ordinal } of this.#pending) if (ordinal <= renamings) change(this.#durable);
    this.#pending = this.#pending.filter(({ ordinal }) => ordinal > renamings);
  }

  #sync(life: Life, perform: () => void): Promise<void> {
    return this.#call(life, true, perform, 0, this.faults.syncMs);
  }

  /** Carries out a call after a short time. The caller gets the result, unless its life has ended by then. */
  #call<T>(life: Life, changes: boolean, perform: () => T, bytesLength = 0, extraMs = 0): Promise<T> {
    if (changes && life.isAlive) this.faults.onChange();
    return new Promise((resolve, reject) => {
      const act = (): void => {
        if (!life.isAlive) return;
        if (this.faults.isHung) {
          this.faults.onEffect('diskHung');
          this.#waiting.push(act);
          return;
        }
        try {
          const result = perform();
          life.enter(() => resolve(result));
        } catch (error) {
          life.enter(() => reject(error as Error));
        }
      };
      if (!life.isAlive) return;
      if (this.faults.slowness > 1) this.faults.onEffect('diskSlow');
      const takesMs = (changes ? 0.05 + this.#random.next() * 0.4 : 0.01) * this.faults.slowness + extraMs;
      if (this.faults.bytesPerMs === undefined) this.#scheduler.after(takesMs, act);
      else this.#transfer(bytesLength, this.faults.bytesPerMs, takesMs, act);
    });
  }

  /** Calls `act` once the disk has finished all earlier transfers and then transferred `bytesLength` bytes. */
  #transfer(bytesLength: number, bytesPerMs: number, takesMs: number, act: () => void): void {
    const { now } = this.#scheduler;
    this.#freeAt = Math.max(this.#freeAt, now) + bytesLength / bytesPerMs;
    if (this.#freeAt > now) this.faults.onEffect('diskLimited');
    const perform = (): void => {
      cancel();
      this.#transferring.delete(perform);
      act();
    };
    const cancel = this.#scheduler.at(this.#freeAt + takesMs, perform);
    this.#transferring.add(perform);
  }

  #fails(what: 'sync' | 'write'): boolean {
    if (this.faults.fails !== what) return false;
    this.faults.fails = undefined;
    this.faults.onEffect(what === 'sync' ? 'failSync' : 'failWrite');
    return true;
  }

  #file(path: string): SimulatedFile {
    const file = this.#seen.get(path);
    if (file === undefined) throw codeError('ENOENT');
    return file;
  }

  #rename(change: (names: Names) => void): void {
    change(this.#seen);
    this.#renamings += 1;
    this.#pending.push({ change, ordinal: this.#renamings });
  }
}

/**
 * Returns the end of the range in which bits can be flipped. For a log, the range does not include the last write, because the
 * storage cannot distinguish damage there from a write that was cut off.
 */
function endOf(path: string, file: SimulatedFile): number {
  return /\.(snap|state)$/.test(path) ? file.durableLength : file.lastWriteAt;
}

function codeError(code: string): Error {
  return Object.assign(new Error(`${code}: on a simulated disk`), { code });
}
