// Names a process by what an operator can look up: its process id, its member and its label.
import { memberChecksumOf, replicaIdPattern } from '@paxakos/settings/internal';
import { page } from './page-state.ts';
import { ageOf } from './texts.ts';

/** Leaves out a part that is unknown, and a label that equals `shownLabel`. */
export function processName(id: string, shownLabel?: string): string {
  const [whole, pid, checksum] = replicaIdPattern.exec(id) ?? [];
  const members = page.overview?.cluster.members.filter((each) => memberChecksumOf(each.id) === checksum) ?? [];
  const member = members.length === 1 ? ` of the member ${members[0]?.id}` : '';
  const name = whole === id ? `process ${pid}${member}` : id;
  const label = page.overview?.labels[id];
  return typeof label === 'string' && label !== shownLabel ? `${name} (${label})` : name;
}

/** Replaces the ids of replicas in the message of a problem. */
export const withProcessNames = (message: string): string =>
  message.replace(new RegExp(`process "(${replicaIdPattern.source})"( \\(".*?"\\))?`, 'g'), (_, id) => processName(id));

/** Says where a run takes place, and since when. */
export const runningOn = ({ node, startedAt }: { readonly node: string; readonly startedAt: string }): string =>
  ` on ${processName(node)} for ${ageOf(startedAt)}`;
