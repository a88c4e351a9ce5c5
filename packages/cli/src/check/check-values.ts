import { thrownText } from '@paxakos/core/internal';
import { issuesText, validateWith } from '@paxakos/schemas/internal';
import { showText } from '@paxakos/settings';
import type { ClusterMap, KeyValue } from 'paxakos';

interface Schema {
  readonly '~standard': { validate(value: unknown): Outcome | Promise<Outcome> };
}

interface Outcome {
  readonly issues?: readonly { readonly message: string; readonly path?: readonly unknown[] }[] | undefined;
}

const pageLength = 256;
const namedMax = 3;

/** Validates the stored values. Returns a problem for each map with invalid values, and a note for each empty map, whose name may be mistyped. */
export async function checkValues(maps: object, schemas: object): Promise<{ problems: string[]; notes: string[] }> {
  const problems: string[] = [];
  const notes: string[] = [];
  for (const [name, schema] of Object.entries(schemas) as [string, true | Schema][]) {
    if (schema === true) continue;
    const map: ClusterMap = Reflect.get(maps, name);
    if ((await map.entries({ limit: 1, consistency: 'stale' })).length === 0)
      notes.push(`the map ${showText(name)} has no keys, so its schema has checked nothing`);
    const problem = await problemOf(name, map, schema);
    if (problem !== undefined) problems.push(problem);
  }
  return { problems, notes };
}

async function problemOf(name: string, map: ClusterMap, schema: Schema): Promise<string | undefined> {
  const first: string[] = [];
  let [count, refused] = [0, 0];
  for (let after: string | undefined = ''; after !== undefined;) {
    const page: readonly KeyValue<unknown>[] = await map.entries({ after, limit: pageLength, consistency: 'stale' });
    for (const item of page) {
      const reason = await refusalOf(schema, item.value);
      if (reason !== undefined && ++refused <= namedMax) first.push(`${showText(item.key)} (${showText(reason)})`);
    }
    count += page.length;
    after = page.at(-1)?.key;
  }
  if (refused === 0) return undefined;
  const remedy =
    'Let the schema accept what it has stored, for example with a default, or set these values again first. A schema that converts its input must accept its own output too';
  return `the schema of map ${showText(name)} refuses ${refused} of ${count} stored values, such as ${first.join(', ')}. ${remedy}`;
}

async function refusalOf(schema: Schema, value: unknown): Promise<string | undefined> {
  try {
    const { issues } = await validateWith(schema, value);
    if (issues === undefined) return undefined;
    return issuesText(issues.slice(0, 1)) || 'refused';
  } catch (error) {
    return thrownText(error);
  }
}
