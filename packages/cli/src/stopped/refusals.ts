// Decides what a command may do with the data of a stopped service. A command is refused unless it is known to be safe.
import { isPaxakosError } from '@paxakos/core';
import { showText } from '@paxakos/settings';
import type { StandIn } from 'paxakos/internal/stand-in';
import { CommandError, exitCodes } from '../command-error.ts';

/** The temporary member (stand-in) into which a command has loaded a directory, and the facts that decide what the command may do with it. */
export interface LoadedDirectory extends StandIn {
  readonly directory: string;
  /** The format versions that the service has recorded in its directory, if any. */
  readonly declared: Readonly<Record<string, number>> | undefined;
  /** Describes a log entry that this command's codec cannot decode correctly, if there is one. */
  readonly unreadable: string | undefined;
  readonly hasSnapshot: boolean;
  readonly hasBackup: boolean;
  readonly hasModule: boolean;
}

export const passModule = 'pass the member module of the service with --member FILE';

export const refusal = (message: string, cause?: unknown): CommandError =>
  new CommandError(message, { cause, exitCode: exitCodes.refused });

export const mayBeOld = (id: string): string =>
  `${id} is stopped, and is one of several members, so its data can be old`;

/**
 * Returns the error for reading a stopped member of a larger cluster without `--stale`: the other members may have newer writes. Its exit code is
 * that of an unreachable member.
 */
export const staleRefusal = (id: string): CommandError =>
  new CommandError(`${mayBeOld(id)}: ask a member that runs, or pass --stale to accept this data`, {
    exitCode: exitCodes.unavailable,
  });

/** The routes of maps, locks, schedules and jobs. The command's temporary member always has these features, but the real service may lack them. */
const coordinationPaths = /^\/api\/(maps?|locks|schedules|jobs)(\/|$)/;

/** True if the service is known to apply the entries of maps and locks. A service that does not would halt at such an entry permanently. */
function isCoordinated({ content, declared, hasSnapshot }: LoadedDirectory): boolean {
  if (declared !== undefined) return 'maps' in declared;
  return !Error.isError(content) && (content.hasMaps || (hasSnapshot && !content.hasOwn));
}

/** Returns an error if the state that this command has loaded may differ from the state that the service itself would have. */
function stateRefusal(loaded: LoadedDirectory): CommandError | undefined {
  const { content, declared, directory, hasModule, unreadable } = loaded;
  if (unreadable !== undefined)
    return refusal(`the log in ${directory} has ${unreadable}: ${passModule}, with its codec`);
  if (Error.isError(content)) {
    const { entryType } = content as { readonly entryType?: string };
    if (isPaxakosError(content, 'PAXAKOS_OUTDATED')) {
      const entry = `an entry of the type ${showText(entryType ?? '')}`;
      const problem = hasModule ? 'which this module does not handle' : "which belongs to the service's own state";
      return refusal(`the log in ${directory} has ${entry}, ${problem}: ${passModule}`, content);
    }
    const remedy = hasModule ? 'pass a corrected module with --member FILE' : `${passModule}, with its codec`;
    return refusal(`the log in ${directory} cannot be applied (${content.message}): ${remedy}`, content);
  }
  if (isCoordinated(loaded)) return undefined;
  if (declared !== undefined && (content.hasMaps || content.hasLocks))
    return refusal(`the service of ${directory} applies the entries of locks or maps itself: start it, and use --url`);
  // The state seems to have no maps or locks, but that may be wrong: if the service uses another codec, its maps look like the application's own
  // state. Only the member module can tell, so ask for it.
  if (declared === undefined && !hasModule && content.hasOwn && !content.hasLocks)
    return refusal(`${directory} holds only a state of the service's own: ${passModule}`);
  return undefined;
}

/** Returns an error if the route `path` must not be served from this directory, and `undefined` if it may. */
export function readRefusal(loaded: LoadedDirectory, path: string): CommandError | undefined {
  const { content, declared, directory, hasModule, unreadable } = loaded;
  // The log can always be read, because operators need it to see the entry at which a member has halted.
  if (path === '/api/log') return undefined;
  if (declared !== undefined && !isCoordinated(loaded) && coordinationPaths.test(path)) {
    const message = `the service of ${directory} has no maps, locks or schedules: name the directory of another service`;
    return stateRefusal(loaded) ?? new CommandError(message, { exitCode: exitCodes.notFound });
  }
  if (path !== '/api/backup' || unreadable !== undefined) return stateRefusal(loaded);
  // The log could not be applied to its end. If the cause is that a handler of the `--member` module has thrown, still allow the backup, which then
  // ends before that entry.
  if (Error.isError(content))
    return hasModule && isPaxakosError(content, 'PAXAKOS_DISORIENTED') ? undefined : stateRefusal(loaded);
  // Refuse to back up a directory that has no data, and whose service is not known to have maps. This command always loads a directory with maps, so
  // the backup would contain empty ones, which a service without maps could not read.
  if (!isCoordinated(loaded) && !content.hasOwn && !content.hasLocks)
    return refusal(`${directory} holds no data yet, so a backup would be empty: start the service first`);
  return stateRefusal(loaded);
}

/** Returns an error if the command must not write to the directory, and `undefined` if it may. */
export function changeRefusal(loaded: LoadedDirectory): CommandError | undefined {
  const { directory, hasBackup, isJustRestored, isSole, node } = loaded;
  const startFirst = 'start the service, and repeat the command';
  if (hasBackup || (isSole && isJustRestored))
    return refusal(`${directory} holds a restored backup, from which no service has started yet: ${startFirst}`);
  if (!isSole) {
    const members = node.members.all.map(({ id }) => id).join(', ');
    const problem = `${directory} belongs to ${node.id}, one of several members (${members}), and a change needs their majority`;
    return refusal(`${problem}: start the members, and repeat the command on one that runs`);
  }
  const ofState = stateRefusal(loaded);
  if (ofState !== undefined || isCoordinated(loaded)) return ofState;
  return refusal(`nothing in ${directory} shows that its service has maps, locks or schedules: ${startFirst}`);
}
