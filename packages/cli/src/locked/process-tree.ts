import { existsSync, readdirSync, readFileSync } from 'node:fs';

interface ProcessFacts {
  readonly pid: number;
  readonly parent: number;
  readonly session: number;
}

/** The processes that got a signal, and those that this user may not signal. */
interface Delivery {
  readonly reached: number[];
  readonly refused: number[];
}

/**
 * A process that leads its own session, and the processes that it has started. On Linux, that includes those in other process groups and
 * sessions, except for a daemon that has left both its parent and its session. Elsewhere, it is the process group.
 */
export class ProcessTree {
  readonly #leader: number;
  /** All sessions that were seen in the tree. A child whose parent has ended can only be recognized by its session. */
  readonly #sessions: Set<number>;
  /** Set this to false once the leader has ended, because its pid may be reused. */
  hasLeader = true;

  constructor(leader: number) {
    this.#leader = leader;
    this.#sessions = new Set([leader]);
  }

  /** Sends a signal to each process once, or only to the leader. The signal 0 only checks which processes exist. */
  signal(signal: NodeJS.Signals | 0, scope: 'all' | 'leader' = 'all'): Delivery {
    const delivery: Delivery = { reached: [], refused: [] };
    const leader = this.hasLeader ? [this.#leader] : [];
    const all = scope === 'all' ? this.#pids() : leader;
    // Signal the leader even if /proc does not list it. With the mount option `hidepid`, /proc hides a leader that has switched to another user.
    const hidden = leader.filter((pid) => scope === 'all' && !existsSync(`/proc/${pid}/stat`));
    for (const pid of all === undefined ? [-this.#leader] : [...all, ...hidden]) {
      try {
        process.kill(pid, signal);
        delivery.reached.push(Math.abs(pid));
      } catch (error) {
        // EPERM for a whole process group counts only while its leader runs, because macOS also reports EPERM for a group that has only zombies left.
        const isRefused = (error as NodeJS.ErrnoException).code === 'EPERM' && (pid > 0 || this.hasLeader);
        if (isRefused) delivery.refused.push(Math.abs(pid));
      }
    }
    return delivery;
  }

  /** Kills all processes, also those that start meanwhile, for up to a second. Returns those that belong to another user. */
  kill(): readonly number[] {
    for (const end = performance.now() + 1_000; ; Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 5)) {
      const { reached, refused } = this.signal('SIGKILL');
      if (reached.length === 0 || !hasProcessList() || performance.now() >= end) return refused;
    }
  }

  #pids(): readonly number[] | undefined {
    const all = runningProcesses();
    if (all === undefined) return undefined;
    const pids = new Set<number>();
    for (let before = -1; pids.size > before;) {
      before = pids.size;
      for (const { pid, parent, session } of all) {
        if (!this.#sessions.has(session) && !pids.has(parent)) continue;
        pids.add(pid);
        this.#sessions.add(session);
      }
    }
    return [...pids];
  }
}

/** Returns true if `/proc` lists the processes of our own PID namespace. That of another namespace would have the wrong pids. */
const hasProcessList = (): boolean => process.platform === 'linux' && factsOf('self')[0]?.pid === process.pid;

function runningProcesses(): readonly ProcessFacts[] | undefined {
  if (!hasProcessList()) return undefined;
  return readdirSync('/proc').flatMap((name) => (/^\d+$/.test(name) ? factsOf(name) : []));
}

function factsOf(name: string): readonly ProcessFacts[] {
  try {
    const text = readFileSync(`/proc/${name}/stat`, 'latin1');
    // The name of the program is in parentheses, and may contain any character, so parse from the last `)`.
    const [state, parent, , session] = text.slice(text.lastIndexOf(')') + 2).split(' ');
    return state === 'Z' ? [] : [{ pid: Number.parseInt(text, 10), parent: Number(parent), session: Number(session) }];
  } catch {
    return [];
  }
}
