// The files through which the processes of a machine tell what they can read. Releases meet here, so fields may only be added.
import { join } from 'node:path';
import { files } from '@paxakos/storage-fs/shared';
import { folderOf, replaceFile } from './meeting-place.ts';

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
}

/** What the latest host with a card has found. */
export interface Findings {
  /** What each unfit process lacks, by the name of its card. A name is never used again, so a verdict cannot outlast a restore. */
  readonly unfit: Readonly<Record<string, string>>;
  readonly cardless: Cardless;
}

export const findingsName = 'census.json';

export const cardNameOf = (file: string): string | undefined => /^(card-[0-9a-f]{16})\.(json|sock)$/.exec(file)?.[1];

/** Resolves to `undefined` if the file is missing or damaged. Rejects after other errors, such as a lack of descriptors. */
async function readJson<Value>(directory: string, name: string): Promise<Partial<Value> | undefined> {
  try {
    return JSON.parse(await files.readText(join(folderOf(directory), name))) as Partial<Value>;
  } catch (error) {
    if (error instanceof SyntaxError || (error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}

export async function readCard(directory: string, name: string): Promise<Card | undefined> {
  const card = await readJson<Card>(directory, `${name}.json`);
  return card?.formats && Array.isArray(card.entryTypes ?? []) ? (card as Card) : undefined;
}

export const writeCard = (directory: string, name: string, card: Card): Promise<boolean> =>
  replaceFile(directory, `${name}.json`, card);

export async function deleteCard(directory: string, name: string): Promise<void> {
  const unlink = (ending: string): Promise<void> => files.unlink(join(folderOf(directory), `${name}.${ending}`));
  await Promise.allSettled(['json', 'json.new', 'sock'].map(unlink));
}

export async function readFindings(directory: string): Promise<Findings | undefined> {
  const findings = await readJson<Findings>(directory, findingsName);
  return findings?.unfit && Array.isArray(findings.cardless?.pids) ? (findings as Findings) : undefined;
}
