import type { Need } from '@paxakos/core/contracts';
import type { ClientsNeeds } from '@paxakos/link';
import { defineRecipe, disabledWatch, type Locks, type Recipe, reservedNames } from '../recipe/index.ts';
import { GroupFeeds } from './group-feeds.ts';
import { groupsIn } from './group-listing.ts';
import { LockPresence } from './lock-presence.ts';
import type { Presence } from './presence-api.ts';
import { changesService } from './serve-presence.ts';

/** Presence uses locks, so `locks` must be added first. */
export type PresenceNeeds = ClientsNeeds & { readonly locks: Need<Locks, false> };

/**
 * The longest time for which a stop waits until the entries have left, in milliseconds. An entry that remains then ends with the other locks of the
 * process.
 */
const leaveMsMax = 1_000;

/**
 * Creates a decoration that lists the live processes of groups. Add `locks` first.
 *
 * @returns The decoration. Its API is `node.presence`.
 * @example
 * ```ts
 * const node = await createNode({ ...options, state: coordinated() }).with(locks()).with(presence()).start();
 * await node.presence.join('api', { url: 'http://10.0.0.1:8080' });
 * ```
 */
export function presence(): Recipe<'presence', Presence, PresenceNeeds> {
  return defineRecipe({
    name: 'presence',
    ...reservedNames.presence,
    inert: { watch: disabledWatch('presence') },
    services: ({ host }) => ({ changes: changesService(new GroupFeeds(host)) }),
    create(context): Presence {
      const api = new LockPresence(context);
      context.beforeStop(() => api.leaveAll(), leaveMsMax);
      return api;
    },
    async list({ host }, { after, limit }) {
      const groups = await host.node.read((state) => groupsIn(state, after, limit), { consistency: 'stale' });
      return groups.map(({ name, entries }) => ({ name, summary: { entries: entries.length }, value: entries }));
    },
  });
}
