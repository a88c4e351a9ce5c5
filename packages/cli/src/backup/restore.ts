import { existsSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Member } from '@paxakos/core';
import type { SnapshotImage } from '@paxakos/core/internal/protocol';
import { shellWord } from '@paxakos/settings/internal';
import { gitIgnoreName, makeDirectory, shareFile } from '@paxakos/storage-fs/internal';
import { membersOf } from '../cli/settings.ts';
import { UsageError } from '../command-error.ts';
import { type ConfirmArguments, confirm } from '../terminal/confirm.ts';
import { type OutputArguments, print, say, sizeOf, tableOf } from '../terminal/output.ts';
import { withProgress } from '../terminal/progress.ts';
import { BackupFile } from './backup-file.ts';
import { type Move, moveAll, withDrafts } from './drafts.ts';
import { type Founder, foundCluster } from './found-cluster.ts';
import { checkTargetDirectory, placeBackup } from './place-backup.ts';
import { checkTargets } from './restore-targets.ts';
import { reportOwner } from './restored-owner.ts';

/** The options of `paxakos restore`. */
export interface RestoreArguments extends ConfirmArguments, OutputArguments {
  readonly data?: string;
  readonly to?: string;
  readonly members?: string;
}

/** Restores the member of one machine into the directory that its program uses. Overwrites nothing. */
export async function restoreOne(path: string, directory: string, given: RestoreArguments): Promise<void> {
  using file = new BackupFile(path);
  const { image } = await file.check();
  await checkTargetDirectory(directory);
  await confirmLoss(given, image);
  await placeBackup(file, directory);
  const { cluster, facts, round } = image;
  const ids = facts.members.map(({ id }) => id);
  print(given, { cluster, round, directory, members: facts.members }, [
    `${directory} holds the backup of round ${round}. Start the program as usual.`,
    ...(ids.length === 1
      ? []
      : [
          `The backup has the members ${ids.join(', ')}. The new cluster has those that the program lists in members.`,
          'Restore the same backup on each of their machines. The cluster begins once all of them run.',
        ]),
  ]);
}

function confirmLoss(given: RestoreArguments, { cluster, round }: SnapshotImage): Promise<void> {
  return confirm(given, [
    `This creates a new cluster "${cluster}" from round ${round}. All changes after that round are lost.`,
    'Every member of the old cluster must be stopped permanently. Otherwise, two clusters give out the same locks.',
  ]);
}

function checkFounders(folder: string, founders: readonly Founder[], drafts?: readonly string[]): Promise<void> {
  const directories = founders.map(({ directory }) => directory);
  return checkTargets('--to', folder, directories, drafts);
}

/** Writes a directory for each member of a new cluster that continues from a backup. Writes all of them or none, and overwrites nothing. */
export async function restoreAll(path: string, to: string, given: RestoreArguments): Promise<void> {
  const named = given.members === undefined ? undefined : membersOf({ name: '--members', text: given.members });
  using file = new BackupFile(path);
  const { image } = await file.check();
  const members = named ?? startedMembersOf(image);
  if (named !== undefined) checkNamed(named, image);
  const founders = members.map((member) => ({ member, directory: join(to, folderNameOf(member.id)) }));
  await checkFounders(to, founders);
  await confirmLoss(given, image);
  await write(file, image, to, founders);
  const written = founders.map(({ member, directory }) => ({ ...member, directory }));
  print(given, { cluster: image.cluster, round: image.round, members: written }, [
    ...tableOf([
      ['MEMBER', 'ADDRESS', 'DIRECTORY'],
      ...written.map((each) => [each.id, each.address ?? '-', each.directory]),
    ]),
    'Move each directory to its member, and start the members as usual. Use each directory only once.',
    `The storage of a member must be its own directory, and not ${to}. To restore into ${to} itself, use --data.`,
  ]);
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
      say(
        `warning: the members of the backup have addresses, but ${id} gets none: write ${shellWord(`${id}=ADDRESS`)} in --members`,
      );
  }
}

/**
 * Returns the members of the backup that have ever started, which become the founders of the new cluster. A member that never ran is left out,
 * because each founder counts towards the majority.
 */
function startedMembersOf({ facts }: SnapshotImage): readonly Member[] {
  const started = new Set(facts.nodes.flatMap(([id, { incarnation }]) => (incarnation === undefined ? [] : id)));
  for (const { id } of facts.members)
    if (!started.has(id)) say(`${id} has never started, and is left out: add it again later`);
  return facts.members.filter(({ id }) => started.has(id));
}

/** Escapes an id for use as a folder name, so that an id such as `../a` cannot point outside the target folder. */
function folderNameOf(id: string): string {
  return id.replace(/^\.\.?$|[/\0]/g, (text) => encodeURIComponent(text).replaceAll('.', '%2E'));
}

async function write(
  file: BackupFile,
  image: SnapshotImage,
  folder: string,
  founders: readonly Founder[],
): Promise<void> {
  await makeDirectory(resolve(folder));
  // Choose where each member's files are written first (its draft). If the target directory exists, the draft lies inside it: the target may be a
  // mounted volume, and a rename can neither replace a volume nor move files into one.
  const homes = founders.map(({ directory }) => (existsSync(directory) ? directory : folder));
  await withDrafts(homes, async (paths) => {
    const drafts = founders.map(({ member, directory }, at) => ({
      member,
      directory: paths[at] as string,
      to: directory,
    }));
    const describe = (): string => `writing ${founders.length} directories: ${sizeOf(file.bytesRead)} processed`;
    await withProgress(describe, foundCluster(file, image, drafts));
    // Check the target directories again, because a node may have started in one of them while the files were written.
    await checkFounders(folder, founders, paths);
    const files = drafts.flatMap(({ directory, to }, at) => (homes[at] === to ? movesInto(directory, to) : []));
    const whole = drafts.filter(({ to }, at) => homes[at] !== to).map(({ directory, to }): Move => [directory, to]);
    moveAll([...files, ...whole]);
    // An existing target directory may be shared with a Unix group. The files were written in a temporary folder that was not, so give them the
    // group's permissions now.
    for (const [, path] of files) await shareFile(path);
  });
  reportOwner(folder, founders[0]?.directory ?? folder);
}

/**
 * Returns the renames that move the files of the temporary folder `draft` into an existing directory. The log moves last, so after a crash midway, a
 * node refuses the directory as damaged.
 */
function movesInto(draft: string, directory: string): readonly Move[] {
  const names = readdirSync(draft).filter((name) => name !== gitIgnoreName || !existsSync(join(directory, name)));
  return names
    .sort()
    .reverse()
    .map((name) => [join(draft, name), join(directory, name)]);
}
