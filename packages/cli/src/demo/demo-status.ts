import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { escapeText } from '@paxakos/settings';
import { clientCodes } from '../cluster/admin-client.ts';
import { CommandError } from '../command-error.ts';
import { countOf, jsonOf } from '../terminal/output.ts';
import { DataDirectory, dataDefault, nodeIds } from './data-directory.ts';
import { formatNumber } from './demo-view.ts';
import type { NodeStatus } from './node/node-status.ts';
import { NodeClient } from './node-client.ts';

/** A node of a demonstration, and its last known address. */
export interface Asked {
  readonly name: string;
  readonly url: string | undefined;
}

/** Prints a line for each node. Sets the exit code to 0 only if all of them answer. */
export async function printDemoStatus(asked: readonly Asked[], json: boolean): Promise<void> {
  const statuses = await Promise.all(asked.map(ask));
  for (const [index, status] of statuses.entries()) {
    const { name = '' } = asked[index] ?? {};
    const error = { code: clientCodes.unreachable, message: `${name} does not answer`, exitCode: 1 };
    if (json) console.log(jsonOf(status ?? { id: name, status: 'unreachable', error }));
    else console.log(escapeText(status === undefined ? `${name}  unreachable` : lineOf(status)));
  }
  process.exitCode = statuses.includes(undefined) ? 1 : 0;
}

/** Resolves to true if a node of a demonstration in the default directory answers. */
export async function isDemoRunning(): Promise<boolean> {
  if (!isOfDemo(dataDefault)) return false;
  return (await Promise.all((await demoNodesIn()).map(ask))).some((status) => status !== undefined);
}

const isOfDemo = (data: string): boolean => ['sockets', 'cluster'].some((name) => existsSync(join(data, name)));

export async function demoNodesIn(data: string = dataDefault): Promise<readonly Asked[]> {
  if (!existsSync(data))
    throw new CommandError(`data directory ${data} not found: check the --data path, or set --url to a node's URL`);
  if (statSync(data).isDirectory() && !isOfDemo(data))
    throw new CommandError(
      `${data} belongs neither to replicas nor to a demonstration: for startNode and paxakos serve, set --url to the admin endpoint`,
    );
  const directory = new DataDirectory(data);
  return await Promise.all(nodeIds.map(async (id) => ({ name: id, url: await directory.urlOf(id) })));
}

async function ask({ url }: Asked): Promise<NodeStatus | undefined> {
  if (url === undefined) return undefined;
  const client = new NodeClient(url.replace(/\/$/, ''));
  try {
    const status = await client.status(2_000);
    // Check the form of the answer, because the node may have ended, and another server may have its port by now.
    return Array.isArray(status.members) ? status : undefined;
  } catch {
    return undefined;
  } finally {
    client.close();
  }
}

function lineOf(nodeStatus: NodeStatus): string {
  const { id, status, participation, round, committed, leader = '-', members, value, applied = 0, pid } = nodeStatus;
  const { waitingFor } = nodeStatus;
  const names = members.map((member) => (member.votes === false ? `${member.id} (learner)` : member.id)).join(' ');
  const missing = waitingFor === undefined ? '' : `waits for ${waitingFor.join(' ')}, `;
  const state = value === undefined ? 'no state' : `value ${value} after ${countOf(applied, 'operation')}`;
  return `${id}  ${status}, ${participation}, round ${formatNumber(round)} of ${formatNumber(committed)}, leader ${leader}, members ${names}, ${missing}${state}, process ${pid}`;
}
