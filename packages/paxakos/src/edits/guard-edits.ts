// Puts an `EditGuard` between a node, its storage and the application's state.

import {
  type AnyLogEntry,
  type AnyState,
  jsonCodec,
  type NodeOptions,
  type PaxakosNode,
  type StateFactory,
  type Storage,
  systemClock,
} from '@paxakos/core';
import { defineInternalDecoration } from '@paxakos/core/internal';
import type { LoggerOption } from '@paxakos/logging';
import { ProblemLog } from '@paxakos/logging/internal';
import { type DefinedMember, definedKey } from '../member/member-definition.ts';
import { chainOf } from '../member/member-versions.ts';
import { loadedDigest } from './code-digest.ts';
import { EditGuard } from './edit-guard.ts';
import { attempt, StateCopies } from './state-copies.ts';

type Factory = StateFactory<AnyState>;

export interface GuardOptions
  extends Partial<Pick<NodeOptions<AnyState>, 'id' | 'clock' | 'codec' | 'members' | 'starting'>> {
  readonly logger: LoggerOption;
  readonly member: DefinedMember | undefined;
  /** The source files on the call stack of `startNode`. The hash of the application's code starts from these files. */
  readonly callers: readonly string[];
}

/** The wrapped state factory and storage, and the decorations, which the node must use in place of the originals. */
export interface GuardedParts {
  readonly own: StateFactory<AnyState, never> | undefined;
  readonly storage: Storage | false | undefined;
  /** The guard's decoration. It must be installed last, because it writes files, and no file may change if another decoration refuses the start. */
  readonly decorations: readonly never[];
  /** Wraps the `state` option of the node. `isCombined` is true if that state contains locks or maps as well as the application's state. */
  observed(this: void, whole: Factory, isCombined: boolean): Factory;
  /** The last step of the start, which may still refuse it. */
  equipped(this: void, node: PaxakosNode): Promise<PaxakosNode>;
}

type Combined = AnyState & { readonly wholeOwn: AnyState; coordinates(type: string): boolean };

function digestOfCode(plain: object, { member, callers }: GuardOptions): string {
  // Also hash the scripts on the command line, because a launcher may import the state by a computed name, which the import scan misses.
  const scripts = process.argv.filter((each, at) => at === 1 || /\.[cm]?[jt]s$/.test(each));
  const { files, factory } = member?.[definedKey].source ?? { files: [...callers, ...scripts], factory: plain };
  return loadedDigest(factory, files);
}

/** Wraps a state factory and a storage, so that an `EditGuard` checks each start for edited code. `storage` must come from `fsStorage`. */
export function guardEdits(factory: Factory, storage: Storage, options: GuardOptions): GuardedParts {
  const { clock = systemClock, codec = jsonCodec, member, members, starting } = options;
  const later = member === undefined ? [] : chainOf(member).slice(1);
  const laterInitials = later.map(({ state }) => attempt(() => state?.create().freeze()));
  const first = attempt(() => factory.create());
  const code = digestOfCode(factory, options);
  const isDefined = member !== undefined;
  let guard: EditGuard | undefined;
  const storedNow = async () => {
    const snapshot = await storage.openSnapshot();
    await snapshot?.close();
    return snapshot ?? { round: 0, bytesLength: 0 };
  };
  const open: Storage['open'] = async () => {
    const content = await storage.open();
    try {
      const log = new ProblemLog(options.logger, clock, String(options.id));
      const initial = attempt(() => first?.freeze());
      guard = new EditGuard({
        copies: new StateCopies(factory, codec),
        code,
        first,
        initial,
        initials: [initial, ...laterInitials],
        isDefined,
        storage,
        directory: storage.name as string,
        clock,
        log,
        stored: await storedNow(),
      });
      const hasBackup = content.backup !== undefined || 'snapshot' in Object(starting);
      await guard.open({ hasBackup, hasPeers: members?.length !== 1 || starting?.as === 'join' });
      return content;
    } catch (error) {
      await storage.close();
      throw error;
    }
  };
  const saveSnapshot: Storage['saveSnapshot'] = async (snapshot, cluster) => {
    await storage.saveSnapshot(snapshot, cluster);
    // Ignore an error in reading the new snapshot back, because the storage may be closing.
    const stored = await storedNow().catch(() => {});
    if (stored) guard?.stored(stored.round, stored.bytesLength);
  };
  const close: Storage['close'] = () => {
    guard?.close();
    guard = undefined;
    return storage.close();
  };
  const install: Parameters<ReturnType<typeof defineInternalDecoration>>[0]['install'] = async (host) => {
    await guard?.install(host);
    return { examine: async () => await guard?.examine() };
  };
  return {
    own: overriding(factory, {
      create: () => guard?.create() ?? factory.create(),
      thaw: (frozen) => guard?.thaw(frozen) ?? factory.thaw(frozen),
    }),
    storage: overriding(storage, { open, saveSnapshot, close }),
    decorations: [defineInternalDecoration()({ name: 'editGuard', install }) as never],
    async equipped(node) {
      await guard?.finishReplay();
      return recording(node);
    },
    observed: (whole, isCombined) =>
      overriding(whole, {
        aroundApply(state: Combined, entry: AnyLogEntry, context) {
          if (guard === undefined || (isCombined && state.coordinates(entry.type)))
            return state.apply(entry as never, context);
          return guard.apply(state, isCombined ? state.wholeOwn : state, entry, context);
        },
      }),
  };
}

/**
 * Patches `node.append` to resolve two microtasks later, once the entry is applied and recorded in the journal. Otherwise, the caller could exit the
 * process before the outcome is recorded. The hook `aroundAppend` is not used for this, because it would validate each entry a second time.
 */
function recording(node: PaxakosNode): PaxakosNode {
  const early = node.append.bind(node);
  const same = <Value>(value: Value): Value => value;
  node.append = (entry, options) => early(entry, options).then(same).then(same);
  return node;
}

/**
 * Returns a proxy of `original` with some methods replaced. A plain copy would break an instance with private fields. Optional methods
 * that `original` lacks stay absent.
 */
function overriding<Original extends object>(original: Original, methods: Partial<Original>): Original {
  return new Proxy(
    { ...original, ...methods },
    {
      has: (_, name) => name in methods || name in original,
      get: (_, name) => {
        const value: unknown = Reflect.get(Object.hasOwn(methods, name) ? methods : original, name);
        return typeof value === 'function' ? value.bind(original) : value;
      },
    },
  );
}
