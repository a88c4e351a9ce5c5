import { codeOf } from '../storage-errors.ts';
import type { Claimant } from './claimant.ts';
import type { SocketState } from './socket-file.ts';

/** Tells whether the holder of a claim is running. `doubt` is the reason why this process cannot find out. */
export type Liveness = 'alive' | 'gone' | { readonly doubt: string };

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
    // No other machine has this disk now. Another boot means a restart or a moved disk, and another inode means a copy.
    if (socket === 'refuses' || (knowsBoots && holder.boot !== self.boot) || !isSameInode) return 'gone';
  } else if (!knowsBoots || holder.boot !== self.boot || !isSameInode) {
    return { doubt: 'the volume may be shared with another machine, on which this process cannot reach a socket' };
  }
  if (!holder.hasSocket) return { doubt: 'the volume cannot contain the socket that would show whether it runs' };
  return socket === 'refuses' ? 'gone' : { doubt: 'its socket in the directory is missing or cannot be reached' };
}

/** Other systems have no boot id and no PID namespaces. Windows has no socket, and macOS also refuses if a paused holder's queue is full. */
function livenessByPid(holder: Claimant, self: Claimant): Liveness {
  // A laptop takes its host name from the network that it is in.
  const isSameMachine = holder.host === self.host || (holder.isLocal && self.isLocal);
  if (!isSameMachine || holder.platform !== self.platform) return { doubt: 'it ran on another machine' };
  return exists(holder.pid) ? { doubt: 'a process with this id exists' } : 'gone';
}

/** Returns false only if no process has this id, not even one that has ended and that its parent has not collected. */
export function exists(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return codeOf(error) !== 'ESRCH';
  }
}
