import type { RecipeListAnswer, RecipesAnswer } from '@paxakos/admin';
import type { Command } from 'commander';
import { print, tableOf } from '../terminal/output.ts';
import { addReadingCommand, type ConnectionArguments, connect } from './connection.ts';

/** Adds `paxakos recipes`. */
export function addRecipeCommands(program: Command): void {
  const recipes = program.command('recipes').description('Lists elections, presence and the recipes of plugins');
  addReadingCommand(recipes, 'list [RECIPE]', 'Lists the recipes of a member, or the items of one recipe')
    .option('--after <NAME>', 'lists only the items after this name')
    .action((recipe: string | undefined, given: ConnectionArguments) =>
      recipe === undefined ? printRecipes(given) : printItems(recipe, given),
    );
}

async function printRecipes(given: ConnectionArguments): Promise<void> {
  const answer = await (await connect(given)).get<RecipesAnswer>('/api/recipes');
  const rows = answer.recipes.map(({ name, hasListing }) => [name, hasListing ? 'yes' : 'no']);
  print(given, answer, tableOf([['NAME', 'LISTING'], ...rows]));
}

async function printItems(recipe: string, given: ConnectionArguments & { readonly after?: string }): Promise<void> {
  const { after } = given;
  const answer = await (await connect(given)).get<RecipeListAnswer>('/api/recipes/list', { recipe, after });
  const columns = [...new Set(answer.items.flatMap(({ summary }) => Object.keys(summary ?? {})))];
  const rows = answer.items.map(({ name, summary }) => [
    name,
    ...columns.map((column) => `${summary?.[column] ?? '-'}`),
  ]);
  print(given, answer, [
    ...tableOf([['NAME', ...columns.map((column) => column.toUpperCase())], ...rows]),
    ...(answer.hasMore ? ['there are more: pass the last name to --after'] : []),
    ...(answer.isStale ? ['no majority answers, so this list may be out of date'] : []),
  ]);
}
