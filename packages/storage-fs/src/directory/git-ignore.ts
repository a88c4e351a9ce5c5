// A data directory inside a project must survive `git clean`, and must stay out of commits and published packages (H115).
import { join } from 'node:path';
import type { StorageTrouble } from '@paxakos/core/contracts';
import { showText } from '@paxakos/settings';
import { readText, writeFile } from '../files/file-calls.ts';
import { shareFile } from '../files/share-file.ts';

export const gitIgnoreName = '.gitignore';

/**
 * The content of the `.gitignore` file. It lists each pattern instead of `*`, which would also hide the user's own files if the directory contains
 * source code.
 */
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
/snapshot-*.state*
/synced-*
/*.note
/*.note.new
`;

/** A `.gitignore` that the user has written protects the data if it has one of these lines. */
const covering = /^(\/?\*{1,2}|\/?log-\*\.seg\*?)\s*$/m;

/**
 * Writes `.gitignore`, unless the directory has one with any content. Resolves to a warning if the file that it found did not protect the data. Never
 * rejects, because the node works without the file.
 */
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
    // Overwrite an empty file. It is either a placeholder that keeps a folder in git, or was left by a full disk or a power cut.
    await writeFile(path, text, { flag: found === undefined ? 'wx' : 'w' });
    await shareFile(path);
  } catch {
    // The next start tries again.
    return undefined;
  }
  return found === '' ? exposed('was empty', 'it now lists the files; if git tracks it, commit that') : undefined;
}
