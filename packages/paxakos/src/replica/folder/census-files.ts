// The files through which the processes of a machine tell what they can read. Releases meet here, so fields may only be added.
import { join } from 'node:path';
import { files } from '@paxakos/storage-fs/shared';
import { deleteNote, formerFileOf, noteFileOf, readNote } from './folder-notes.ts';
import { folderOf } from './replicas-folder.ts';

/** What a process that could host says about itself. A socket of the same name shows that it lives, also while it is paused. */
export interface Card {
  readonly pid: number;
  readonly hostname: string;
  readonly release: string;
  readonly role: string;
  /** The time of day at which its start began, in milliseconds. Absent once `startReplica` has resolved. */
  readonly startingSince?: number | undefined;
  /** True while it has the socket of an heir. */
  readonly hasPlace: boolean;
  /** The highest version that it reads of each stored format, and the `version` of its member. */
  readonly formats: Readonly<Record<string, number>>;
  /** The `version` of its member, and of each `previous`. */
  readonly versions?: readonly number[];
  readonly hasOwnState: boolean;
  /** Absent if its state does not list them. */
  readonly entryTypes?: readonly string[] | undefined;
}

/** What a host knows of the processes of releases up to 0.4, which have no card. */
export interface Cardless {
  /** The ids of those that have called the member, whether they could host or not. */
  readonly pids: readonly number[];
  /** The oldest release that may stand by; absent if none does. */
  readonly oldest?: '0.3' | '0.4' | undefined;
  /** The time of day since which no host has had a sign of that release, in milliseconds. */
  readonly assumedSince?: number | undefined;
}

/** What the latest host with a card has found. */
export interface CensusResult {
  /** What each unfit process lacks, by the name of its card. A name is never used again, so a verdict cannot outlast a restore. */
  readonly unfit: Readonly<Record<string, string>>;
  readonly cardless: Cardless;
}

export const censusName = 'census';

export const cardNameOf = (file: string): string | undefined =>
  /^(card-[0-9a-f]{16})\.(json|note|sock)$/.exec(file)?.[1];

/** Returns the names of the cards of release 0.5 among the files of the folder. Their processes may be dead. */
export function olderCardsAmong(names: readonly string[]): readonly string[] {
  return names.flatMap((file) => {
    const name = cardNameOf(file);
    return name !== undefined && file === formerFileOf(name) && !names.includes(noteFileOf(name)) ? name : [];
  });
}

export async function readCard(directory: string, name: string): Promise<Card | undefined> {
  const card = await readNote<Card>(folderOf(directory), name);
  return card?.formats && Array.isArray(card.entryTypes ?? []) ? (card as Card) : undefined;
}

export async function deleteCard(directory: string, name: string): Promise<void> {
  await deleteNote(folderOf(directory), name);
  await files.unlink(join(folderOf(directory), `${name}.sock`)).catch(() => {});
}

export async function readCensus(directory: string): Promise<CensusResult | undefined> {
  const result = await readNote<CensusResult>(folderOf(directory), censusName);
  return result?.unfit && Array.isArray(result.cardless?.pids) ? (result as CensusResult) : undefined;
}
