/** A frame of a stack whose file has an absolute path or a `file:` URL. The groups are the text before the path, the URL's scheme, the path, and the rest. */
const absoluteFrame = /^(at (?:async |[^(]*\()?)(file:\/\/)?((?:\/|[A-Za-z]:\\).*)(:\d+:\d+\)?)$/;

interface Frame {
  readonly head: string;
  /** The folders and the name of the file. */
  readonly steps: readonly string[];
  readonly tail: string;
}

function parsed(frame: string): Frame | undefined {
  const [, head = '', scheme, path, tail = ''] = absoluteFrame.exec(frame) ?? [];
  if (path === undefined) return undefined;
  const steps = (scheme === undefined ? path : decoded(path)).split(/[/\\]/).filter((step) => step !== '');
  return { head, steps, tail };
}

function decoded(path: string): string {
  try {
    return decodeURIComponent(path);
  } catch {
    return path;
  }
}

/**
 * Removes the folder that the files of all frames share. The size of a stored stack then does not depend on where the program is installed, so a
 * simulation with the same seed sends the same bytes in any folder.
 */
export function relativeFrames(frames: readonly string[]): readonly string[] {
  const all = frames.map(parsed);
  const folders = all.flatMap((frame) => (frame === undefined ? [] : [frame.steps.slice(0, -1)]));
  const [first = []] = folders;
  let shared = 0;
  while (shared < first.length && folders.every((steps) => steps[shared] === first[shared])) shared += 1;
  // Without a shared folder, a relative path would only hide where the file is.
  if (shared === 0) return frames;
  return all.map((frame, at) =>
    frame === undefined ? (frames[at] as string) : `${frame.head}${frame.steps.slice(shared).join('/')}${frame.tail}`,
  );
}
