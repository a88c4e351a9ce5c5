// A process without `authorize` must not serve a directory that `authorize` guards, or every client could read and change everything.
import { type Decoration, InvalidError, type Needs, type Storage } from '@paxakos/core';
import { clientsOf } from './authorize-state.ts';
import type { DefinedMember } from './member-definition.ts';
import { chainOf } from './member-versions.ts';

/** Where an `authorize` comes from: the member module, or the option `features`. */
export type AuthorizeSource = 'member' | 'features';

/** How a process would guard the member. */
export interface Access {
  readonly authorize?: AuthorizeSource | undefined;
  readonly hasMember: boolean;
}

/** The note in which a storage remembers the `AuthorizeSource` of its latest member. It is empty if that member had no `authorize`. */
const noteName = 'authorize';

export function accessOf(member: DefinedMember | undefined, features: object | undefined): Access {
  const hasMember = member !== undefined;
  const isDefined = chainOf(member ?? {}).some(({ authorize }) => authorize !== undefined);
  if (isDefined || clientsOf(member?.features)?.authorize !== undefined) return { authorize: 'member', hasMember };
  return { authorize: clientsOf(features)?.authorize && 'features', hasMember };
}

/**
 * Returns true if a process with this access has lost the `authorize` from `source` by mistake. Another member module may drop it on purpose.
 * So may the options of a node, but not those of a replica, which becomes the host only by chance.
 */
export function lacksAuthorize(access: Access, source: string | undefined, isReplica: boolean): boolean {
  if (access.authorize !== undefined) return false;
  return source === 'member' ? !access.hasMember : source === 'features' && isReplica;
}

export function lostAuthorizeError(source: string | undefined, isReplica: boolean): InvalidError {
  const option = source === 'member' ? 'member' : 'features.clients.authorize';
  const opening = source === 'member' ? 'a member module without authorize' : 'authorize: () => true';
  const remedy = `pass the same as the service${isReplica ? ', or canHost: false' : ''}. To let every client do everything, pass ${opening}`;
  const error = new InvalidError(
    option,
    undefined,
    remedy,
    'is missing, but an authorize from there guards this directory',
  );
  return Object.assign(error, { lacksAuthorize: true });
}

/** Returns the decoration `clients`, which first checks this process against the note of the storage, and updates that note after the start. */
export function keepingAuthorize<Clients extends Decoration<string, object, Needs>>(
  clients: Clients,
  storage: Storage | false | undefined,
  access: Access,
  isReplica: boolean,
): Clients {
  if (!storage) return clients;
  const install: Clients['install'] = async (host) => {
    const source = new TextDecoder().decode(await storage.readNote?.(noteName));
    if (lacksAuthorize(access, source, isReplica)) throw lostAuthorizeError(source, isReplica);
    const { authorize = '' } = access;
    const remember = async (): Promise<void> => storage.writeNote?.(noteName, new TextEncoder().encode(authorize));
    if (authorize !== source)
      host.onEvent('init', () => void remember().catch((error) => host.reportError('writeNote', error)));
    return await clients.install(host);
  };
  return { ...clients, install };
}
