import { InvalidError, type Storage, type Tuning } from '@paxakos/core';
import { checkNames } from '@paxakos/core/plugin-kit';
import { packageOf } from '../packages/package-of.ts';
import type { Features } from './features.ts';
import type { Layers } from './layers.ts';
import type { FeatureDecoration } from './load-features.ts';

/** The part of a `Registry` of prom-client that serves a scrape. */
export interface MetricsRegistry {
  readonly contentType: string;
  metrics(): Promise<string>;
}

/** The `metrics` option. The README of `@paxakos/metrics` describes its fields. */
export type MetricsOption =
  | boolean
  | undefined
  | {
      readonly registry?: MetricsRegistry;
      readonly labels?: Readonly<Record<string, string>>;
      readonly waitMs?: number;
    };

/** The `tracing` option. `tracerProvider` replaces the global provider of OpenTelemetry. */
export type TracingOption =
  boolean | undefined | { readonly tracerProvider?: { getTracer(name: string, version?: string): unknown } };

/** The API that the `metrics` option adds to a node. */
export type MetricsApi<M> = [M] extends [false | undefined]
  ? unknown
  : [M] extends [true | object]
    ? { readonly metrics: { readonly registry: MetricsRegistry } }
    : { readonly metrics?: { readonly registry: MetricsRegistry } };

/** The other options of the node that concern its metrics. */
interface MeasuredOptions {
  readonly cluster?: string | undefined;
  readonly features: Features;
  readonly storage: Storage | false | undefined;
  readonly tuning?: Partial<Tuning> | undefined;
}

/** The decorations for the metrics, and the storage that the node must use. */
interface LoadedMetrics {
  readonly layers: Layers<'appendMeter' | 'metrics'>;
  readonly storage: Storage | false | undefined;
}

/** Loads `@paxakos/metrics`, unless the option is off. `carried` is the copy of that package inside `@paxakos/admin`, and is preferred. */
export async function loadMetrics(
  option: MetricsOption,
  node: MeasuredOptions,
  carried?: object,
): Promise<LoadedMetrics> {
  const options = optionsOf('metrics', option);
  if (options === undefined) return { layers: { appendMeter: [], metrics: [] }, storage: node.storage };
  checkNames('metrics', options, ['registry', 'labels', 'waitMs']);
  const { appendMeter, metrics, timedStorage } = (carried ??
    (await packageOf('metrics'))) as typeof import('@paxakos/metrics');
  // Do not throw for an invalid storage or tuning here, because `createNode` refuses them with a better message.
  const storage =
    typeof (node.storage as Storage)?.append === 'function' ? timedStorage(node.storage as Storage) : undefined;
  const { delegation } = node.features ?? {};
  const limits = {
    queuedBytesMax: node.tuning?.queuedBytesMax,
    openBytesMax: node.tuning?.openBytesMax,
    delegatedBytesMax: typeof delegation === 'object' ? delegation?.queuedBytesMax : undefined,
  };
  const { labels: given = {} } = options as { readonly labels?: unknown };
  const isNamed = typeof node.cluster === 'string' && typeof given === 'object';
  const labels = isNamed ? { cluster_name: node.cluster, ...given } : given;
  const decoration = metrics({ ...options, labels, limits, storage } as Parameters<typeof metrics>[0]);
  return { layers: { appendMeter: [appendMeter()], metrics: [decoration] }, storage: storage ?? node.storage };
}

/** The loaded tracing: `decoration` traces a member, and `trace` instruments a client. */
interface LoadedTracing {
  readonly decoration: FeatureDecoration;
  trace(client: object): void;
}

/** Loads `@paxakos/tracing`, and checks its options, unless the option is off. */
export async function loadTracing(option: TracingOption): Promise<LoadedTracing | undefined> {
  const options = optionsOf('tracing', option);
  if (options === undefined) return undefined;
  const { traceClient, tracing } = (await packageOf('tracing')) as typeof import('@paxakos/tracing');
  return { decoration: tracing(options) as never, trace: (client) => traceClient(client as never, options) };
}

function optionsOf(name: string, option: unknown): object | undefined {
  if (option === undefined || option === false) return undefined;
  if (option === true) return {};
  if (typeof option === 'object' && option !== null) return option;
  throw new InvalidError(name, option, 'pass true, false, or its options');
}
