// What a host does in the folder `replicas` while its member runs.

import type { PaxakosNode } from '@paxakos/core';
import { escapeText } from '@paxakos/core/contracts';
import { pause, realTimers } from '@paxakos/core/plugin-kit';
import { files } from '@paxakos/storage-fs/shared';
import type { Census } from '../census/census.ts';
import { DeathWatch } from './death-watch.ts';
import { formerFileOf, noteFileOf } from './folder-notes.ts';
import { folderOf, type Notice, noticeName, type OlderReaders, publish } from './replicas-folder.ts';

/** The time between two looks at the folder, in milliseconds. */
const pollMs = 250;

/** A member that has started, and how the other processes reach it. */
export interface Hosted {
  readonly node: PaxakosNode;
  readonly notice: Notice;
  readonly census: Census;
  olderReaders(): OlderReaders;
  /** Returns the reason why the broker cannot be reached, if it cannot. */
  busOutage(): string | undefined;
  /** Opens the sockets again that are not among these names. */
  readmit(names: readonly string[]): Promise<void>;
}

/** Until `signal` is aborted: puts back what a cleaner of old files has deleted, publishes the member's problem, and watches the processes. */
export async function maintainFolder(directory: string, hosted: Hosted, signal: AbortSignal): Promise<void> {
  const { node, notice } = hosted;
  const deaths = new DeathWatch(directory, node, signal);
  /** The content that is not in `notice`, as it was last written. */
  let published: string | undefined;
  const scan = async (): Promise<void> => {
    const names = await files.readdir(folderOf(directory)).catch(noneIfMissing);
    deaths.scan(names);
    const problem = outageProblem(hosted.busOutage()) ?? (await problemOf(node));
    if (signal.aborted) return;
    const older = hosted.olderReaders();
    const isLost =
      !names.includes(noteFileOf(noticeName)) || (older !== 'none' && !names.includes(formerFileOf(noticeName)));
    const content = `${older} ${problem?.message}`;
    if (content !== published || isLost) await publish(directory, { ...notice, problem }, older);
    published = content;
    await hosted.readmit(names);
  };
  while (!signal.aborted) {
    // The storage reports a directory that is lost.
    await scan().catch(() => {});
    await hosted.census.scan();
    await pause(realTimers, pollMs, signal);
  }
}

/** After another error, such as a lack of descriptors, the sockets still work. Opening them anew would disconnect every replica. */
function noneIfMissing(error: NodeJS.ErrnoException): string[] {
  if (error.code !== 'ENOENT') throw error;
  return [];
}

function outageProblem(reason: string | undefined): Notice['problem'] {
  if (reason === undefined) return undefined;
  return {
    message: `the bus cannot be reached: ${escapeText(reason)}`,
    remedy: 'start the broker, or repair the way to it',
  };
}

/** Resolves to the reason why the member serves nobody, if its replicas would otherwise blame the member itself, or a majority. */
export async function problemOf(node: PaxakosNode): Promise<Notice['problem']> {
  // A member that is cut off may have been removed without getting that entry.
  const isListed = node.status !== 'cutOff' && node.members.all.some(({ id }) => id === node.id);
  if (node.waitingFor.length === 0 && isListed) return undefined;
  const { details } = await node.health({ waitMs: 1 });
  const found = details.find(({ code }) => ['notMember', 'unfounded', 'unjoined'].includes(code));
  return found && { message: found.message, remedy: found.remedy };
}
