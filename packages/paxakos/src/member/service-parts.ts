// A process must not serve a directory without the parts that its service has. Without `authorize`, every client could read and change
// everything. Without the state, the service's appends would fail. Without the schemas of maps, the admin routes would store any value.
import { type Decoration, InvalidError, type Needs, type Storage } from '@paxakos/core';
import { clientsOf } from './authorize-state.ts';
import type { DefinedMember } from './member-definition.ts';
import { chainOf } from './member-versions.ts';

/** The parts of a service that a directory remembers, each with its name in a message. */
export const partNames = {
  authorize: 'the authorize of the member module',
  authorizeOption: 'the option authorize',
  state: 'the state of the member module',
  schemas: 'the map schemas of the member module',
} as const;

export type ServicePart = keyof typeof partNames;

/** The maps that a process declares, each with true if it has a schema. */
export type DeclaredMaps = Readonly<Record<string, boolean>>;

/** What a process would bring to the member. */
export interface Equipment {
  readonly parts: readonly ServicePart[];
  readonly hasMember: boolean;
  /** True if the option `maps` has a schema. */
  readonly hasSchemas: boolean;
  /** Absent in a process without maps, and in one of 0.11. */
  readonly maps?: DeclaredMaps | undefined;
}

/** The note in which a storage lists the parts of its latest member. */
const noteName = 'service';
/** One item of that note has the member's `DeclaredMaps` in base64, or `null` if it takes any map. Release 0.11 ignores and drops the item. */
const mapsMark = 'maps:';

export const isAuthorize = (part: ServicePart): boolean => part === 'authorize' || part === 'authorizeOption';

export const declaredMapsOf = (maps: object | undefined): DeclaredMaps =>
  Object.fromEntries(Object.entries(maps ?? {}).map(([name, map]) => [name, '~standard' in Object(map)]));

const hasSchema = (maps: object | undefined): boolean => Object.values(declaredMapsOf(maps)).includes(true);

/** Returns true if one of these processes declares the map, and none of them gives it a schema. */
export function takesAnyValue(processes: readonly (DeclaredMaps | undefined)[], map: string): boolean {
  const schemas = processes.map((maps) => maps?.[map]);
  return schemas.includes(false) && !schemas.includes(true);
}

const readItems = async (storage: Storage): Promise<readonly string[]> =>
  new TextDecoder().decode(await storage.readNote?.(noteName)).split(',');

/** Resolves to the maps that the latest member of a storage has declared, or to `null` if that member took any map, as `paxakos serve` does. */
export async function notedMaps(storage: Storage): Promise<DeclaredMaps | null> {
  const item = (await readItems(storage)).find((each) => each.startsWith(mapsMark));
  if (item === undefined) return {};
  try {
    return JSON.parse(Buffer.from(item.slice(mapsMark.length), 'base64').toString());
  } catch {
    // A note is not synced, so a power cut may have damaged it.
    return {};
  }
}

function mapsItemsOf({ maps }: Equipment, isReplica: boolean): readonly string[] {
  if (maps === undefined) return [];
  const takesAnyMap = !isReplica && Object.keys(maps).length === 0;
  return [mapsMark + Buffer.from(JSON.stringify(takesAnyMap ? null : maps)).toBase64()];
}

export function equipmentOf(
  member: DefinedMember | undefined,
  { features, maps }: { readonly features?: object | undefined; readonly maps?: object | undefined },
): Equipment {
  const parts: ServicePart[] = [];
  const isDefined = chainOf(member ?? {}).some(({ authorize }) => authorize !== undefined);
  if (isDefined || clientsOf(member?.features)?.authorize !== undefined) parts.push('authorize');
  else if (clientsOf(features)?.authorize !== undefined) parts.push('authorizeOption');
  if (member?.state !== undefined) parts.push('state');
  if (hasSchema(member?.maps)) parts.push('schemas');
  const declared = (maps ?? member?.maps) && declaredMapsOf({ ...maps, ...member?.maps });
  return { parts, hasMember: member !== undefined, hasSchemas: hasSchema(maps), maps: declared };
}

/**
 * Returns the first of the `needed` parts that a process has lost by mistake. Another member module may drop its parts on purpose. So may the
 * options of a node, but not those of a replica, which becomes the host only by chance. Only the loss of a module's `authorize` stops a node too.
 */
export function lostPartOf(
  own: Equipment,
  needed: readonly ServicePart[],
  isReplica: boolean,
): ServicePart | undefined {
  const isOpen = !own.parts.some(isAuthorize);
  const isLost = {
    authorize: isOpen && !own.hasMember,
    authorizeOption: isOpen && isReplica,
    state: isReplica && !own.hasMember,
    schemas: isReplica && !own.hasMember && !own.hasSchemas,
  };
  return needed.find((part) => isLost[part]);
}

export function lostPartError(part: ServicePart, isReplica: boolean): InvalidError {
  const option = part === 'authorizeOption' ? 'features.clients.authorize' : 'member';
  const opening = part === 'authorize' ? 'a member module without authorize' : 'authorize: () => true';
  const [problem, onPurpose] = isAuthorize(part)
    ? ['an authorize from there guards this directory', `To let every client do everything, pass ${opening}`]
    : [
        `the service of this directory needs ${partNames[part]}`,
        'To drop the module, first run the service once with member: defineMember({})',
      ];
  const remedy = `pass the same as the service${isReplica ? ', or canHost: false' : ''}. ${onPurpose}`;
  const error = new InvalidError(option, undefined, remedy, `is missing, but ${problem}`);
  return Object.assign(error, { lacksPart: true });
}

/** Returns the decoration `clients`, which first checks this process against the note of the storage, and updates that note after the start. */
export function keepingParts<Clients extends Decoration<string, object, Needs>>(
  clients: Clients,
  storage: Storage | false | undefined,
  own: Equipment,
  isReplica: boolean,
): Clients {
  if (!storage) return clients;
  const install: Clients['install'] = async (host) => {
    const noted = await readItems(storage);
    const lost = lostPartOf(own, noted as ServicePart[], isReplica);
    if (lost !== undefined) throw lostPartError(lost, isReplica);
    const text = [...own.parts, ...mapsItemsOf(own, isReplica)].join();
    const remember = async (): Promise<void> => storage.writeNote?.(noteName, new TextEncoder().encode(text));
    if (text !== noted.join())
      host.onEvent('init', () => void remember().catch((error) => host.reportError('writeNote', error)));
    return await clients.install(host);
  };
  return { ...clients, install };
}
