// Serves the admin routes from the directory of a stopped service, within the process of a command.
import type { Duplex } from 'node:stream';
import { localAdmin } from '@paxakos/admin/internal/local';
import { isPaxakosError } from '@paxakos/core';
import { openStopped, touchClaims } from '@paxakos/storage-fs/internal';
import { type DefinedMember, loadMember } from 'paxakos';
import { notedMaps, startStandIn } from 'paxakos/internal/stand-in';
import { hasLog, noLog, withAdvice } from '../backup/inspect.ts';
import { isOfReplicas } from '../cluster/directory-socket.ts';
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

/** The formats that every supported release reads. A change uses them if the service has recorded none, as with a codec of its own. */
const floorFormats = { leases: 3, coordination: 2, maps: 10 } as const;

export class StoppedMember {
  readonly purpose: Purpose;
  readonly #loaded: LoadedDirectory;

  /** Loads a directory into a temporary member in this process. If the directory cannot be used for `purpose`, rejects and leaves it unchanged. */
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

async function load(directory: string, purpose: Purpose, member: DefinedMember | undefined): Promise<LoadedDirectory> {
  const stopped = await openStopped(directory, purpose === 'change' ? 'change' : 'read');
  let loaded: LoadedDirectory | undefined;
  try {
    const { owner, log } = await ownerOf(stopped);
    if (owner === undefined) throw noCluster(directory);
    const storage = new HeldStorage(stopped.storage, log);
    const snapshot = await storage.openSnapshot();
    await snapshot?.close();
    const hasBackup = log.backup !== undefined;
    // A read keeps the stored formats, so that each release that opens the directory can also restore its backup.
    const formats = purpose === 'read' ? {} : (stopped.formats ?? floorFormats);
    // A service records its formats in its directory only if it uses the default codec. So ignore recorded formats if the module has another codec.
    const declared = member?.codec === undefined ? stopped.formats : undefined;
    // Check the codec only for the entries after the snapshot. If another codec has written the snapshot, loading the snapshot fails anyway.
    const replayed = { from: (snapshot?.round ?? 0) + 1, to: Number.MAX_SAFE_INTEGER };
    const unreadable = declared ? undefined : await unreadableEntryIn(stopped.storage.read(replayed), member?.codec);
    const maps = await notedMaps(stopped.storage);
    const standIn = await startStandIn({ ...owner, storage, hasBackup, member, maps, formats, admin: localAdmin() });
    const facts = { directory, declared, unreadable, hasBackup, hasSnapshot: snapshot !== undefined };
    loaded = { ...standIn, ...facts, hasModule: member !== undefined };
    if (standIn.node.clusterId === undefined) throw noCluster(directory);
    if (purpose !== 'change') {
      // The log may have an entry that a dead host has never applied. Once this command shows that entry, no read cache may return the older value.
      if (isOfReplicas(directory)) await touchClaims(directory);
      return loaded;
    }
    const refused = changeRefusal(loaded);
    if (refused !== undefined) throw refused;
    // On a copy, the stand-in lets the versions jump ahead, so say why. The directory still counts as a copy when its service starts.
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
  const cause = Error.isError(error.cause) ? `: ${error.cause.message}` : '';
  return refusal(`the snapshot in ${directory} needs other code (${error.message}${cause}): ${passModule}`, error);
}
