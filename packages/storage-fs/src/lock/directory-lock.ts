import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { StorageError } from '@paxakos/core/contracts';
import type { HolderTraits } from '../files/file-system.ts';
import { type Claim, ClaimFile, claimsIn } from './claim-file.ts';
import { type Claimant, thisClaimant } from './claimant.ts';
import { formatsIfSmall, formatsIn } from './claimed-formats.ts';
import { copyMarkName, signOfCopy } from './copied-claim.ts';
import { deadHolder, releasedHolder } from './ended-holder.ts';
import { HeldLock } from './held-lock.ts';
import { HolderSocket, holderName, probeSocket } from './holder-socket.ts';
import { type Liveness, livenessOf } from './liveness-of.ts';

/** A process that holds the directory, or may hold it. A running holder keeps the directory even if its claim was deleted. */
interface Rival {
  readonly claim: Claim | undefined;
  readonly liveness: Exclude<Liveness, 'gone'>;
}

/**
 * Locks a directory for this process. Claim files decide which process wins, and a socket shows whether the winner is still running. Until
 * `keep` is called, the lock only adds files, and `release` deletes them.
 *
 * Each process first writes its numbered claim file completely, and then reads all other claims. It wins if those have lower numbers, and their
 * holders are gone. Of two processes, at least one sees the claim of the other, so there is at most one holder.
 *
 * Rejects with a `StorageError` (`PAXAKOS_STORAGE_LOCKED`) if another holder is running, or may be running.
 */
export async function lockDirectory(
  directory: string,
  onLost: (error: StorageError) => void,
  { formats, isCommand }: HolderTraits = {},
): Promise<HeldLock> {
  const candidate = await thisClaimant(directory, randomBytes(8).toString('hex'), false);
  // A directory that is in use is refused before anything is written to it.
  let claims = await staleClaims(directory, candidate);
  // The socket must listen before the claim exists. Otherwise, another process could conclude that this process is dead.
  const socket = await HolderSocket.open(directory, candidate.id);
  const self = { ...candidate, hasSocket: socket.exists, socketFile: await socket.fileId() };
  let claim: ClaimFile | undefined;
  try {
    for (; ; claims = await staleClaims(directory, self)) {
      // A CLI command does not know which format versions the service may use. It copies them from the existing claims into its own, so that the next
      // command still finds them.
      const traits =
        isCommand === true ? { isCommand, formats: formatsIn(claims) } : { formats: formatsIfSmall(formats) };
      claim = await ClaimFile.make(directory, (claims[0]?.number ?? 0n) + 1n, { ...self, ...traits });
      if (claim === undefined) continue;
      const [highest, ...lower] = await claimsIn(directory);
      if (highest?.holder?.id === self.id && (await rivalAmong(directory, lower, self)) === undefined) {
        const holders = { current: self.id, ended: await endedHolder(directory, lower, self) };
        const copySign = await signOfCopy(directory, lower, self);
        return new HeldLock(directory, claim, socket, { holders, copySign, isCommand }, onLost);
      }
      const lost = claim;
      claim = undefined;
      await lost.withdraw();
    }
  } catch (error) {
    await claim?.withdraw().catch(() => {});
    await socket.close(await mayHaveClaim(directory, self.id));
    throw error;
  }
}

/** Resolves to the process that holds a directory, or may hold it. Changes nothing. */
export async function holderOf(
  directory: string,
): Promise<{ readonly pid: number; readonly hostname: string; readonly isCommand?: true } | undefined> {
  const rival = await rivalAmong(directory, await claimsIn(directory), await thisClaimant(directory, '', false));
  const holder = rival?.claim?.holder;
  return holder && { pid: holder.pid, hostname: holder.host, ...(isRunningCommand(rival) && { isCommand: true }) };
}

const isRunningCommand = (rival: Rival | undefined): boolean =>
  rival?.liveness === 'alive' && rival.claim?.holder?.isCommand === true;

/** Resolves to true if a claim file in the directory belongs to the claimant with this id, or if the claims cannot be read. */
function mayHaveClaim(directory: string, id: string): Promise<boolean> {
  return claimsIn(directory).then(
    (claims) => claims.some(({ holder }) => holder?.id === id),
    () => true,
  );
}

/** Resolves to the claims in a directory if all their holders are gone. Otherwise, rejects with `PAXAKOS_STORAGE_LOCKED`. */
async function staleClaims(directory: string, self: Claimant): Promise<readonly Claim[]> {
  for (;;) {
    const claims = await claimsIn(directory);
    const rival = await rivalAmong(directory, claims, self);
    if (rival === undefined) return claims;
    // Refuse only if the claims are unchanged: the other process may have released or withdrawn its claim while it was being probed.
    const again = await claimsIn(directory);
    if (again.length === claims.length && again.every(({ text }, at) => text === claims[at]?.text))
      throw await lockedError(directory, rival, self);
  }
}

async function lockedError(directory: string, rival: Rival, self: Claimant): Promise<StorageError> {
  const reason = rival.liveness === 'alive' ? 'inUse' : 'mayBeInUse';
  const error = new StorageError('PAXAKOS_STORAGE_LOCKED', await refusalOf(directory, rival, self), { reason });
  return rival.claim?.holder?.isCommand === true ? Object.assign(error, { isOfCommand: true }) : error;
}

async function rivalAmong(directory: string, claims: readonly Claim[], self: Claimant): Promise<Rival | undefined> {
  for (const claim of claims) {
    const { holder } = claim;
    if (holder === undefined) continue;
    const liveness = livenessOf(holder, self, holder.hasSocket ? await probeSocket(directory, holder.id) : 'missing');
    if (liveness !== 'gone') return { claim, liveness };
  }
  return (await probeSocket(directory)) === 'answers' ? { claim: undefined, liveness: 'alive' } : undefined;
}

/**
 * Resolves to the id of the previous holder if that process has provably ended. If there are several earlier claims, as after a restore or a killed
 * start, the previous holder is not certain, and the result is `undefined`.
 */
async function endedHolder(directory: string, claims: readonly Claim[], self: Claimant): Promise<string | undefined> {
  const [claim] = claims;
  if (claim === undefined || claims.length > 1) return undefined;
  if (claim.holder === undefined) return await releasedHolder(claim.path, claim.text, self);
  const isRefused = (await probeSocket(directory)) === 'refuses';
  return isRefused ? await deadHolder(join(directory, holderName), claim.holder, self) : undefined;
}

async function refusalOf(directory: string, { claim, liveness }: Rival, self: Claimant): Promise<string> {
  const holder = claim?.holder;
  const who = holder === undefined ? 'another process' : `process ${holder.pid} on ${holder.host}`;
  const isSelf = (['pid', 'pidSpace', 'host', 'boot'] as const).every((field) => holder?.[field] === self[field]);
  if (isRunningCommand({ claim, liveness }))
    return `${directory} is in use by a paxakos command, ${who}: let it finish, or end it, which loses nothing`;
  if (liveness === 'alive' && isSelf)
    return `${directory} is in use by ${who}, which is this very process: stop the earlier node first, also if a module is reloaded`;
  if (liveness === 'alive')
    return `${directory} is in use by ${who}, which is running or paused: stop the other node, and delete nothing. Only a different node may use a different directory, which lacks this data`;
  const remedy = `make sure that it has ended, and only then ${await removalOf(directory, claim as Claim, self)}`;
  return `${directory} may be in use by ${who} (${liveness.unknownReason}): ${remedy}`;
}

/** Says how to remove a claim. To delete the only sign of a copy would let the node vote without its latest votes (H116). */
async function removalOf(directory: string, claim: Claim, self: Claimant): Promise<string> {
  const isOnlySign = (await signOfCopy(directory, [claim], self)) === claim.path;
  return isOnlySign
    ? `rename ${claim.path} to ${copyMarkName}, because the directory is a copy`
    : `delete ${claim.path}`;
}
