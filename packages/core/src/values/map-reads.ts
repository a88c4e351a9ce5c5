/**
 * What `StateMap` and `BytesMap` report to `MapCheck`. `hasMaps` is true once the process has created a map. While a codec runs, `current` collects
 * the maps that it iterates. `originals` has the map from which each copy for a snapshot was made.
 */
export const mapReads: { hasMaps: boolean; current?: Set<object> | undefined; originals: WeakMap<object, object> } = {
  hasMaps: false,
  originals: new WeakMap(),
};
