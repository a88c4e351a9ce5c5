import { type DecorationHost, InvalidError, isPaxakosError } from '@paxakos/core/contracts';
import { WorkPauses } from '@paxakos/core/internal';
import type { InstalledRecipe, LocalLink, RecipeMetric } from '@paxakos/link';
import type { Recorder } from './client-records.ts';
import { Durations, longBounds } from './durations.ts';
import { type Family, families, type Sample, type Samples, single } from './families.ts';
import { Tally } from './tally.ts';

/** A scrape waits this many milliseconds for the gauge of a recipe. */
const gaugeMsMax = 1_000;

/** Returns the recipes that are installed on a node. It reads the hidden property that `LocalLink.of` uses too. */
export function recipesOf({ node }: DecorationHost): readonly InstalledRecipe[] {
  return (Reflect.get(node.members, Symbol.for('paxakos.link')) as LocalLink | undefined)?.recipes ?? [];
}

/** Returns the type and the help text of each metric of a recipe. Throws an `InvalidError` if one has the name of a built-in metric. */
export function familiesOf({ name, metrics }: InstalledRecipe): Readonly<Record<string, Family>> {
  const taken = Object.keys(metrics).find((metric) => Object.hasOwn(families, metric));
  if (taken !== undefined)
    throw new InvalidError(`a metric of the recipe ${name}`, taken, 'every node has it; choose another name');
  return Object.fromEntries(Object.entries(metrics).map(([metric, { type, help }]) => [metric, [type, help]]));
}

interface Instrument {
  readonly add?: Recorder;
  samples(): readonly Sample[] | Promise<readonly Sample[]>;
}

/** Returns the function that reads the metrics which a recipe declares. Adds its counters and histograms to `recorders`. */
export function meterRecipe(
  host: DecorationHost,
  recipe: InstalledRecipe,
  recorders: Map<string, Recorder>,
): () => Promise<Samples> {
  const instrumentOf = (name: string, metric: RecipeMetric): Instrument => {
    if (metric.type === 'gauge') return { samples: () => gaugeOf(host, recipe, name) };
    if (metric.type === 'histogram') {
      const durations = new Durations(longBounds);
      return { add: (sum, _, count) => durations.add(sum / count, count), samples: () => durations.samples() };
    }
    const { label } = metric;
    const values = label?.values ?? [''];
    const tally = new Tally(label?.name ?? '', values);
    return {
      add: (sum, value) => values.includes(value) && tally.add(value, sum),
      samples: () => (label === undefined ? single(tally.samples()[0]?.value) : tally.samples()),
    };
  };
  const instruments = new Map(
    Object.entries(recipe.metrics).map(([name, metric]) => [name, instrumentOf(name, metric)]),
  );
  for (const [name, { add }] of instruments) if (add !== undefined) recorders.set(name, add);
  recipe.recorders.push((name, amount, label = '') => instruments.get(name)?.add?.(amount, label, 1));
  return async () =>
    Object.fromEntries(
      await Promise.all(Array.from(instruments, async ([name, each]) => [name, await each.samples()])),
    );
}

async function gaugeOf(host: DecorationHost, recipe: InstalledRecipe, name: string): Promise<readonly Sample[]> {
  const pauses = new WorkPauses(host.clock);
  const reading = recipe.readGauge(name).then(single, (error: unknown) => {
    // Errors of the cluster are not reported here, because the node already reports outages.
    if (!isPaxakosError(error) || error.code === 'PAXAKOS_INVALID') host.reportError(`the gauge ${name}`, error);
    return [];
  });
  return Promise.race([reading, pauses.pause(gaugeMsMax).then(() => [])]).finally(() => pauses.end());
}
