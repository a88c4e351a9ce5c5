// A stand-in is a member that the command line runs in its own process, on the directory of a stopped service. It sends no messages, and
// runs no jobs.

import { isRaisedIn, memberClocksOf } from '@paxakos/coordination/internal';
import type { AnyState, PaxakosNode, Storage } from '@paxakos/core';
import { defineInternalDecoration, type InternalHost } from '@paxakos/core/internal';
import { memoryNetwork } from '@paxakos/core/memory';
import { realTime } from '@paxakos/core/plugin-kit';
import type { DefinedMember } from './member/member-definition.ts';
import { type DeclaredMaps, declaredMapsOf, takesAnyValue } from './member/service-parts.ts';
import { type AnyOptions, startMember } from './preset/start-node.ts';

export { notedMaps } from './member/service-parts.ts';

/** The options of `startStandIn`. */
export interface StandInOptions {
  readonly id: string;
  readonly cluster: string;
  readonly storage: Storage;
  /** True if a backup was restored into the storage. Only then may the member found a cluster. */
  readonly hasBackup: boolean;
  /** The member definition. Without one, the application's state stays frozen, and the member stops before the first application entry. */
  readonly member: DefinedMember | undefined;
  /** The result of `notedMaps`. */
  readonly maps: DeclaredMaps | null;
  /** The highest version of each format that the member may switch to. Any other format stays at its stored version. */
  readonly formats: Readonly<Record<string, number>>;
  /** The admin decoration, which serves the routes that the command line calls. */
  readonly admin: object;
}

/** Says whether a stand-in's state contains data of maps, of locks, and of the application's own state (`hasOwn`). */
export interface StandInContent {
  readonly hasMaps: boolean;
  readonly hasLocks: boolean;
  readonly hasOwn: boolean;
}

/** A running stand-in: the member that the command line has started on the directory of a stopped service. */
export interface StandIn {
  readonly node: PaxakosNode;
  /** True if this is the only member of its cluster. If there are other members, they cannot be asked, so each read may be stale. */
  readonly isSole: boolean;
  /** True if the cluster was restored from a backup, and no service has raised its fencing tokens and key versions since. */
  readonly isJustRestored: boolean;
  /** What the state contains, or an error if the member could not apply its whole log. */
  readonly content: StandInContent | Error;
}

/** The fields of the library's combined state (from `coordinated`) that show whether it contains maps, locks or application data. */
interface Combined {
  readonly maps: { readonly version: number; readonly lastJobVersion: number };
  readonly leases: { freeze(): { readonly last: number } };
  readonly isOwnUsed: boolean;
  readonly raisedIn: string | undefined;
}

interface StoredContent extends StandInContent, Pick<Combined, 'raisedIn'> {}

const pollMs = 10;
/** The timeout for founding, in milliseconds. A founder that is already bound to a founding with other nodes would wait for ever. */
const foundingMsMax = 5_000;
const stale = { consistency: 'stale' } as const;

const frozenState = (frozen?: unknown): AnyState => ({ entryTypes: [], apply: () => {}, freeze: () => frozen });

/**
 * This decoration's name makes the admin routes also serve maps that the member module does not declare. That is needed because the stopped service
 * may have added such maps in its options.
 */
const sharedMember = (noted: DeclaredMaps | null, ofModule: DeclaredMaps): object =>
  defineInternalDecoration()({
    name: 'sharedMember',
    install(host): object {
      memberClocksOf(host).isAlone = true;
      return { takesAnyValue: (map: string) => noted === null || takesAnyValue([noted, ofModule], map) };
    },
  });

/**
 * Starts a member on the directory of a stopped service. Resolves once the member has applied all entries that it can know to be
 * committed without asking other members.
 */
export async function startStandIn(options: StandInOptions): Promise<StandIn> {
  let host!: InternalHost;
  let isJustRestored = false;
  let stored: StoredContent | undefined;
  const isSole = (): boolean => {
    const all = [host.node.members.all, ...host.openRounds().clusters.map(({ members }) => members)].flat();
    return host.node.clusterId !== undefined && all.every(({ id }) => id === host.node.id);
  };
  const install = async (given: InternalHost): Promise<object> => {
    host = given;
    stored = await host.node.read(storedContentOf, stale).catch(() => undefined);
    isJustRestored = host.restoredRound !== undefined && !isRaisedIn(stored?.raisedIn, host.node.clusterId);
    host.aroundRead((next) => (fn, how) => next(fn, isSole() ? how : stale));
    return {};
  };
  const standIn = [defineInternalDecoration()({ name: 'standIn', install })];
  const node = await startMember(nodeOptions(options), { wait: undefined, standIn, operatorAdmin: options.admin });
  const end = realTime.now() + foundingMsMax;
  if (options.hasBackup) await until(() => node.clusterId !== undefined || realTime.now() > end);
  // After a crash, a sole member must still commit its last entries, which a linearizable read triggers. Stop waiting if one of these
  // entries adds a member, because that member will never answer.
  let latest: StandIn['content'] | undefined;
  const contentOf = (state: unknown): StandInContent =>
    serviceContentOf(state, isJustRestored || options.hasBackup ? undefined : stored);
  const keep = (content: StandIn['content']): void => {
    latest = content;
  };
  if (isSole()) host.node.read(contentOf, { consistency: 'linearizable' }).then(keep, keep);
  await until(() => latest !== undefined || !isSole());
  const known = await host.node.read(contentOf, stale).catch((error: Error) => error);
  return {
    node,
    isSole: isSole(),
    isJustRestored,
    content: Error.isError(known) || !isSole() ? known : (latest ?? known),
  };
}

function storedContentOf(state: unknown): StoredContent {
  const { isOwnUsed, leases, maps, raisedIn } = state as Combined;
  const hasMaps = maps.version + maps.lastJobVersion > 0;
  return { hasMaps, hasLocks: leases.freeze().last > 0, hasOwn: isOwnUsed, raisedIn };
}

/** On a copied directory, the stand-in itself raises the tokens and versions. That must not pass for proof that the service has locks or maps. */
function serviceContentOf(state: unknown, atStart: StoredContent | undefined): StandInContent {
  const present = storedContentOf(state);
  if (atStart === undefined || atStart.raisedIn === present.raisedIn) return present;
  return { ...atStart, hasOwn: present.hasOwn };
}

async function until(isOver: () => boolean): Promise<void> {
  while (!isOver()) await new Promise<void>((resolve) => realTime.setTimeout(resolve, pollMs));
}

function nodeOptions({ id, cluster, storage, hasBackup, member, maps, formats }: StandInOptions): AnyOptions {
  const service = {
    name: 'the stopped service',
    reads: (format: string): number => formats[format] ?? 1,
    handles: (): boolean => true,
  };
  return {
    id,
    cluster,
    literalNames: true,
    members: [id],
    ...(hasBackup ? { tuning: { foundingDelayMs: 1 } } : { starting: { as: 'join' } }),
    storage,
    transport: memoryNetwork().transport(id),
    standbys: { all: [service], onChange: () => () => {} },
    logger: false,
    elections: true,
    schedules: true,
    presence: true,
    maps: {},
    features: { clients: false, verify: false },
    decorations: [sharedMember(maps, declaredMapsOf(member?.maps))],
    // This flag disables the migration of the state to a new version, and the announcements that lead to it.
    flags: (member?.version ?? 1) > 1 ? { memberVersion: false } : {},
    ...(member === undefined
      ? { state: { create: frozenState, thaw: frozenState } }
      : // These parts could reach the real cluster, or do its jobs.
        { member: { ...member, transport: undefined, decorations: undefined, features: undefined } }),
  } as never;
}
