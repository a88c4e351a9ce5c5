import { InvalidError, type Storage } from '@paxakos/core/contracts';
import { checkedMs, checkNames } from '@paxakos/core/plugin-kit';
import type { Registry, RegistryContentType } from 'prom-client';
import { writeTimes } from './timed-storage.ts';

/** The options of `metrics`. */
export interface MetricsOptions {
  /**
   * The registry of prom-client that gets the metrics. Several nodes can share one.
   * @defaultValue a new registry for each node
   */
  readonly registry?: Registry<RegistryContentType> | undefined;
  /**
   * Further labels for all series of the node. Nodes that share a registry and an id need different ones. In a series that has a label of the same
   * name, such as `kind`, `state` or `map`, the node's label gets the prefix `node_`.
   */
  readonly labels?: Readonly<Record<string, string>> | undefined;
  /**
   * The time for which a scrape waits for the other members, in milliseconds.
   * @defaultValue 500, plus two measured round trips
   */
  readonly waitMs?: number | undefined;
  /** The storage of the node, which must come from `timedStorage`. Without it, the node has no sync times. */
  readonly storage?: Storage | undefined;
  /** If you set `tuning.queuedBytesMax`, `tuning.openBytesMax` or the `queuedBytesMax` of `delegation`, pass the same values here. */
  readonly limits?: { readonly [Name in 'queuedBytesMax' | 'openBytesMax' | 'delegatedBytesMax']?: number | undefined };
}

/** The refused labels. Do not add to them, because programs may use any other name. The collector renames a label that conflicts with a metric's own. */
const ownLabels: readonly string[] = ['node_id', 'code', 'le', 'limit', 'outcome', 'peer', 'status', 'type'];

/** Throws an `InvalidError` if an option is unknown or invalid. */
export function checkOptions(options: MetricsOptions): void {
  checkNames('metrics', options, ['registry', 'labels', 'waitMs', 'storage', 'limits']);
  const { registry, labels = {}, waitMs, storage, limits = {} } = options;
  if (registry !== undefined && typeof registry?.registerMetric !== 'function')
    throw new InvalidError('metrics.registry', registry, 'pass a Registry of prom-client');
  if (waitMs !== undefined) checkedMs('metrics.waitMs', waitMs);
  if (storage !== undefined && !writeTimes.has(storage))
    throw new InvalidError('metrics.storage', storage, 'pass the result of timedStorage(), here and to the node');
  checkNames('metrics.limits', limits, ['queuedBytesMax', 'openBytesMax', 'delegatedBytesMax']);
  for (const [name, value] of Object.entries(limits))
    if (value !== undefined && !(typeof value === 'number' && value > 0))
      throw new InvalidError(name, value, 'pass a positive number of bytes');
  if (typeof labels !== 'object' || labels === null)
    throw new InvalidError('metrics.labels', labels, "pass an object such as { shard: 'eu' }");
  for (const [name, value] of Object.entries(labels)) {
    if (!/^[a-zA-Z]\w*$/.test(name) || ownLabels.includes(name))
      throw new InvalidError('metrics.labels', name, `use letters, digits and _, and none of ${ownLabels.join(', ')}`);
    if (typeof value !== 'string') throw new InvalidError(`metrics.labels.${name}`, value, 'pass a string');
  }
}
