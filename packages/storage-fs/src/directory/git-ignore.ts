// A directory in a project must outlast `git clean`, and stay out of commits and packages (H115).
import { join } from 'node:path';
import { lstat, unlink, writeFile } from '../files/file-calls.ts';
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

/** Writes `.gitignore`, unless the directory has one with any content. Never rejects: the node works without it. */
export async function hideFromGit(directory: string): Promise<void> {
  const path = join(directory, gitIgnoreName);
  try {
    // A full disk or a power cut can leave the file empty.
    if ((await lstat(path).catch(() => undefined))?.size === 0n) await unlink(path);
    await writeFile(path, text, { flag: 'wx' });
    await shareFile(path);
  } catch {
    // The file exists, or the next start tries again.
  }
}
