import { InvalidError, type PaxakosNode } from '@paxakos/core/contracts';
import type { Metric, Registry, RegistryContentType } from 'prom-client';
import { type Family, families, type Labels, type Samples } from './families.ts';

/** A node whose samples a registry shows. */
export interface Source {
  readonly node: Pick<PaxakosNode, 'status'>;
  readonly labels: Labels;
  read(): Promise<Samples>;
}

type AnyRegistry = Registry<RegistryContentType>;
type Reading = readonly (readonly [Labels, Samples])[];

const collectors = new WeakMap<AnyRegistry, Collector>();

/**
 * Adds the series of a node to a registry. A failed node keeps its series until another node registers with the same labels. A stopped node has
 * none.
 */
export function register(registry: AnyRegistry, source: Source): void {
  addFamilies(registry, families);
  collectors.get(registry)?.add(source);
}

export function addFamilies(registry: AnyRegistry, added: Readonly<Record<string, Family>>): void {
  const collector = collectors.getOrInsertComputed(registry, () => new Collector());
  for (const [family, declared] of Object.entries(added)) {
    const metric = collector.metricOf(family, declared);
    // Registering the same metric again does nothing. Restore its name first, because a scrape in OpenMetrics format cuts off `_total`.
    registry.registerMetric(Object.assign(metric, { name: `paxakos_${family}` }));
  }
}

/**
 * Returns the labels of a node together with those of one sample. If both have the same label, the node's label gets the prefix `node_`, repeatedly
 * if that name is taken too. Neither may be dropped, because two series could then have the same labels.
 */
function mergeLabels(ofNode: Labels, ofSample: Labels = {}): Labels {
  const merged: Record<string, string | number> = {};
  for (const [given, value] of Object.entries(ofNode)) {
    let name = given;
    if (Object.hasOwn(ofSample, name))
      while ([ofSample, ofNode, merged].some((labels) => Object.hasOwn(labels, name))) name = `node_${name}`;
    merged[name] = value;
  }
  return Object.assign(merged, ofSample);
}

/**
 * Collects the samples of all nodes that share one registry. A registry allows each metric name only once, so one metric object serves all these
 * nodes.
 */
class Collector {
  readonly #sources = new Map<string, Source>();
  readonly #metrics = new Map<string, Metric>();
  #reading: Promise<Reading> | undefined;

  add(source: Source): void {
    this.#prune();
    const key = JSON.stringify(Object.entries(source.labels).sort(([one], [other]) => (one < other ? -1 : 1)));
    const former = this.#sources.get(key);
    if (former !== undefined && former.node.status !== 'failed') {
      const remedy = 'stop that node, or give each node its own metrics.labels or its own registry';
      throw new InvalidError('metrics.registry', undefined, remedy, `already has a node with the labels ${key}`);
    }
    this.#sources.set(key, source);
  }

  #prune(): void {
    for (const [key, { node }] of this.#sources) if (node.status === 'stopped') this.#sources.delete(key);
  }

  metricOf(family: string, [type, help]: Family): Metric {
    const name = `paxakos_${family}`;
    const fields = { name, help, type, aggregator: 'sum' };
    const metric = {
      ...fields,
      reset(): void {},
      // Read `metric.name` at each scrape, because for the OpenMetrics format the registry changes the name of a counter.
      get: async (): Promise<object> => ({ ...fields, name: metric.name, values: await this.#valuesOf(family) }),
    };
    return this.#metrics.getOrInsert(family, metric as unknown as Metric);
  }

  async #valuesOf(family: string): Promise<readonly object[]> {
    // A registry reads all its metrics at the same time, so they share one reading of the nodes.
    this.#reading ??= this.#read().finally(() => {
      this.#reading = undefined;
    });
    return (await this.#reading).flatMap(([common, samples]) =>
      (samples[family as keyof Samples] ?? []).map(({ labels, suffix, value }) => ({
        labels: mergeLabels(common, labels),
        value,
        ...(suffix && { metricName: `paxakos_${family}${suffix}` }),
      })),
    );
  }

  #read(): Promise<Reading> {
    this.#prune();
    return Promise.all(
      [...this.#sources.values()].map(async (source) => [source.labels, await source.read()] as const),
    );
  }
}
