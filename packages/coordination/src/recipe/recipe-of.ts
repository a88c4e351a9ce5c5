// The part of a recipe that needs none of the code of locks and maps.
import { optional, required } from '@paxakos/core/contracts';
import { checkDefinition } from './check-definition.ts';
import type { Recipe, RecipeDefinition } from './recipe.ts';

type AnyRecipe = Recipe<string, object>;

/** Returns the recipe of a definition. Throws an `InvalidError` if a field is unknown or invalid. */
export function recipeOf(
  definition: RecipeDefinition & { readonly inert?: unknown },
  ways: Pick<AnyRecipe, 'install' | 'onClient'>,
): AnyRecipe {
  checkDefinition(definition);
  const { name, stability = 'stable', inert = {}, locks, map } = definition;
  const needs = { clients: optional(), ...(locks && { locks: required() }), ...(map && { maps: required() }) };
  const hasMemberPart = (['services', 'metrics', 'list'] as const).some((part) => definition[part] !== undefined);
  return { hasMemberPart, contract: 1, name, stability, needs: needs as never, inert: inert as never, ...ways };
}
