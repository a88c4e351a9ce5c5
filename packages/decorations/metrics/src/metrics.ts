import { type Decoration, type Need, optional } from '@paxakos/core/contracts';
import { defineInternalDecoration } from '@paxakos/core/internal';
import { Registry, type RegistryContentType } from 'prom-client';
import { addFamilies, register } from './collector.ts';
import { checkOptions, type MetricsOptions } from './metrics-options.ts';
import { NodeMeter } from './node-meter.ts';
import { familiesOf, recipesOf } from './recipe-meter.ts';

/** The API of this decoration: `node.metrics`. */
export interface Metrics {
  /** Answer a scrape with `await registry.metrics()`, under the type `registry.contentType`. */
  readonly registry: Registry<RegistryContentType>;
}

/**
 * The decorations that `metrics` measures if they were added before it. Recipes, such as `schedules`, are measured even if they are added later.
 */
export type MetricsNeeds = Readonly<
  Record<'appendMeter' | 'delegation' | 'clients' | 'locks' | 'maps', Need<object, true>>
>;

/**
 * Creates a decoration that provides the Prometheus metrics of a node. Add it after the decorations that it should measure.
 *
 * @returns The decoration. Its API is `node.metrics`.
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is unknown or invalid.
 * @example
 * ```ts
 * const node = await createNode(options).with(metrics()).start();
 * response.end(await node.metrics.registry.metrics());
 * ```
 */
export function metrics(options: MetricsOptions = {}): Decoration<'metrics', Metrics, MetricsNeeds> {
  checkOptions(options);
  const any = optional<object>();
  return defineInternalDecoration()({
    name: 'metrics',
    needs: { appendMeter: any, delegation: any, clients: any, locks: any, maps: any },
    inert: { registry: options.registry ?? new Registry() },
    install(host): Metrics {
      const { registry = new Registry(), labels } = options;
      const { node } = host;
      const meter = new NodeMeter(host, options);
      register(registry, { node, labels: { node_id: node.id, ...labels }, read: () => meter.read() });
      // A recipe may be added after this decoration.
      host.onEvent('init', () => {
        for (const recipe of recipesOf(host))
          try {
            addFamilies(registry, familiesOf(recipe));
            meter.coordination.addRecipe(recipe);
          } catch (error) {
            host.reportError('recipes', error);
          }
      });
      return { registry };
    },
  });
}
