import type { Locks } from '@paxakos/coordination';
import type { Lock } from '@paxakos/coordination/internal';
import { lockName } from './counter.ts';
import type { Process } from './machine.ts';
import type { NodeId } from './settings.ts';
import type { DatabaseView } from './view.ts';
import type { World } from './world.ts';

/** The time from a worker's check of its lock until its write, in milliseconds. */
const workMs = 700;

/** The resource that the lock protects. It refuses a token that is lower than the highest one that it has seen. */
export class Database {
  readonly #world: World;
  view: DatabaseView | undefined;

  constructor(world: World) {
    this.#world = world;
  }

  /** Sends a write. The links to the database lose nothing. */
  write(from: NodeId, token: number): void {
    const world = this.#world;
    const { delay } = world.settings;
    world.noteFlight(from, 'database', { kind: 'write', label: String(token) }, delay);
    world.scheduler.after(delay, () => {
      const write = { from, token, at: world.scheduler.now };
      const { accepted, refused } = this.view ?? {};
      if (accepted !== undefined && token < accepted.token) {
        world.note('warning', 'db', `refused token ${token} from ${from}: it has seen ${accepted.token}`);
        this.view = { accepted, refused: write };
      } else {
        if (token !== accepted?.token) world.note('event', 'db', `accepts writes from ${from}, with token ${token}`);
        this.view = { accepted: write, refused };
      }
      world.touched.add('database');
    });
  }
}

/** Takes the lock, and writes to the database for as long as the lock is held. */
export function startWorker(world: World, database: Database, process: Process, locks: Locks): void {
  const { id, life } = process;
  const waiting = new AbortController();
  /** The clock of a process begins at 0. */
  const offsetMs = world.scheduler.now - life.now();
  let held: Lock | undefined;
  process.lock = {
    view: () => (held === undefined ? 'waiting' : { token: held.token, until: held.expiresAt + offsetMs }),
    release: () =>
      world.call(life, 'lock.release()', async () => {
        waiting.abort();
        await held?.release();
        return 'released';
      }),
  };
  const end = (): void => {
    process.lock = undefined;
    world.touched.add(id);
  };
  const work = (lock: Lock): void => {
    if (!lock.isHeld) {
      // A stop hands the lock over only once it is released.
      void lock.release();
      return end();
    }
    // No check can close the gap between the check and the write. A pause may fall into it.
    life.after(workMs, () => {
      if (!waiting.signal.aborted) database.write(id, lock.token);
      work(lock);
    });
  };
  world.call(life, `locks.take('${lockName}')`, async () => {
    try {
      held = await locks.take(lockName, { signal: waiting.signal });
    } catch (error) {
      end();
      throw error;
    }
    database.write(id, held.token);
    work(held);
    return `token ${held.token}`;
  });
}
