/** The layers of a member's decorations, from the bottom up. A call passes the layers from the top down, and a layer can use those below it. */
const layers = [
  // Decides whether a read may be stale, whichever layer makes that read.
  'standIn',
  // Switches the state to a new version of the member module.
  'versionSwitch',
  // The features up to `delegation`, which keep the cluster running.
  'protocol',
  'appendOrder',
  'appendMeter',
  // Checks types and schemas. It must lie below each layer through which clients and other decorations append.
  'entryChecks',
  'clients',
  // Locks, elections, maps, schedules and presence.
  'coordination',
  // Records the entry types and versions in use, for which it needs the maps, and answers queries.
  'queries',
  // Collects the figures of the layers below.
  'metrics',
  'tracing',
  // The option `decorations`.
  'application',
  'logging',
  'admin',
  // Gives the application's reads the newest version of the state.
  'newestReads',
  'editGuard',
] as const;

export type LayerName = (typeof layers)[number];

/** The decorations of each of the layers `Name`. */
export type Layers<Name extends LayerName> = Readonly<Record<Name, readonly object[] | undefined>>;

/** Returns the decorations of all layers in the order in which they must be added. */
export function stackOf(given: Layers<LayerName>): readonly { readonly name: string }[] {
  return layers.flatMap((name) => given[name] ?? []) as { readonly name: string }[];
}
