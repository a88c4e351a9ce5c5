// Bugs in the link of a member, and in the rights to recipes.
import { mutantsOf } from './mutants-of.mjs';

const of = (file, tests, ...changes) => mutantsOf(`packages/${file}.ts`, changes, ['coordination', tests]);

export const recipeMutants = [
  ...mutantsOf(
    'packages/link/src/member/query-runner.ts',
    [['H26 a watch of a member shows a former holder after an ejection', 'isPatient && round < seenRound', 'false']],
    ['link', 'local-link'],
  ),
  ...of(
    'link/src/member/query-runner',
    'member-reads',

    ['H26 a watch of a member fails after an ejection', '!isPatient || ', 'true || '],
  ),
  ...of('link/src/member/local-link', 'member-reads', [
    'H26 a caller can change the value of a lock in the state',
    'copyOf(value) as Value',
    'value',
  ]),
  ...of(
    'coordination/src/recipe/define-recipe',
    'recipes',
    [
      'P14 a client reaches the data of a recipe without its operations',
      'clients?.interpret?.(meaningsOf(definition));',
      '',
    ],
    ['P14 two recipes share their locks or their map', 'checkNameConflicts(definition, link.recipes);', ''],
  ),
  ...of('coordination/src/shared/guard-entries', 'recipes', [
    'P14 a member without a built-in recipe does not protect its names',
    'Object.values(reservedNames)',
    '[]',
  ]),
];
