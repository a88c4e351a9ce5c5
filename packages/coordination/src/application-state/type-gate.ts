// Keeps a member with older code from getting an entry that it does not handle, and from thawing a state that such an entry has changed.
import {
  type AppendOptions,
  type Commit,
  InvalidError,
  isPaxakosError,
  type NodeId,
  optional,
  type StateFactory,
  showText,
  UpgradeError,
} from '@paxakos/core/contracts';
import { afterThaw, defineInternalDecoration, type InternalHost } from '@paxakos/core/internal';
import { backoff, isAppendError, pause } from '@paxakos/core/plugin-kit';
import { CheckQueue } from '@paxakos/requests';
import { coordinationRefusal, pluginMap } from '../maps/plugin-map.ts';
import { CombinedState } from '../state/combined/combined-state.ts';
import { type HandledTypes, PeerTypes } from './peer-types.ts';
import { usedTypesIn, usedTypesMap } from './used-by.ts';

/** The parts of a member that let a new type of entry wait for all members. */
export interface TypeGate {
  /** The decoration that holds appends back. It belongs below `clients`. */
  readonly below: object;
  /** The decoration that records the types in use. It belongs above `maps`. */
  readonly above: object;
  /** Wraps the `state` option of the node. */
  guarded<S>(this: void, factory: StateFactory<S>): StateFactory<S>;
}

/** Creates the gate of a member whose own state handles `types`. Applications use `defineMember`. */
export function typeGate(types: HandledTypes): TypeGate {
  let record = async (_type: string): Promise<void> => {};
  const below = defineInternalDecoration()({
    name: 'entryTypes',
    install(host): object {
      const peers = new PeerTypes(host, types);
      const admit = (type: string): Promise<void> => admitType(host, peers, type, record);
      if (types !== undefined && types.length > 0) holdBack(host, types, admit);
      if (types === undefined) host.onEvent('init', () => host.reportTrouble({ type: 'warning', reason: unlisted }));
      return {};
    },
  });
  const above = defineInternalDecoration()({
    name: 'usedEntryTypes',
    needs: { maps: optional<object>() },
    install(host): object {
      if (host.uses.maps !== undefined) record = recorderOf(host, host.uses.maps);
      return {};
    },
  });
  const guarded = <S>(factory: StateFactory<S>): StateFactory<S> => ({
    ...factory,
    create: () => factory.create(),
    thaw: (frozen) =>
      afterThaw(factory.thaw(frozen), (state) => {
        // Refuse a snapshot whose log has used an unknown type. This older `thaw` would drop the data that it does not know, and the member would
        // diverge.
        const newer = usedTypesIn(state).find((type) => types?.includes(type) === false);
        if (newer === undefined) return state;
        const remedy = 'run the newer member definition, and never remove the handler of a type that was used';
        throw new InvalidError(
          'member',
          undefined,
          remedy,
          `lacks the type ${showText(newer)}, which the log has used`,
        );
      }),
  });
  return { below, above, guarded };
}

const unlisted =
  'the state does not list its types of entries, so a member with older code would apply a new type wrongly: use applyWith(), set its entryTypes, or give each type a schema';

function recorderOf(host: InternalHost, maps: object): (type: string) => Promise<void> {
  const { map } = pluginMap(maps, usedTypesMap);
  const refusal = coordinationRefusal(host, 'a record of types');
  return async (type) => {
    // Do not record the type in the map of used types if a member has no locks and maps, because that member could not apply the map entry.
    if (refusal()?.isRetryable === false) return;
    await map.set(type, true).catch((error: unknown) => {
      // Recording the type has failed. Even if that map entry may have committed, the application's entry was not appended, so report the effect
      // `'none'`.
      throw isAppendError(error) || isPaxakosError(error, 'PAXAKOS_MAP_FULL')
        ? Object.assign(error, { effect: 'none' })
        : error;
    });
  };
}

/** Resolves once entries of this type may be appended. */
async function admitType(
  host: InternalHost,
  peers: PeerTypes,
  type: string,
  record: (type: string) => Promise<void>,
): Promise<void> {
  const { node } = host;
  // If the log has no entry of the application yet, a member without a definition may have no state at all.
  const look = (state: unknown) => ({
    isUsed: usedTypesIn(state).includes(type),
    needsDefinition: state instanceof CombinedState && !state.isOwnUsed,
  });
  const { isUsed, needsDefinition } = await node.read(look, { consistency: 'linearizable' });
  if (isUsed) return;
  const older = await peers.lacking(type, needsDefinition);
  if (older.length > 0) throw tooOld(type, older, host);
  await record(type);
}

function tooOld(type: string, older: readonly NodeId[], { node: { versions }, standbys }: InternalHost): UpgradeError {
  const error = new UpgradeError(type, versions.own, new Map(older.map((id) => [id, versions.members.get(id) ?? 1])));
  const names = older.map((id) => showText(id)).join(', ');
  error.message = `entries of type ${showText(type)} need every member, but the code of ${names} does not handle them: reload these members with the new member definition, or remove those that are gone`;
  const processes = standbys.all.filter((standby) => !standby.handles(type)).map(({ name }) => name);
  if (processes.length > 0)
    error.message += `. Reload the older code that could host this member: ${processes.join(', ')}`;
  return error;
}

/** Describes what an entry waits for. `admitType` asks the other members only after a read, which needs a current state and a majority. */
function awaitedFor(type: string, { node: { status } }: InternalHost): string {
  if (status === 'lagging' || status === 'disoriented') return 'this member, which is catching up';
  return status === 'cutOff'
    ? 'a majority'
    : `the other members to confirm that they handle the type ${showText(type)}`;
}

const retryDefault = backoff();

/**
 * Repeats `work` while it fails because the cluster's other founding members have not started yet, for as long as the retry policy of the append
 * allows.
 */
async function afterFounding(
  host: InternalHost,
  work: () => Promise<void> | 'admitted',
  options: AppendOptions,
): Promise<unknown> {
  const { clock, random } = host;
  const { retry = retryDefault, signal } = options;
  for (let attempts = 1, startedAt = clock.now(); ; attempts += 1) {
    try {
      return await work();
    } catch (error) {
      if (!isPaxakosError(error, 'PAXAKOS_UNFOUNDED') || signal?.aborted) throw error;
      Object.defineProperty(error, 'isRetryable', { value: true });
      const delayMs = retry({ attempts, error, elapsedMs: clock.now() - startedAt, random });
      if (typeof delayMs !== 'number') throw error;
      await pause(clock, delayMs, host.signal);
    }
  }
}

/**
 * Holds the entries of a type back until `admit` has confirmed that all members handle that type. The application's later entries keep their order
 * behind them.
 */
function holdBack(host: InternalHost, types: readonly string[], admit: (type: string) => Promise<void>): void {
  const admissions = new Map<string, Promise<void> | 'admitted' | undefined>(types.map((type) => [type, undefined]));
  const admissionOf = (type: string): Promise<void> | 'admitted' => {
    const admission =
      admissions.get(type) ??
      admit(type).then(
        () => void admissions.set(type, 'admitted'),
        (error: unknown) => {
          admissions.set(type, undefined);
          throw error;
        },
      );
    admissions.set(type, admission);
    return admission;
  };
  const admitted = (type: string, options: AppendOptions): Promise<unknown> | 'admitted' =>
    admissions.get(type) === 'admitted' ? 'admitted' : afterFounding(host, () => admissionOf(type), options);
  const queue = new CheckQueue(host);
  const skips = (type: string): boolean =>
    !admissions.has(type) || (admissions.get(type) === 'admitted' && queue.isIdle);
  host.aroundAppend(
    (next) => (entry, options) =>
      admissions.has(entry?.type)
        ? queue.run<unknown, Commit<unknown>>({
            options,
            value: admitted(entry.type, options),
            awaited: () => awaitedFor(entry.type, host),
            pass: () => next(entry, options),
          })
        : next(entry, options),
    { mayWait: true, skips },
  );
}
