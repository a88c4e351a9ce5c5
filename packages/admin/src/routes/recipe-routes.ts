import { showText } from '@paxakos/core/contracts';
import { unlessAborted } from '@paxakos/core/plugin-kit';
import type { RecipeListAnswer, RecipesAnswer } from '../answers.ts';
import { longAnswerMs, noMajority } from '../cluster/admin-node.ts';
import { Refusal } from '../http/refusal.ts';
import type { Call, Route } from '../http/route.ts';
import { inTimeSlice } from '../http/time-slice.ts';
import { boundedPage } from './bounded-page.ts';
import { isStaleNow, rangeIn } from './listing-routes.ts';

async function listOf(call: Call): Promise<RecipeListAnswer> {
  const { fields, hasToken, node } = call;
  const name = fields.text('recipe');
  const { after, limit } = rangeIn(call);
  const list = node.recipes.find((recipe) => recipe.name === name)?.list;
  if (list === undefined) {
    const names = node.recipes.flatMap((recipe) => (recipe.list ? recipe.name : [])).join(', ');
    const remedy = names === '' ? 'start the node with that recipe' : `pass one of ${names}`;
    throw new Refusal('PAXAKOS_ADMIN_NOT_FOUND', `this node has no listing of ${showText(name)}`, remedy, 'none');
  }
  const isStale = await isStaleNow(call);
  const late = (): Error =>
    isStale
      ? noMajority({ details: [] })
      : new Refusal('PAXAKOS_ABORTED', `the listing of ${name} took more than 3 s`, 'pass a lower limit', 'none');
  const all = await node.within(longAnswerMs, call.signal, (signal) =>
    unlessAborted(
      inTimeSlice(signal, () => list({ after, limit: limit + 1, signal })),
      signal,
      late,
    ),
  );
  const page = boundedPage(all, limit, (item) => ({
    name: item.name,
    summary: item.summary,
    ...(hasToken && { value: item.value }),
  }));
  return { ...page, isStale };
}

export const recipeRoutes: readonly Route[] = [
  {
    method: 'GET',
    path: '/api/recipes',
    access: 'local',
    answer: async ({ node }): Promise<RecipesAnswer> => ({
      recipes: node.recipes.map(({ name, list }) => ({ name, hasListing: list !== undefined })),
    }),
  },
  { method: 'GET', path: '/api/recipes/list', access: 'local', fields: ['recipe', 'after', 'limit'], answer: listOf },
];
