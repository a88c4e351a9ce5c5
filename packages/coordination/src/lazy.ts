// The functions that `paxakos` exports, in a form that loads the rest of this package only when a node or a client starts.
import { InvalidError } from '@paxakos/core/contracts';
import type { defineRecipe as defineLoaded } from './recipe/define-recipe.ts';
import type { RecipeDefinition } from './recipe/recipe.ts';
import { recipeOf } from './recipe/recipe-of.ts';

/**
 * Defines a feature that is built on locks and maps. `startReplica`, `startNode` and `connect` accept the result in `decorations`.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if a field is unknown or invalid.
 */
export const defineRecipe: typeof defineLoaded = ((definition: RecipeDefinition) =>
  recipeOf(definition, {
    install: async (host) =>
      (await import('./recipe/define-recipe.ts')).defineRecipe(definition as never).install(host as never),
    onClient(base) {
      if (base.apiOf !== undefined) return base.apiOf(definition);
      const remedy = 'install paxakos and @paxakos/client from one commit';
      throw new InvalidError('decorations', definition.name, remedy, 'needs a newer client');
    },
  })) as never;
