import type { ClientRecipe } from '@paxakos/coordination/internal';
import { type AnyState, flagsFromEnvironment, InvalidError, type NodeOptions, type Transport } from '@paxakos/core';
import { cleanNames } from '@paxakos/core/internal';
import { checkNames } from '@paxakos/core/plugin-kit';
import { fsStorage } from '@paxakos/storage-fs';
import { isAddress } from '../bus/connect-transport.ts';
import type { ClientOptions } from '../client/connect.ts';
import type { LoadedMember } from '../member/load-member.ts';
import type { MemberOption } from '../member/member-definition.ts';
import { withMember } from '../member/with-member.ts';
import type { Features } from '../preset/features.ts';
import type { AdminOptions } from '../preset/load-admin.ts';
import { isDirectory } from '../preset/node-storage.ts';
import type { AnyOptions } from '../preset/start-node.ts';

/** The options that only the member uses. */
const memberNames = [
  'address',
  'concurrency',
  'formatVersionMax',
  'snapshotEveryBytes',
  'starting',
  'tuning',
  'features',
  'admin',
] as const;
const sharedNames = ['cluster', 'clusterId', 'literalNames', 'codec', 'decorations', 'flags'] as const;
const clientNames = [
  'locks',
  'maps',
  'jobs',
  'presence',
  'schedules',
  'tracing',
  'logger',
  'onEvent',
  'checkMs',
] as const;
/** The options that `startReplica` refuses, and accepts only as parts of a member definition. */
const definedNames = ['state', 'schemas', 'queries', 'authorize', 'version', 'entryVersions'] as const;
const ownNames = [
  'storage',
  'member',
  'id',
  'members',
  'transport',
  'canHost',
  'readCache',
  'elections',
  'signal',
  'stopOnSignals',
] as const;

const intoModule =
  'pass it to defineMember() in a module of its own, and set the option member to the URL of that module';

/** The id of the only member, unless `id` is set. It must never change, because the directories record it. */
const defaultId = 'a';

/** The options of `startReplica`. Those of `connect` concern this process, and those of `startNode` concern the member of the machine. */
export interface ReplicaOptions<Values = object, Inputs = object, Jobs = unknown>
  extends Omit<
      ClientOptions<Values, Inputs, Jobs>,
      'id' | 'members' | 'transport' | 'locks' | 'clock' | 'random' | 'localMember'
    >,
    Pick<
      NodeOptions<AnyState>,
      'address' | 'concurrency' | 'formatVersionMax' | 'snapshotEveryBytes' | 'starting' | 'tuning'
    > {
  /** The directory that the processes of this machine share, as a path or a `file:` URL. Another directory is another member. */
  readonly storage: string | URL;
  /**
   * The module that exports the result of `defineMember` as `member`, such as `new URL('./bank.js', import.meta.url)`. This process and the
   * member's thread both load it. With the definition itself, the member runs on the main thread.
   * @defaultValue a member without a state of its own
   */
  readonly member?: MemberOption | undefined;
  /**
   * The id of this machine's member.
   * @defaultValue `'a'`
   */
  readonly id?: string | undefined;
  /**
   * The founders of the cluster, one for each machine.
   * @defaultValue only this machine's member
   */
  readonly members?: ClientOptions['members'] | undefined;
  /**
   * The bus between the machines: an address that `connectTransport` accepts, or a transport.
   * @defaultValue none, and no port opens
   */
  readonly transport?: string | URL | Transport | undefined;
  /**
   * `false` keeps this process from hosting the member, which suits a script. It then needs only `storage`.
   * @defaultValue `true`
   */
  readonly canHost?: boolean;
  /**
   * Answers a repeated `get` or `getMany` of unchanged keys without a message, and with the same consistency. The cache holds up to 16,384
   * keys and 4 MiB. If the member has a `transport`, it serves only reads with `consistency: 'stale'`.
   * @defaultValue `true`
   */
  readonly readCache?: boolean;
  /** The options of this process's locks and elections. `true` has no effect, because every replica has locks. */
  readonly locks?: true | NonNullable<ClientOptions['locks']>;
  /** Has no effect, because every replica has elections. */
  readonly elections?: boolean;
  /** Makes the host serve probes, metrics, a status page and `paxakos … --url` at a port. `--data` needs no option. */
  readonly admin?: (AdminOptions & { readonly port: number }) | false | undefined;
  /** The decorations of the member, as in `startNode`. */
  readonly features?: Features;
}

export type MemberOptions = Omit<AnyOptions, 'storage' | 'logger'>;

/** The options of a replica, by the part that uses them. */
export interface ReplicaParts {
  readonly directory: string;
  readonly canHost: boolean;
  readonly readCache: boolean;
  readonly member: MemberOptions;
  /** The URL of the module that has the definition in `member.member`. */
  readonly moduleUrl: string | undefined;
  readonly client: Omit<ClientOptions, 'members' | 'transport'>;
}

/** Throws an `InvalidError` if an option is unknown, or if the options do not fit together. The member and the client check the rest. */
export function replicaParts(options: ReplicaOptions, loaded?: LoadedMember): ReplicaParts {
  const misplaced = definedNames.find((name) => name in options);
  if (misplaced !== undefined)
    throw new InvalidError(misplaced, undefined, intoModule, 'cannot enter the thread of the member');
  checkNames('startReplica', options, [...ownNames, ...clientNames, ...sharedNames, ...memberNames]);
  const {
    canHost = true,
    readCache = true,
    elections = true,
    flags = flagsFromEnvironment(process.env),
    locks,
  } = options;
  const directory = directoryOf(options);
  for (const [name, value] of Object.entries({ canHost, readCache, elections }))
    if (typeof value !== 'boolean') throw new InvalidError(name, value, 'pass true or false');
  const { admin, signal, decorations = [], maps = {} } = options;
  const definition = loaded?.definition;
  const joined = definition === undefined ? options : withMember(options, definition);
  const { features } = joined;
  if (signal !== undefined && !(signal instanceof AbortSignal))
    throw new InvalidError('signal', signal, 'pass an AbortSignal');
  if (admin !== undefined && admin !== false && admin?.port === undefined)
    throw new InvalidError('admin.port', undefined, 'pass admin: { port }; only the host listens there', 'is missing');
  if (features?.clients === false || flags?.['clients'] === false)
    throw new InvalidError('features.clients', false, 'each replica is a client of its member; leave the feature on');
  checkRecipes(decorations);
  const shared = { ...picked(options, sharedNames), flags };
  // Enable all these features on the member, whatever this process uses, because the other processes of the machine may run different programs.
  const offers = { elections: true, schedules: true, presence: true, maps };
  const { transport, ...names } = identityOf(joined);
  const identity = definition?.transport === undefined ? { transport, ...names } : names;
  const member = { ...shared, ...picked(options, memberNames), ...offers, ...identity, member: definition };
  const client = {
    ...shared,
    member: definition,
    ...picked(options, clientNames),
    ...(locks === true && { locks: {} }),
  };
  return {
    directory,
    canHost,
    readCache,
    moduleUrl: loaded?.url,
    member: member as MemberOptions,
    client: client as ReplicaParts['client'],
  };
}

export function directoryOf({ storage }: ReplicaOptions): string {
  if (!isDirectory(storage))
    throw new InvalidError('storage', storage, "pass the directory that the processes share, such as 'data'");
  const directory = String(storage);
  fsStorage({ directory });
  return directory;
}

/** Returns the id, the founders and the bus of the member. */
function identityOf({
  id,
  members,
  transport,
  literalNames,
}: ReplicaOptions): Pick<ReplicaOptions, 'id' | 'members' | 'transport'> {
  if (members instanceof URL)
    throw new InvalidError('members', members.href, 'pass the ids of the machines; the option for a module is member');
  const isAlone = members === undefined || (Array.isArray(members) && members.length === 1);
  if (transport === undefined && !isAlone)
    throw new InvalidError('transport', undefined, 'pass the bus between the members', 'is missing');
  if (transport !== undefined && members === undefined)
    throw new InvalidError('members', undefined, 'with transport, pass the id of each machine', 'is missing');
  if (transport !== undefined && id === undefined)
    throw new InvalidError('id', undefined, "with transport, pass the id of this machine's member", 'is missing');
  if (transport !== undefined && !isAddress(transport) && typeof transport?.open !== 'function')
    throw new InvalidError('transport', transport, 'pass a bus address, or a transport');
  const names = { id: id ?? defaultId, members: members ?? [id ?? defaultId] };
  const clean = cleanNames({ ...names, ...(literalNames !== undefined && { literalNames }) });
  if (transport === undefined && clean.members[0]?.id !== clean.id)
    throw new InvalidError('members', members, 'without transport, the only member must have the id in the option id');
  if (transport === undefined) return names;
  return { ...names, transport: isAddress(transport) ? transport.toString() : transport };
}

function checkRecipes(decorations: readonly ClientRecipe[]): void {
  if (Array.isArray(decorations) && decorations.every((each) => typeof each?.onClient === 'function')) return;
  if (Array.isArray(decorations) && decorations.some((each) => typeof each === 'function'))
    throw new InvalidError('decorations', undefined, 'call it, and pass its result', 'contains a function');
  throw new InvalidError('decorations', decorations, `pass results of defineRecipe(); for any other, ${intoModule}`);
}

function picked(options: object, names: readonly string[]): object {
  return Object.fromEntries(
    Object.entries(options).filter(([name, value]) => names.includes(name) && value !== undefined),
  );
}
