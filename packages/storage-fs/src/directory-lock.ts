import { randomBytes } from 'node:crypto';
import { readdir } from 'node:fs/promises';
import { StorageError } from '@paxakos/core/contracts';
import { ClaimFile, type HighestClaim, highestClaim } from './claim-file.ts';
import { type Claimant, thisClaimant } from './claimant.ts';
import type { DirectoryLock } from './file-system.ts';
import { HeldLock } from './held-lock.ts';
import { HolderSocket, probeSocket } from './holder-socket.ts';
import { type Liveness, livenessOf } from './liveness-of.ts';

/**
 * Locks a directory for this process. A claim file decides which process wins, and a socket shows whether the winner is still running.
 *
 * Rejects with a `StorageError` (`PAXAKOS_STORAGE_LOCKED`) if another holder is running, or may be running.
 */
export async function lockDirectory(directory: string, onLost: (error: StorageError) => void): Promise<DirectoryLock> {
  const id = randomBytes(8).toString('hex');
  // The socket must listen before the claim exists. Otherwise, another process could take this one for dead.
  const socket = await HolderSocket.open(directory, id);
  let claim: ClaimFile | undefined;
  try {
    const self = await thisClaimant(directory, id, socket.exists);
    while (claim === undefined) claim = await tryClaim(directory, self);
    await socket.promote(await readdir(directory));
    return new HeldLock(directory, claim, socket, onLost);
  } catch (error) {
    await claim?.release().catch(() => {});
    await socket.close(await mayHaveClaim(directory, id));
    throw error;
  }
}

/** Resolves to false only if it is certain that the valid claim does not name this claimant. */
function mayHaveClaim(directory: string, id: string): Promise<boolean> {
  return highestClaim(directory).then(
    ({ holder }) => holder?.id === id,
    () => true,
  );
}

/** Resolves to undefined if another process has changed the claims in the meantime. */
async function tryClaim(directory: string, self: Claimant): Promise<ClaimFile | undefined> {
  const highest = await highestClaim(directory);
  const { holder, number } = highest;
  const socket = holder?.hasSocket === false ? 'missing' : await probeSocket(directory, holder?.id);
  // A running holder keeps the directory even if its claim was deleted.
  const liveness = holder === undefined ? (socket === 'answers' ? 'alive' : 'gone') : livenessOf(holder, self, socket);
  if (liveness === 'gone') return await ClaimFile.make(directory, number + 1n, self);
  const again = await highestClaim(directory);
  if (again.number !== number || again.holder?.id !== holder?.id) return undefined;
  throw new StorageError('PAXAKOS_STORAGE_LOCKED', refusalOf(directory, highest, liveness));
}

function refusalOf(directory: string, { holder, path }: HighestClaim, liveness: Exclude<Liveness, 'gone'>): string {
  const who = holder === undefined ? 'another process' : `process ${holder.pid} on ${holder.host}`;
  if (liveness === 'alive')
    return `${directory} is in use by ${who}, which is running or paused: stop the other node, or use a different directory`;
  const remedy = `make sure that it has ended, and only then delete ${path}`;
  return `${directory} may be in use by ${who} (${liveness.doubt}): ${remedy}`;
}
