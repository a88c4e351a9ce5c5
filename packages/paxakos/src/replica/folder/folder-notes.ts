// The files with JSON in the folder `replicas`. Up to release 0.5, they end with `.json`, which makes nodemon restart the program that writes
// them, and which formatters rewrite (H115). Now they end with `.note`, and have a marked copy under the former name while a process needs it.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { files, shareFile } from '@paxakos/storage-fs/shared';

export const noteFileOf = (name: string): string => `${name}.note`;
export const formerFileOf = (name: string): string => `${name}.json`;

/** Returns true if the names in the folder have this note, and have its copy exactly if `hasCopy`. */
export const hasNote = (names: readonly string[], name: string, hasCopy: boolean): boolean =>
  names.includes(noteFileOf(name)) && names.includes(formerFileOf(name)) === hasCopy;

type Content<Value> = Partial<Value> & { readonly isCopy?: boolean };

export async function writeFile(path: string, text: string): Promise<void> {
  await files.writeFile(path, text);
  await shareFile(path);
}

/** No reader sees a part of the content. Resolves to false if the file had it already. */
async function replace(path: string, content: object): Promise<boolean> {
  if (JSON.stringify(parsed(await files.readText(path).catch(() => ''))) === JSON.stringify(content)) return false;
  // Prettier and Biome leave a short copy in this form alone.
  await writeFile(`${path}.new`, `${JSON.stringify(content, null, 1).replace(/\n */g, ' ')}\n`);
  await files.rename(`${path}.new`, path);
  return true;
}

function unlessMissing(error: NodeJS.ErrnoException): undefined {
  if (error.code !== 'ENOENT') throw error;
}

/** Writes a note, and writes or deletes its copy. Resolves to false if it has written neither. */
export async function writeNote(folder: string, name: string, content: object, copy?: object): Promise<boolean> {
  const isChanged = await replace(join(folder, noteFileOf(name)), content);
  const former = join(folder, formerFileOf(name));
  if (copy !== undefined) return (await replace(former, { ...copy, isCopy: true })) || isChanged;
  await files.unlink(former).catch(unlessMissing);
  return isChanged;
}

/** The copy goes first, because without its note, it would look like the file of an older process. */
export async function deleteNote(folder: string, name: string): Promise<void> {
  for (const file of [formerFileOf(name), noteFileOf(name)])
    await Promise.allSettled([file, `${file}.new`].map((each) => files.unlink(join(folder, each))));
}

function parsed<Value>(text = ''): Content<Value> | undefined {
  try {
    return (JSON.parse(text) as Content<Value> | null) ?? undefined;
  } catch {
    return undefined;
  }
}

/** An older process leaves the note of its predecessor in place, so its own file comes first. */
const isOfOlder = (former: Content<object> | undefined): boolean => former !== undefined && former.isCopy !== true;

/** Resolves to `undefined` if the note is missing or damaged. Rejects after other errors, such as a lack of descriptors. */
export async function readNote<Value>(folder: string, name: string): Promise<Partial<Value> | undefined> {
  const read = async (file: string): Promise<Content<Value> | undefined> =>
    parsed(await files.readText(join(folder, file)).catch(unlessMissing));
  const former = await read(formerFileOf(name));
  return isOfOlder(former) ? former : await read(noteFileOf(name));
}

/** Reads like `readNote`, but at once, and never throws. */
export function readNoteNow<Value>(folder: string, name: string): Partial<Value> | undefined {
  const read = (file: string): Content<Value> | undefined => {
    try {
      return parsed(readFileSync(join(folder, file), 'utf8'));
    } catch {
      return undefined;
    }
  };
  const former = read(formerFileOf(name));
  return isOfOlder(former) ? former : read(noteFileOf(name));
}
