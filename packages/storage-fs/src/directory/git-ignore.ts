// A directory in a project must outlast `git clean`, and stay out of commits and packages (H115).
import { join } from 'node:path';
import type { StorageTrouble } from '@paxakos/core/contracts';
import { showText } from '@paxakos/settings';
import { readText, writeFile } from '../files/file-calls.ts';
import { shareFile } from '../files/share-file.ts';

export const gitIgnoreName = '.gitignore';

/** `*` would also hide the files of a user who keeps the node in a folder with sources. */
const text = `# These files belong to paxakos, and may be the only copy of its data.
/.gitignore
/.old*
/candidate-*
/claim-*
/converted-state-*
/former-state.tmp
/holder.sock
/log-*.seg*
/lost-state-*
/outcomes
/outcomes.tmp
/replicas/
/snapshot-*.snap*
/snapshot-*.state*
/synced-*
/*.note
/*.note.new
`;

/** A file of the user covers the data if it has one of these lines. */
const covering = /^(\/?\*{1,2}|\/?log-\*\.seg\*?)\s*$/m;

/** Writes `.gitignore`, unless the directory has one with any content. Never rejects: the node works without it. */
export async function hideFromGit(directory: string): Promise<StorageTrouble | undefined> {
  const path = join(directory, gitIgnoreName);
  const exposed = (problem: string, remedy: string): StorageTrouble => ({
    type: 'exposed',
    reason: `${showText(path)} ${problem}, so "git clean" could delete the data: ${remedy}`,
  });
  const found = await readText(path).catch(() => undefined);
  if (found !== undefined && found !== '')
    return covering.test(found)
      ? undefined
      : exposed('does not list the files of paxakos', 'add the line * to that file');
  try {
    // An empty one keeps a folder in git, or is left by a full disk or a power cut.
    await writeFile(path, text, { flag: found === undefined ? 'wx' : 'w' });
    await shareFile(path);
  } catch {
    // The next start tries again.
    return undefined;
  }
  return found === '' ? exposed('was empty', 'it now lists the files; if git tracks it, commit that') : undefined;
}
