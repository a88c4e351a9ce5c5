/** What `StateMap` and `BytesMap` report to `MapCheck`. `hasMaps` is true once the process has created a map. `current` collects the iterated maps. */
export const mapReads: { hasMaps: boolean; current?: Set<object> | undefined } = { hasMaps: false };
