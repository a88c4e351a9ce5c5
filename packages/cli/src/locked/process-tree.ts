import { readdirSync, readFileSync } from 'node:fs';

interface ProcessFacts {
  readonly pid: number;
  readonly parent: number;
  readonly session: number;
}

/**
 * A process that leads its own session, and the processes that it has started. On Linux, that includes those in other process groups and
 * sessions, except for a daemon that has left both its parent and its session. Elsewhere, it is the process group.
 */
export class ProcessTree {
  readonly #leader: number;
  /** Remembered, because a child loses its link to the tree if its parent ends first. */
  readonly #sessions: Set<number>;

  constructor(leader: number) {
    this.#leader = leader;
    this.#sessions = new Set([leader]);
  }

  /** Sends a signal to each process, once. Returns false if no process is known to be left. */
  signal(signal: NodeJS.Signals): boolean {
    const pids = this.#pids();
    for (const pid of pids ?? [-this.#leader]) {
      try {
        process.kill(pid, signal);
      } catch {
        // The process has ended, or belongs to another user.
      }
    }
    return pids !== undefined && pids.length > 0;
  }

  /** Kills all processes, also those that start meanwhile. Gives up after a second, because a process may belong to another user. */
  kill(): void {
    const end = performance.now() + 1_000;
    while (this.signal('SIGKILL') && performance.now() < end)
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 5);
  }

  #pids(): readonly number[] | undefined {
    const all = runningProcesses();
    if (all === undefined) return undefined;
    const pids = new Set<number>();
    for (let before = -1; pids.size > before; ) {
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

function runningProcesses(): readonly ProcessFacts[] | undefined {
  // A `/proc` of another PID namespace would name the wrong processes.
  if (process.platform !== 'linux' || factsOf('self')[0]?.pid !== process.pid) return undefined;
  return readdirSync('/proc').flatMap((name) => (/^\d+$/.test(name) ? factsOf(name) : []));
}

function factsOf(name: string): readonly ProcessFacts[] {
  try {
    const text = readFileSync(`/proc/${name}/stat`, 'latin1');
    // The name of the program stands in parentheses, and may contain any character.
    const [state, parent, , session] = text.slice(text.lastIndexOf(')') + 2).split(' ');
    return state === 'Z' ? [] : [{ pid: Number.parseInt(text, 10), parent: Number(parent), session: Number(session) }];
  } catch {
    return [];
  }
}
