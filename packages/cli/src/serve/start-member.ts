import { admin } from '@paxakos/admin';
import { type StartedNode, startNode } from 'paxakos';
import type { MemberSettings } from './serve-settings.ts';

/** A running member, and the address of its status page. */
export interface ServedMember {
  readonly node: StartedNode;
  readonly url: string;
}

/** Starts a member with everything that stateless clients use. It stops on SIGTERM and SIGINT, and then ends the process. */
export async function startMember(settings: MemberSettings): Promise<ServedMember> {
  const node = await startNode({
    ...settings,
    admin: admin(settings.admin),
    elections: true,
    schedules: true,
    presence: true,
    // A member keeps every map that a client names.
    maps: {} as Record<string, true>,
    stopOnSignals: true,
  });
  return { node, url: node.admin.url ?? '' };
}
