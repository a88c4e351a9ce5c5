import { existsSync, readdirSync, renameSync } from 'node:fs';
import { mkdir, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { Member } from '@paxakos/core';
import type { SnapshotImage } from '@paxakos/core/protocol';
import { membersOf } from '../cli/settings.ts';
import { CommandError, exitCodes, UsageError } from '../command-error.ts';
import { type ConfirmArguments, confirm } from '../terminal/confirm.ts';
import { type OutputArguments, print, say, sizeOf, tableOf } from '../terminal/output.ts';
import { withProgress } from '../terminal/progress.ts';
import { BackupFile } from './backup-file.ts';
import { withDrafts } from './drafts.ts';
import { type Founder, foundCluster } from './found-cluster.ts';
import { hasLog } from './inspect.ts';

/** The options of `paxakos restore`. */
export interface RestoreArguments extends ConfirmArguments, OutputArguments {
  readonly to: string;
  readonly members?: string;
}

/** File systems put these into an empty volume. */
const volumeEntries: readonly string[] = ['lost+found', '.snapshot', '.zfs', '.DS_Store'];

/** Writes a directory for each member of a new cluster that continues from a backup. Writes all of them or none, and overwrites nothing. */
export async function restore(path: string, given: RestoreArguments): Promise<void> {
  const named = given.members === undefined ? undefined : membersOf({ name: '--members', text: given.members });
  const file = new BackupFile(path);
  try {
    const { image } = await file.check();
    const members = named ?? startedMembersOf(image);
    if (named !== undefined) checkNamed(named, image);
    const founders = members.map((member) => ({ member, directory: join(given.to, folderNameOf(member.id)) }));
    await checkTargets(given.to, founders);
    await confirm(given, [
      `This founds a new cluster "${image.cluster}" from round ${image.round}. All changes after that round are lost.`,
      'Every member of the old cluster must be stopped for good. Otherwise, two clusters give out the same locks.',
    ]);
    await write(file, image, given.to, founders);
    const written = founders.map(({ member, directory }) => ({ ...member, directory }));
    print(given, { cluster: image.cluster, round: image.round, members: written }, [
      ...tableOf([
        ['MEMBER', 'ADDRESS', 'DIRECTORY'],
        ...written.map((each) => [each.id, each.address ?? '-', each.directory]),
      ]),
      'Move each directory to its member, and start the members as usual. Use each directory only once.',
    ]);
  } finally {
    file.close();
  }
}

function checkNamed(members: readonly Member[], { facts }: SnapshotImage): void {
  if (new Set(members.map(({ id }) => id)).size < members.length)
    throw new UsageError('--members lists an id twice: list each member once');
  for (const { id, address } of members) {
    const first = members.find((member) => member.address === address);
    if (address !== undefined && first?.id !== id)
      say(`warning: --members gives ${first?.id} and ${id} the same address: over TCP or ZeroMQ, each needs its own`);
    if (address?.includes(':') === false)
      say(`warning: the address of ${id} is ${address}: over TCP or ZeroMQ, write tcp://host:port`);
    if (address === undefined && facts.members.every((member) => member.address !== undefined))
      say(`warning: the members of the backup have addresses, but ${id} gets none: write ${id}=ADDRESS in --members`);
  }
}

/** A founder counts towards the majority, so a member that has never started must not become one. */
function startedMembersOf({ facts }: SnapshotImage): readonly Member[] {
  const started = new Set(facts.nodes.flatMap(([id, { incarnation }]) => (incarnation === undefined ? [] : id)));
  for (const { id } of facts.members)
    if (!started.has(id)) say(`${id} has never started, and is left out: add it again later`);
  return facts.members.filter(({ id }) => started.has(id));
}

/** An id such as `../a` must stay in the folder. */
function folderNameOf(id: string): string {
  return id.replace(/^\.\.?$|[/\0]/g, (text) => encodeURIComponent(text).replaceAll('.', '%2E'));
}

async function checkTargets(
  folder: string,
  founders: readonly Founder[],
  drafts: readonly string[] = [],
): Promise<void> {
  const refusal = (problem: string): CommandError =>
    new CommandError(`${problem}: move it aside, or choose another folder with --to`, { exitCode: exitCodes.refused });
  if (existsSync(folder) && (await hasLog(folder))) throw refusal(`${folder} is the directory of a node`);
  for (const { directory } of founders) {
    const names = existsSync(directory) ? await readdir(directory) : [];
    const found = names.find((name) => !volumeEntries.includes(name) && !drafts.includes(join(directory, name)));
    if (found !== undefined) throw refusal(`${directory} is not empty, but contains ${found}`);
  }
}

async function write(
  file: BackupFile,
  image: SnapshotImage,
  folder: string,
  founders: readonly Founder[],
): Promise<void> {
  await mkdir(folder, { recursive: true });
  // A directory that exists may be a mounted volume, which a rename can neither replace nor enter.
  const homes = founders.map(({ directory }) => (existsSync(directory) ? directory : folder));
  await withDrafts(homes, async (paths) => {
    const drafts = founders.map(({ member, directory }, at) => ({
      member,
      directory: paths[at] as string,
      to: directory,
    }));
    const describe = (): string => `writing ${founders.length} directories: ${sizeOf(file.bytesRead)} processed`;
    await withProgress(describe, foundCluster(file, image, drafts));
    // A node may have started there meanwhile.
    await checkTargets(folder, founders, paths);
    moveAll(
      drafts.flatMap(({ directory, to }, at) => (homes[at] === to ? movesInto(directory, to) : [[directory, to]])),
    );
  });
}

type Move = readonly [from: string, to: string];

/** The log comes last. After a crash in between, a node then refuses the directory as damaged. */
function movesInto(draft: string, directory: string): readonly Move[] {
  const names = readdirSync(draft).sort().reverse();
  return names.map((name) => [join(draft, name), join(directory, name)]);
}

/** Makes all moves or none. It is synchronous, so that no handler of a signal runs in between. */
function moveAll(moves: readonly Move[]): void {
  for (const [at, move] of moves.entries())
    try {
      renameSync(...move);
    } catch (error) {
      for (const [from, to] of moves.slice(0, at)) renameSync(to, from);
      throw error;
    }
}
