import { codeOf } from '../storage-errors.ts';
import type { Claimant } from './claimant.ts';
import type { SocketState } from './socket-file.ts';

/** Whether the holder of a claim is running. If this process cannot find out, `unknownReason` says why. */
export type Liveness = 'alive' | 'gone' | { readonly unknownReason: string };

/**
 * Decides from the state of its socket whether a holder is running. An answer always proves that the holder runs. A refusal proves the
 * opposite only on the holder's own machine, because a socket on a shared volume refuses all other machines.
 */
export function livenessOf(holder: Claimant, self: Claimant, socket: SocketState): Liveness {
  if (socket === 'answers') return 'alive';
  if (holder.platform !== 'linux' || self.platform !== 'linux') return livenessByPid(holder, self);
  const knowsBoots = holder.boot !== '' && self.boot !== '';
  const isSameSpace =
    knowsBoots && holder.boot === self.boot && Boolean(self.pidSpace) && holder.pidSpace === self.pidSpace;
  if (isSameSpace && !exists(holder.pid)) return 'gone';
  const isSameInode = holder.inode === self.inode;
  if (holder.isLocal && self.isLocal) {
    // No other machine can have this disk mounted. A different boot id means a reboot or a moved disk, and a different inode means a copy.
    if (socket === 'refuses' || (knowsBoots && holder.boot !== self.boot) || !isSameInode) return 'gone';
  } else if (!knowsBoots || holder.boot !== self.boot || !isSameInode) {
    return {
      unknownReason: 'the volume may be shared with another machine, on which this process cannot reach a socket',
    };
  }
  if (!holder.hasSocket)
    return { unknownReason: 'the volume cannot contain the socket that would show whether it runs' };
  return socket === 'refuses'
    ? 'gone'
    : { unknownReason: 'its socket in the directory is missing or cannot be reached' };
}

/**
 * Decides from its PID whether a holder is running, for systems other than Linux, which have no boot id and no PID namespaces. A failed connection to
 * the holder's socket proves nothing there: Windows has no such socket, and macOS also refuses connections if a paused holder's backlog is full.
 */
function livenessByPid(holder: Claimant, self: Claimant): Liveness {
  // A local disk counts as the same machine even under another host name, because a laptop's host name changes with its network.
  const isSameMachine = holder.host === self.host || (holder.isLocal && self.isLocal);
  if (!isSameMachine || holder.platform !== self.platform) return { unknownReason: 'it ran on another machine' };
  return exists(holder.pid) ? { unknownReason: 'a process with this id exists' } : 'gone';
}

/** Returns false only if no process has this PID, not even a zombie. */
export function exists(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return codeOf(error) !== 'ESRCH';
  }
}
