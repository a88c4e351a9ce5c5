import { jsonCodec, systemClock, systemRandom } from '@paxakos/core';
import {
  type Clock,
  type ClusterId,
  type Codec,
  InvalidError,
  type NodeId,
  type NodeInfo,
  type Random,
  showText,
  type Transport,
} from '@paxakos/core/contracts';
import { cleanNames } from '@paxakos/core/internal';
import { checkedMs, checkNames, randomId } from '@paxakos/core/plugin-kit';
import type { ClientEvent } from './client-events.ts';
import type { ClientProblem } from './member-reports.ts';

/** A connection on which the member of this machine names the cached keys that have changed. */
export interface InvalidationFeed {
  /** Only the member at the other end knows this random number. */
  readonly id: number;
  /** Receives the bytes of each read, which are valid only during the call. */
  onBytes: (bytes: Uint8Array) => void;
  /**
   * Passes all bytes that the member has sent so far to `onBytes`, synchronously. Returns true if that member still runs, and
   * still holds the lock on its data directory.
   */
  catchUp(): boolean;
}

/** What a process knows about the member on its own machine. */
export interface LocalMember {
  /** A name for this process, by which the member on its machine can prove that the process has ended. */
  readonly lifeMark?: string | undefined;
  /** Called if a stop leaves locks behind, which only that proof can free before they expire. */
  readonly onLocksLeft?: () => void;
  /** Returns the open feed, if there is one. Without this function, the client caches no keys. */
  readonly currentFeed?: (() => InvalidationFeed | undefined) | undefined;
  /** Takes the problem that the client has found, and returns the problem to report, which may be more precise. */
  explain(problem: ClientProblem): ClientProblem;
  /** The client calls this with a function `fail`. A call of `fail` makes the client fail permanently. */
  onFailure(fail: (error: Error) => void): void;
}

/** The options of `connect` that concern the connection, as opposed to features such as locks and maps. */
export interface LinkOptions {
  /** The bus of the cluster. The client opens it, and closes it when it stops. */
  readonly transport: Transport;
  /** At least one member to contact. The client learns of the others from it. List several, so that the client can start while one is down. */
  readonly members: readonly (NodeInfo | NodeId)[];
  /**
   * The name of the cluster.
   * @defaultValue `'paxakos'`
   */
  readonly cluster?: string;
  /**
   * The id of the cluster, as in `node.clusterId`. It is needed if several clusters with the same name share the bus. With it, the client
   * does not move to a cluster that replaces this one.
   * @defaultValue the id of the first cluster that answers
   */
  readonly clusterId?: ClusterId;
  /**
   * The id of this client on the bus. No member and no other running client may have it.
   * @defaultValue `client-` and 16 random hexadecimal digits
   */
  readonly id?: NodeId;
  /**
   * Takes `id`, `cluster` and the ids of members exactly as they are, with white space and quotes.
   * @defaultValue `false`
   */
  readonly literalNames?: boolean;

  /**
   * The codec that the members use.
   * @defaultValue `jsonCodec`
   */
  readonly codec?: Codec;
  /**
   * The source of time.
   * @defaultValue `systemClock`
   */
  readonly clock?: Clock;
  /**
   * The source of random numbers. No two clients may get the same sequence.
   * @defaultValue `systemRandom`
   */
  readonly random?: Random;
  /** Aborts `connect`. It has no effect on a client that is connected. */
  readonly signal?: AbortSignal;
  /** Receives every event, also before `connect` resolves. `client` is the id of the client. */
  readonly onEvent?: (event: ClientEvent, client: NodeId) => void;
  /**
   * The interval at which an idle client checks on its member, in milliseconds.
   * @defaultValue never; only a call notices an outage
   */
  readonly checkMs?: number;
  /** Makes the client use only the member in `members`, and learn of no others. Applications use `startReplica`. */
  readonly localMember?: LocalMember;
}

/** The options with every default filled in. */
export type CheckedConnectOptions = Required<Omit<LinkOptions, WithoutDefault | 'members' | 'literalNames'>> & {
  readonly [Name in WithoutDefault]: LinkOptions[Name];
} & {
  readonly members: readonly NodeInfo[];
  readonly namesHint: string;
  readonly typedNames: ClusterNames | undefined;
};

/** One spelling of the names of a cluster and its members. */
export interface ClusterNames {
  readonly cluster: string;
  readonly members: readonly NodeInfo[];
}

type WithoutDefault = 'clusterId' | 'signal' | 'onEvent' | 'checkMs' | 'localMember';

/** The names of the `LinkOptions`. */
export const linkOptionNames: readonly string[] = [
  'transport',
  'members',
  'cluster',
  'clusterId',
  'id',
  'literalNames',

  'codec',
  'clock',
  'random',
  'signal',
  'onEvent',
  'checkMs',
  'localMember',
];

/** Returns the options with all defaults filled in. Throws an `InvalidError` if an option is unknown or invalid. */
export function checkedConnectOptions(typed: LinkOptions): CheckedConnectOptions {
  checkNames('connect', typed, linkOptionNames);
  const options = cleanNames(typed);
  const { transport, members, cluster = 'paxakos', clusterId } = options;
  const { codec = jsonCodec, clock = systemClock, random = systemRandom } = options;
  const check = (name: keyof LinkOptions, isValid: boolean, remedy: string): void => {
    if (!isValid) throw new InvalidError(name, options[name], remedy);
  };
  // The error does not show the value, because it may be an address that contains a password.
  if (typeof transport?.open !== 'function')
    throw new InvalidError(
      'transport',
      undefined,
      'pass one, or pass an address to connect() from the package paxakos',
      'is not a transport',
    );
  const isMemberList = Array.isArray(members) && members.length > 0 && members.every((member) => isId(member?.id));
  check('members', isMemberList, "pass at least one member, such as ['a']");
  check('literalNames', typeof (options.literalNames ?? false) === 'boolean', 'pass true or false');
  check(
    'clusterId',
    clusterId === undefined || /^[0-9a-f]{32}$/.test(clusterId),
    'pass 32 hexadecimal digits, as in node.clusterId',
  );
  check(
    'codec',
    typeof codec?.encode === 'function' && typeof codec.decode === 'function',
    'pass an object with encode and decode',
  );
  check(
    'clock',
    typeof clock?.now === 'function' && typeof clock.after === 'function',
    'pass an object with now and after',
  );
  check('random', typeof random === 'function', 'pass a function that returns a number from 0 to less than 1');
  const { signal, onEvent, checkMs, localMember } = options;
  check('signal', signal === undefined || typeof signal?.aborted === 'boolean', 'pass an AbortSignal');
  check('onEvent', onEvent === undefined || typeof onEvent === 'function', 'pass a function');
  if (checkMs !== undefined) checkedMs('checkMs', checkMs);
  const { id = `client-${randomId(random).slice(0, 16)}` } = options;
  check(
    'id',
    isId(id) && !members.some((member) => member.id === id),
    'pass a string of 1 to 255 bytes that is not the id of a member',
  );
  const hint = namesHint(typed, cluster, members);
  const literal = { cluster: typed.cluster ?? cluster, members: cleanNames({ ...typed, literalNames: true }).members };
  const isUsable = hint !== '' && [literal.cluster, ...literal.members.map((member) => member.id)].every(isId);
  const used = { namesHint: hint, typedNames: isUsable ? literal : undefined, localMember };
  return { transport, members, cluster, clusterId, id, ...used, codec, clock, random, signal, onEvent, checkMs };
}

/**
 * Returns a hint at the option `literalNames` if white space or quotes were removed from a name; otherwise ''. A cluster may really have the
 * name as typed.
 */
function namesHint(typed: LinkOptions, cluster: string, members: readonly NodeInfo[]): string {
  const used = [cluster, ...members.map(({ id }) => id)];
  const given = [typed.cluster, ...typed.members.map((member) => (typeof member === 'string' ? member : member.id))];
  const changed = given.find((name, at) => name !== undefined && name !== used[at]);
  return changed === undefined ? '' : `; if ${showText(changed)} is the exact name, set literalNames: true`;
}

function isId(id: unknown): boolean {
  return typeof id === 'string' && id !== '' && new TextEncoder().encode(id).length <= 255;
}
