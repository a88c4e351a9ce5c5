import { addressBytesMax, clusterBytesMax } from '../../bytes/byte-writer.ts';
import { isText } from '../../bytes/utf8.ts';
import type { Standbys } from '../../contracts/format.ts';
import type {
  AnyLogEntry,
  Clock,
  ClusterId,
  Codec,
  Communicator,
  Member,
  NodeId,
  Random,
  SnapshotSource,
  StateFactory,
  Storage,
  Transport,
  Voter,
} from '../../contracts/index.ts';
import { InvalidError } from '../../contracts/index.ts';
import type { AnyState } from '../../formats/frozen-state.ts';
import { checkFields, cleanClusterId, memberOf } from '../../internal/clean-names.ts';
import { systemClock, systemRandom } from '../../platform/index.ts';
import { checkNames } from '../../plugin-kit/index.ts';
import { defaultTuning } from '../../protocol/index.ts';
import type { Tuning } from '../../protocol/terms/settings.ts';
import { jsonCodec } from '../../values/json-codec.ts';
import { formatFloor } from '../members/format-floor.ts';
import { checkedConcurrency, checkedMembers, isNodeId } from './checked-members.ts';
import { missingStorage, noStorage } from './no-storage.ts';

/** The type of the entries that a state applies. */
export type EntryOf<S extends AnyState> = Parameters<S['apply']>[0] extends infer E extends AnyLogEntry ? E : never;

/** Determines how a node starts if its storage is empty. If the storage contains a log, the node continues from the log. */
export type Starting =
  /** The node founds a new cluster together with the other founders. The cluster is founded once all of them have met. */
  | {
      readonly as: 'founder';
      /**
       * A backup to found the new cluster from, if all disks have been lost. Every founder needs the same backup. The first new round
       * follows the last round of the backup. Entries that were committed after the backup are lost.
       * @defaultValue none; the cluster begins with the initial state
       */
      readonly snapshot?: SnapshotSource;
    }
  /**
   * The node continues from the final snapshot of a clean shutdown, and keeps the promises in it. DANGER: use the snapshot only once.
   * Starting from it a second time discards any promises that the node has made since, and committed entries can be lost.
   */
  | { readonly as: 'resume'; readonly snapshot: SnapshotSource }
  /**
   * The node is a member that has lost its storage, and therefore its promises. It can start from a snapshot. It does not vote
   * until the log contains its new incarnation.
   */
  | { readonly as: 'recover'; readonly snapshot?: SnapshotSource }
  /** The node has never voted. It receives all entries, and votes once the log lists it as a voter. */
  | { readonly as: 'join' };

/** The options of a node. */
export interface NodeOptions<S extends AnyState> {
  /** The id of this node: 1 to 85 characters. White space and quotes around it do not count, as for all names and addresses. */
  readonly id: NodeId;
  /**
   * The founders of a new cluster. Every founder needs the same list. If the cluster already exists, the node only uses the list to find
   * the cluster. The log then defines the members, and `node.members` changes them.
   */
  readonly members: readonly Member[];
  /**
   * The number of rounds that may be open at once in a new cluster: an integer from 1 to 65,536. Every founder needs the same number. For
   * an existing cluster, the option has no effect: use `node.setConcurrency` instead.
   * @defaultValue 1,024
   */
  readonly concurrency?: number;
  /** Creates the node's state. `create` returns the initial state, and `thaw` restores a state from a value that `freeze` returned. */
  readonly state: StateFactory<S, ReturnType<S['freeze']>>;
  /**
   * The version of the application's code: a positive integer. Raise it in each release that adds entry types.
   * @defaultValue 1
   */
  readonly version?: number;
  /**
   * Maps each entry type added after version 1 to the version that every member must run. While any member runs an older version, `append`
   * rejects entries of this type with an `UpgradeError`.
   * @defaultValue every type needs version 1
   */
  readonly entryVersions?: { readonly [Type in EntryOf<S>['type']]?: number };
  /**
   * The highest version of the library's own formats that this node lets the cluster write: 9 or more. Set it during an upgrade of paxakos
   * if you may want to go back to the previous release. Features that need a newer format then reject with an `UpgradeError`.
   * @defaultValue no limit; the cluster writes a new format as soon as every member reads it
   */
  readonly formatVersionMax?: number;
  /**
   * The other processes that could take over this node's storage, and run the node in its place. `startReplica` sets this option.
   * @defaultValue none
   */
  readonly standbys?: Standbys;
  /**
   * The name of the cluster: 1 to 255 bytes of UTF-8. Frames from clusters with a different name are dropped.
   * @defaultValue `'paxakos'`
   */
  readonly cluster?: string;
  /**
   * The id of the cluster to join: 32 hexadecimal digits, as in `node.clusterId`. It is needed only if several clusters with the same name
   * share a bus.
   * @defaultValue the only cluster that answers
   */
  readonly clusterId?: ClusterId;
  /**
   * Takes `id`, `cluster` and the ids of members exactly as they are. Without it, white space and quotes around them are removed. It is needed only
   * in a cluster that was founded under a name such as `"c\n"`.
   * @defaultValue `false`
   */
  readonly literalNames?: boolean;
  /** Carries the messages. Set either `transport` or `communicator`. */
  readonly transport?: Transport;
  readonly communicator?: Communicator;
  /**
   * Persists the node's promises and its log. Required, unless the bus is in memory. With `false`, a restarted node cannot vote until it
   * has rejoined its cluster, and a restart of all nodes loses the state.
   */
  readonly storage?: Storage | false;
  /** Lets the application refuse candidates and proposals when this node votes. */
  readonly voter?: Voter<EntryOf<S>>;
  /**
   * The source of time.
   * @defaultValue the platform's monotonic clock, with `Date.now` as wall clock
   */
  readonly clock?: Clock;
  /**
   * The source of random numbers.
   * @defaultValue the platform's cryptographic randomness
   */
  readonly random?: Random;
  /**
   * Converts entries, frozen states and vote data to bytes.
   * @defaultValue `jsonCodec`
   */
  readonly codec?: Codec;
  /**
   * Determines how the node starts if its storage is empty.
   * @defaultValue `{ as: 'founder' }` if `members` contains `id`, otherwise `{ as: 'join' }`
   */
  readonly starting?: Starting;
  /**
   * The address at which peers reach this node, if the transport needs one.
   * @defaultValue the address in `members`
   */
  readonly address?: string;
  /** Switches decorations on or off, by name. By default, every decoration that is not experimental is on. */
  readonly flags?: Readonly<Record<string, boolean>>;
  /**
   * The node stores a snapshot each time its log has grown by this many bytes, on average. The threshold varies randomly by up to 50%, so that the
   * nodes do not all store their snapshots at the same time. If a snapshot is more than four times this size, the next one waits until the log has
   * grown by a quarter of that snapshot's size. A lagging node waits until it has caught up, or until its log has grown eight times as much. What the
   * log has grown before a restart counts too.
   * @defaultValue the size of the last snapshot, within 2 MiB and 64 MiB; less if entries are tiny or slow to apply
   */
  readonly snapshotEveryBytes?: number;
  /** Overrides the protocol's delays and limits. By default, `attemptMs` and `retransmitMs` grow if the cluster is slow. */
  readonly tuning?: Partial<Tuning>;
}

/** The argument of `createNode`. Unlike in `NodeOptions`, `members` may contain plain ids. */
export type CreateNodeOptions<S extends AnyState> = Omit<NodeOptions<S>, 'members'> & {
  readonly members: readonly (Member | NodeId)[];
};

type Given = NodeOptions<AnyState>;
/** The options that have no default, or whose default only the log knows. */
type Unset = 'address' | 'clusterId' | 'communicator' | 'concurrency' | 'snapshotEveryBytes' | 'transport';
type Filled = Required<Omit<Given, Unset>> & { readonly [Name in Unset]: Given[Name] };

/**
 * The options with all defaults filled in. `withNames` cleans the names and addresses once the node's data is known. It also changes the default
 * `starting` from founder to join if `members` does not list the node.
 */
export interface CheckedOptions extends Omit<Filled, 'entryVersions' | 'voter'> {
  /** Throws an `InvalidError` if a member in the option has a misspelt field. */
  readonly checkMemberFields: () => undefined;
  readonly entryVersions: Readonly<Record<string, number | undefined>>;
  readonly storage: Storage;
  readonly voter: Voter<AnyLogEntry>;
  readonly isStartingGiven: boolean;
  readonly tuning: Tuning;
  /** The part of `tuning` that the user has set. Unlike the defaults, these values are not raised on a slow cluster. */
  readonly givenTuning: Partial<Tuning>;
}

/** Returns the options with all defaults filled in. Throws an `InvalidError` if an option is unknown or invalid. */
export function checkedOptions(options: Given): CheckedOptions {
  if (typeof options !== 'object' || options === null)
    throw new InvalidError('options', options, 'pass an object with id, state and transport to createNode()');
  // If a misspelt `storage` were ignored, the node would start without a storage, and forget its promises when it stops.
  checkNames('options', options, Object.keys(rules));
  for (const [name, value] of Object.entries(options)) checkOption(name, value);
  const { id, state, transport, communicator, cluster = 'paxakos' } = options;
  // The loop only sees options that were passed, so it cannot detect a missing required option.
  checkOption('id', id);
  checkOption('state', state);
  const typed: unknown = Array.isArray(options.members) ? options.members.map(memberOf) : options.members;
  const members = checkedMembers('members', typed);
  const checkMemberFields = (): undefined => {
    for (const [index, member] of ((typed ?? []) as readonly unknown[]).entries())
      checkFields(`members[${index}]`, member);
  };
  if ((transport === undefined) === (communicator === undefined))
    throw new InvalidError('transport', transport, 'pass either a transport or a communicator');
  if (options.storage === undefined && (transport ?? communicator)?.isInMemory !== true) throw missingStorage(id);
  const { version = 1 } = options;
  const entryVersions: CheckedOptions['entryVersions'] = { ...options.entryVersions };
  for (const [type, needed = 1] of Object.entries(entryVersions))
    if (needed > version)
      throw new InvalidError(
        `entryVersions.${type}`,
        needed,
        `raise the version option, which is ${version}, to at least ${needed}`,
      );
  return {
    id,
    members,
    checkMemberFields,
    literalNames: options.literalNames ?? false,
    concurrency: options.concurrency === undefined ? undefined : checkedConcurrency('concurrency', options.concurrency),
    state,
    version,
    entryVersions,
    formatVersionMax: options.formatVersionMax ?? Number.MAX_SAFE_INTEGER,
    standbys: options.standbys ?? { all: [], onChange: () => () => {} },
    cluster,
    clusterId: cleanClusterId(options.clusterId),
    transport,
    communicator,
    storage: options.storage || noStorage(),
    voter: (options.voter ?? {}) as Voter<AnyLogEntry>,
    clock: options.clock ?? systemClock,
    random: options.random ?? systemRandom,
    codec: options.codec ?? jsonCodec,
    starting: options.starting ?? { as: 'founder' },
    isStartingGiven: options.starting !== undefined,
    address: options.address,
    flags: { ...options.flags },
    snapshotEveryBytes: options.snapshotEveryBytes,
    tuning: checkedTuning(options.tuning),
    givenTuning: { ...options.tuning },
  };
}

interface Rule {
  readonly remedy: string;
  readonly fits: (value: unknown) => boolean;
}

/** Returns the rule for an object with these methods. */
function methods(what: string, ...names: readonly string[]): Rule {
  const fits = (value: unknown): boolean =>
    typeof value === 'object' &&
    value !== null &&
    names.every((name) => typeof (value as Readonly<Record<string, unknown>>)[name] === 'function');
  return { remedy: `pass ${what} with the methods ${names.join(', ')}`, fits };
}

const plainClock = methods('a clock', 'now', 'after');
const clocks: Rule = {
  remedy: `${plainClock.remedy}, and optionally wallNow`,
  fits: (value) => plainClock.fits(value) && ['function', 'undefined'].includes(typeof (value as Clock).wallNow),
};

const storages = methods('a storage', 'open', 'append', 'saveSnapshot', 'openSnapshot', 'read', 'close');

const plainCodec = methods('a codec', 'encode', 'decode');
const isCodec = (value: unknown): boolean =>
  plainCodec.fits(value) && 'encodeParts' in (value as Codec) === 'decodeParts' in (value as Codec);

const isObject = (value: unknown): boolean => typeof value === 'object' && value !== null;

const isVersion = (value: unknown): boolean => Number.isSafeInteger(value) && (value as number) >= 1;

const rules: { readonly [Name in keyof Given]-?: Rule } = {
  id: {
    remedy: 'pass a string of 1 to 85 characters',
    fits: isNodeId,
  },
  members: { remedy: 'pass the founders, or the members of the cluster to join', fits: Array.isArray },
  concurrency: { remedy: 'pass an integer from 1 to 65,536', fits: Number.isInteger },
  state: methods('a state factory', 'create', 'thaw'),
  version: { remedy: 'pass an integer, 1 or more', fits: isVersion },
  entryVersions: {
    remedy: 'pass an object that maps each type of entry to the version that it needs',
    fits: (value) => isObject(value) && Object.values(value as object).every(isVersion),
  },
  formatVersionMax: {
    remedy: `pass an integer, ${formatFloor} or more, or leave it out; ${formatFloor} keeps the way back to 0.11`,
    fits: (value) => isVersion(value) && (value as number) >= formatFloor,
  },
  standbys: {
    remedy: 'pass an object with the array all and the method onChange',
    fits: (value) => Array.isArray(Object(value).all) && typeof Object(value).onChange === 'function',
  },
  cluster: {
    remedy: `pass a string of 1 to ${clusterBytesMax} bytes`,
    fits: (value) => isText(value, clusterBytesMax),
  },
  clusterId: {
    remedy: 'pass 32 hexadecimal digits, as in node.clusterId',
    fits: (value) => typeof value === 'string' && /^[0-9a-f]{32}$/.test(cleanClusterId(value)),
  },
  literalNames: { remedy: 'pass true or false', fits: (value) => typeof value === 'boolean' },
  transport: methods('a transport', 'open', 'send', 'close'),
  communicator: methods('a communicator', 'open', 'send', 'onTrouble', 'onTransfer', 'close'),
  storage: {
    remedy: `pass false to run without one, or ${storages.remedy}`,
    fits: (value) => value === false || storages.fits(value),
  },
  voter: {
    remedy: 'pass a plain object with any of contemplateCandidate, contemplateProposal, observeCommit',
    fits: isObject,
  },
  clock: clocks,
  random: {
    remedy: 'pass a function like Math.random, which returns a number from 0 up to, but not including, 1',
    fits: (value) => typeof value === 'function',
  },
  codec: {
    remedy: 'pass a codec with the methods encode, decode, and either both or neither of encodeParts, decodeParts',
    fits: isCodec,
  },
  starting: {
    remedy: "pass { as: 'founder' }, { as: 'resume', snapshot }, { as: 'recover' } or { as: 'join' }",
    fits: (value) => ['founder', 'resume', 'recover', 'join'].includes((value as Starting | null)?.as as string),
  },
  address: {
    remedy: `pass a string of 1 to ${addressBytesMax} bytes`,
    fits: (value) => isText(value, addressBytesMax),
  },
  flags: {
    remedy: 'pass an object that maps decoration names to true or false',
    fits: (value) => isObject(value) && Object.values(value as object).every((flag) => typeof flag === 'boolean'),
  },
  snapshotEveryBytes: {
    remedy: 'pass a number of bytes above 0',
    fits: (value) => typeof value === 'number' && value > 0,
  },
  tuning: { remedy: `pass a plain object with any of ${Object.keys(defaultTuning).join(', ')}`, fits: isObject },
};

function checkOption(name: string, value: unknown): void {
  const { fits, remedy } = rules[name as keyof typeof rules];
  const isRequired = name === 'id' || name === 'state';
  if ((value !== undefined || isRequired) && !fits(value)) throw new InvalidError(name, value, remedy);
}

function checkedTuning(tuning: Partial<Tuning> = {}): Tuning {
  checkNames('tuning', tuning, Object.keys(defaultTuning));
  for (const [name, value] of Object.entries(tuning)) {
    // A setting whose name ends in `Ms` or `MsMax` is a time. All others are numbers of bytes or rounds, and must be integers.
    const isTime = /Ms(Max)?$/.test(name);
    if (!(isTime ? Number.isFinite(value) : Number.isSafeInteger(value)) || value <= 0) {
      const remedy = isTime ? 'pass a finite number of milliseconds above 0' : 'pass an integer from 1 to 2^53 - 1';
      throw new InvalidError(`tuning.${name}`, value, remedy);
    }
  }
  return { ...defaultTuning, ...tuning };
}
