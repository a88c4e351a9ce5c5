// Serves the admin routes from the directory of a stopped service, within the process of a command.
import type { Duplex } from 'node:stream';
import { localAdmin } from '@paxakos/admin/local';
import { isPaxakosError } from '@paxakos/core';
import { openStopped, type StoppedDirectory } from '@paxakos/storage-fs/shared';
import { type DefinedMember, loadMember } from 'paxakos';
import { startStandIn } from 'paxakos/stand-in';
import { hasLog, noLog, withAdvice } from '../backup/inspect.ts';
import { CommandError, exitCodes } from '../command-error.ts';
import { say } from '../terminal/output.ts';
import { withProgress } from '../terminal/progress.ts';
import { HeldStorage } from './held-storage.ts';
import {
  changeRefusal,
  type LoadedDirectory,
  mayBeOld,
  passModule,
  readRefusal,
  refusal,
  staleRefusal,
} from './refusals.ts';
import type { Purpose } from './route-purposes.ts';
import { socketPair } from './socket-pair.ts';
import { ownerOf } from './stored-owner.ts';
import { unreadableEntryIn } from './unreadable-entry.ts';

/** Only release 0.6 and later can open a directory of this version, and all those releases can read these formats. */
const sinceDirectoryVersion = { version: 8, formats: { leases: 3, coordination: 2, maps: 8 } } as const;

export class StoppedMember {
  readonly purpose: Purpose;
  readonly #loaded: LoadedDirectory;

  /** Loads a directory into a stand-in member. If it cannot be used for `purpose`, rejects and leaves the directory unchanged. */
  static async open(
    directory: string,
    purpose: Purpose,
    memberFile: string | undefined,
    acceptsStale: boolean,
  ): Promise<StoppedMember> {
    if (!(await hasLog(directory))) throw await noLog(directory);
    const member = memberFile === undefined ? undefined : (await loadMember(memberFile)).definition;
    const loading = load(directory, purpose, member).catch(withAdvice);
    const loaded = await withProgress(() => `reading ${directory}`, loading);
    if (purpose === 'change') say(`no process serves ${directory}, so this command writes to its log`);
    if (loaded.isSole) return new StoppedMember(purpose, loaded);
    if (!acceptsStale) {
      await loaded.node.stop().catch(() => {});
      throw staleRefusal(loaded.node.id);
    }
    say(`warning: ${mayBeOld(loaded.node.id)}`);
    return new StoppedMember(purpose, loaded);
  }

  private constructor(purpose: Purpose, loaded: LoadedDirectory) {
    this.purpose = purpose;
    this.#loaded = loaded;
  }

  get isSole(): boolean {
    return this.#loaded.isSole;
  }

  /** Returns a connection for a request to this route. */
  connect(path: string): Duplex {
    const refused = readRefusal(this.#loaded, path);
    if (refused !== undefined) throw refused;
    const [ofClient, ofServer] = socketPair();
    Reflect.get(this.#loaded.node, 'admin').serveOperator(ofServer);
    return ofClient;
  }

  async close(): Promise<void> {
    await this.#loaded.node.stop();
  }
}

/**
 * Returns the highest format versions that a change may use. A directory of version 1 may still be used by any older release, so it allows no
 * new format.
 */
function usableFormats({ formats, version }: StoppedDirectory): Readonly<Record<string, number>> {
  if (version < sinceDirectoryVersion.version) return {};
  return formats ?? sinceDirectoryVersion.formats;
}

async function load(directory: string, purpose: Purpose, member: DefinedMember | undefined): Promise<LoadedDirectory> {
  const stopped = await openStopped(directory, purpose);
  let loaded: LoadedDirectory | undefined;
  try {
    const { owner, log } = await ownerOf(stopped);
    if (owner === undefined) throw noCluster(directory);
    const storage = new HeldStorage(stopped.storage, log);
    const snapshot = await storage.openSnapshot();
    await snapshot?.close();
    const hasBackup = log.backup !== undefined;
    const formats = purpose === 'change' ? usableFormats(stopped) : {};
    // A service declares its formats only with the default codec.
    const declared = member?.codec === undefined ? stopped.formats : undefined;
    // A snapshot of another codec already fails to thaw, so only the entries after the snapshot need the codec check.
    const replayed = { from: (snapshot?.round ?? 0) + 1, to: Number.MAX_SAFE_INTEGER };
    const unreadable = declared ? undefined : await unreadableEntryIn(stopped.storage.read(replayed), member?.codec);
    const standIn = await startStandIn({ ...owner, storage, hasBackup, member, formats, admin: localAdmin() });
    const facts = { directory, declared, unreadable, hasBackup, hasSnapshot: snapshot !== undefined };
    loaded = { ...standIn, ...facts, hasModule: member !== undefined };
    if (standIn.node.clusterId === undefined) throw noCluster(directory);
    if (purpose === 'read') return loaded;
    const refused = changeRefusal(loaded);
    if (refused !== undefined) throw refused;
    // Print the warning about a copied directory here. Our first write replaces the lock record that reveals the copy, so the service cannot
    // warn later.
    stopped.storage.onTrouble?.(({ reason, type }) => {
      if (type === 'copied') say(`warning: ${reason}`);
    });
    await storage.letThrough();
    return loaded;
  } catch (error) {
    await loaded?.node.stop().catch(() => {});
    await stopped.storage.close();
    throw withModuleAdvice(error, directory);
  }
}

function noCluster(directory: string): CommandError {
  const message = `the member of ${directory} has not joined a cluster yet, so it has no data: name the directory of another member`;
  return new CommandError(message, { exitCode: exitCodes.notFound });
}

/** Adds the advice to pass `--member` to a snapshot error. The storage has verified the checksums, so the cause is missing code, not damage. */
function withModuleAdvice(error: unknown, directory: string): unknown {
  if (!isPaxakosError(error, 'PAXAKOS_SNAPSHOT')) return error;
  const cause = error.cause instanceof Error ? `: ${error.cause.message}` : '';
  return refusal(`the snapshot in ${directory} needs other code (${error.message}${cause}): ${passModule}`, error);
}
