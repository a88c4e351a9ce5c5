import { InvalidError } from '@paxakos/core/contracts';
import { checkNames } from '@paxakos/core/plugin-kit';
import type { InstalledRecipe, RecipeMetric } from '@paxakos/link';
import { isReserved, type RecipeNames, reservedNames } from '../state/entries/reserved-names.ts';
import type { RecipeDefinition } from './recipe.ts';

const fields = ['name', 'stability', 'inert', 'locks', 'map', 'verbs', 'create', 'services', 'metrics', 'list'];
/** The names that a recipe cannot have, because every client has these properties. A node checks its own property names. */
const takenNames = 'id clusterId member status locks maps append health on stop then constructor'.split(' ');

const fits = (pattern: RegExp, text: unknown): boolean => typeof text === 'string' && pattern.test(text);

function check(field: string, value: unknown, isValid: boolean, remedy: string): void {
  if (!isValid) throw new InvalidError(`defineRecipe.${field}`, value, remedy);
}

/** Throws an `InvalidError` if a field of a recipe is unknown or invalid. */
export function checkDefinition(definition: RecipeDefinition): void {
  checkNames('defineRecipe', definition, fields);
  const { name, stability = 'stable', locks, map, metrics = {} } = definition;
  check('name', name, fits(/^[a-z][a-z\d]{0,63}$/i, name), 'pass up to 64 letters and digits');
  check('name', name, !takenNames.includes(name), 'every client has this property; pass another name');
  check('stability', stability, ['stable', 'experimental'].includes(stability), "pass 'stable' or 'experimental'");
  for (const field of ['create', 'services', 'list']) {
    const value: unknown = Reflect.get(definition, field);
    check(field, value, typeof value === 'function' || (value === undefined && field !== 'create'), 'pass a function');
  }
  const builtIn = (reservedNames as Readonly<Record<string, RecipeNames>>)[name];
  if (locks !== undefined) {
    checkNames('defineRecipe.locks', locks, ['prefix', 'accessOf']);
    const { prefix } = locks;
    check(
      'locks.prefix',
      prefix,
      fits(/^.{1,254}\/$/, prefix),
      "pass up to 255 characters that end in a slash, such as 'acme/jobs/'",
    );
    check(
      'locks.prefix',
      prefix,
      !isReserved(prefix) || prefix === builtIn?.locks?.prefix,
      'it is reserved; begin with a name of your own',
    );
  }
  if (map !== undefined) {
    checkNames('defineRecipe.map', map, ['name', 'accessOf']);
    check(
      'map.name',
      map.name,
      fits(/^(?!transaction$).{1,255}$/, map.name),
      "pass up to 255 characters, such as 'acme/jobs'",
    );
    check(
      'map.name',
      map.name,
      !isReserved(map.name) || map.name === builtIn?.map?.name,
      'it is reserved; begin with a name of your own',
    );
  }
  for (const [metric, declared] of Object.entries(metrics)) checkMetric(metric, declared);
}

function checkMetric(name: string, metric: RecipeMetric): void {
  const word = /^[a-z][a-z\d_]*$/;
  const field = `metrics.${name}`;
  check('metrics', name, fits(word, name), 'name each metric with small letters, digits and underscores');
  check(
    `${field}.type`,
    metric?.type,
    fits(/^(counter|gauge|histogram)$/, metric?.type),
    "pass 'counter', 'gauge' or 'histogram'",
  );
  check(`${field}.help`, metric.help, fits(/./, metric.help), 'pass a sentence');
  if (metric.type === 'gauge') check(`${field}.read`, undefined, typeof metric.read === 'function', 'pass a function');
  if (metric.type !== 'counter' || metric.label === undefined) return;
  const { label } = metric;
  check(
    `${field}.label`,
    label,
    fits(word, label?.name) && Array.isArray(label.values),
    'pass its name and all its values',
  );
}

/**
 * Throws an `InvalidError` if a recipe shares a lock prefix, a map or a metric with another one. Otherwise, permissions for one recipe would cover
 * both.
 */
export function checkNameConflicts(
  { name, locks, map, metrics = {} }: RecipeDefinition,
  others: readonly InstalledRecipe[],
): void {
  for (const { name: other, lockPrefix, mapName, metrics: taken } of others) {
    const remedy = `the recipes ${other} and ${name} both use it; remove one of them`;
    const overlaps =
      locks && lockPrefix && (locks.prefix.startsWith(lockPrefix) || lockPrefix.startsWith(locks.prefix));
    check('locks.prefix', locks?.prefix, !overlaps, remedy);
    check('map.name', mapName, map === undefined || map.name !== mapName, remedy);
    for (const metric of Object.keys(metrics)) check('metrics', metric, !Object.hasOwn(taken, metric), remedy);
  }
}
