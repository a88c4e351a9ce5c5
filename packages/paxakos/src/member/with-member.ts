// Joins a member definition with the options of a node, a replica or a client.
import type { Authorize } from '@paxakos/client';
import { InvalidError, jsonCodec } from '@paxakos/core';
import type { Features } from '../preset/features.ts';
import { type DefinedMember, definedKey, isRecipe } from './member-definition.ts';
import { chainOf } from './member-versions.ts';

/** The options of a node, a replica or a client that a member definition can also set. */
interface Joinable {
  readonly maps?: object | undefined;
  readonly jobs?: object | undefined;
  readonly decorations?: readonly object[];
  readonly features?: object;
  readonly codec?: object;
}

/** Merges the options with the fields of the definition. Throws if both set a field to different values, because either could be meant. */
function joined<Fields extends object>(prefix: string, given: Fields | undefined, defined: object | undefined): Fields {
  const all: Record<string, unknown> = { ...given };
  for (const [name, value] of Object.entries(defined ?? {})) {
    if (value === undefined) continue;
    if (all[name] !== undefined && all[name] !== value)
      throw new InvalidError(prefix + name, undefined, 'remove one of the two', 'is also set in defineMember()');
    all[name] = value;
  }
  return all as Fields;
}

function joinedShared<Options extends Joinable>(
  options: Options,
  { maps, jobs, codec, [definedKey]: ofModule }: DefinedMember,
  added: readonly object[],
): Options {
  const { decorations = [] } = options;
  if (!Array.isArray(decorations)) throw new InvalidError('decorations', decorations, 'pass an array of decorations');
  return {
    ...joined('', options, { codec }),
    ...((options.codec ?? codec) === undefined && ofModule.jsonCodec !== jsonCodec && { codec: ofModule.jsonCodec }),
    ...(maps !== undefined && { maps: joined('maps.', options.maps, maps) }),
    ...(jobs !== undefined && { jobs: joined('jobs.', options.jobs, jobs) }),
    ...(added.length > 0 && { decorations: [...new Set([...added, ...decorations])] }),
  };
}

/** Returns an `authorize` that delegates to the `authorize` of the version in force. */
function authorizeOf(definition: DefinedMember, running: NonNullable<DefinedMember['running']>): Authorize | undefined {
  const chain = chainOf(definition);
  if (chain.length === 1 || chain.every(({ authorize }) => authorize === undefined)) return definition.authorize;
  return (request, explain) =>
    running.inForce?.((inForce, state) => {
      const found = chain.find(({ version = 1 }) => version === inForce);
      if (found === undefined) return false;
      return found.authorize === undefined || found.authorize(request, explain, state);
    }) ?? false;
}

/** Returns the options of a node, merged with the parts of its member definition. Calling it again on its own result changes nothing. */
export function withMember<Options extends Joinable>(
  options: Options,
  definition: DefinedMember,
): Options & { readonly member: DefinedMember } {
  if (definition.running !== undefined) return { ...options, member: definition };
  const running = {};
  const authorize = authorizeOf(definition, running);
  const { state, schemas, transport, version, entryVersions, decorations = [] } = definition;
  const features = joined<Features<never>>('features.', options.features, definition.features);
  const { clients = true } = features;
  const guarded = authorize && clients && { clients: joined('', clients === true ? {} : clients, { authorize }) };
  return {
    ...joined('', joinedShared(options, definition, decorations), {
      state,
      schemas,
      transport,
      version,
      entryVersions,
    }),
    ...((definition.features ?? authorize) !== undefined && { features: { ...features, ...guarded } }),
    member: { ...definition, running },
  };
}

/** Returns the options of a client with the codec, the maps, the jobs and the recipes of a definition. */
export function withMemberOnClient<Options extends Joinable>(options: Options, definition: DefinedMember): Options {
  return joinedShared(options, definition, (definition.decorations ?? []).filter(isRecipe));
}
