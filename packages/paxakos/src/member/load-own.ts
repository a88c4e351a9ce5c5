import type { MemberVersion } from '@paxakos/coordination/internal';
import { type AnyState, type Codec, jsonCodec, type StateFactory } from '@paxakos/core';
import { type EntrySchemas, schemas as schemasDecoration } from '@paxakos/schemas';
import type { Features } from '../preset/features.ts';
import type { Layers } from '../preset/layers.ts';
import { mayCopyState } from './authorize-state.ts';
import type { DefinedMember, MemberParts } from './member-definition.ts';
import { handledTypesOf, versionsOf } from './member-versions.ts';

/** The check for values that `thaw` loses is skipped if the frozen state has more than this many bytes, because it blocks the member. */
const trialBytesMax = 128 * 1024;

/** The options of a node that concern the application's own state. */
interface OwnOptions {
  readonly state: StateFactory<AnyState, never> | undefined;
  readonly schemas: object | undefined;
  readonly codec: Codec | undefined;
  readonly features: Features;
  readonly hasSchedules: boolean;
}

/** What a definition and the schemas add to a node. */
interface OwnParts {
  /** The factory of the application's own state, in all its versions. */
  readonly state: OwnOptions['state'];
  readonly layers: Layers<'versionSwitch' | 'entryChecks' | 'queries' | 'newestReads'>;
  guarded(this: void, factory: StateFactory<AnyState>): StateFactory<AnyState>;
}

/**
 * Adds `lostByThaw` to each version of the member, which finds the stored values that this version's `thaw` would lose. The switch to a new version
 * cannot be undone, so it must not lose any value.
 */
async function withThawTrials(versions: readonly MemberVersion[], codec: Codec): Promise<readonly MemberVersion[]> {
  if (versions.length === 1) return versions;
  const [{ attempt, StateCopies }, { thawChange }] = await Promise.all([
    import('../edits/state-copies.ts'),
    import('../edits/thaw-change.ts'),
  ]);
  const all = versions.map((version) => new StateCopies(version.state, codec));
  const present = all.map((copies) => attempt(() => copies.decode(copies.initial())));
  return versions.map((version, at) => ({
    ...version,
    lostByThaw(frozen) {
      const copies = all[at] as InstanceType<typeof StateCopies>;
      if (frozen.length > trialBytesMax) return [];
      const thawed = (): unknown => attempt(() => copies.recoded(copies.thaw(frozen).freeze()));
      const change = thawChange(copies.decode(frozen), thawed(), { former: present, present }, thawed());
      return (change?.lost ?? []).map(({ pattern }) => `state${pattern}`);
    },
  }));
}

/** Builds the state factory and the decorations for a member definition. Without a definition, it imports no further package. */
export async function loadOwn(
  member: DefinedMember | undefined,
  { state, schemas, codec = jsonCodec, features, hasSchedules }: OwnOptions,
): Promise<OwnParts> {
  if (member === undefined) {
    const entryChecks = schemas === undefined ? [] : [schemasDecoration(schemas as EntrySchemas)];
    const layers = { versionSwitch: [], entryChecks, queries: [], newestReads: [] };
    return { state, layers, guarded: (factory) => factory };
  }
  const { typeGate, versionedFactory, versionLayers } = await import('@paxakos/coordination/internal');
  const whole = { ...member, state, schemas } as MemberParts;
  const versions = await withThawTrials(versionsOf(whole), codec);
  const { below, above, guarded } = typeGate(handledTypesOf(whole));
  const layers = versionLayers(versions, mayCopyState(member, features), hasSchedules);
  if (member.running !== undefined) member.running.inForce = layers.inForce;
  return {
    state: layers.lowest.length > 0 ? versionedFactory(versions, codec) : state,
    layers: {
      versionSwitch: layers.lowest,
      entryChecks: [below, ...layers.below],
      queries: [above, ...layers.above],
      newestReads: layers.highest,
    },
    // Pass a missing state factory on unwrapped, so that `createNode` refuses it.
    guarded: (factory) => factory && guarded(factory),
  };
}
