// Goal: paxakos gives Zod's own result for every schema, and leaves no rejection unhandled. Method: each seed builds a schema twice from the
// constructors of Zod. Zod runs one, and paxakos the other. AVA fails a file that leaves a rejection unhandled.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { runSchema } from '@paxakos/schemas/internal';
import { seedCount, seeded } from '@paxakos/testing';
import test from 'ava';
import { type Zod, zodVersions } from '../zod-versions.ts';
import { type Builder, constructorsOf, type Recipe, recipes, type Sample } from './zod-recipes.ts';

type Mode = 'synchronous' | 'asynchronous' | 'failing';

const containers = /^(object|array|tuple|union|pipe|lazy|optional|_default|\w*[rR]ecord)$/;
const fails = (): never => {
  throw new Error('the service is down');
};

/** The number of calls of asynchronous functions of the application. */
let promises = 0;

function sampleOf(z: Zod, constructors: [string, Zod][], seed: number, mode: Mode): Sample {
  const all = constructors.filter(([name]) => mode !== 'synchronous' || name !== 'promise');
  const random = seeded(seed);
  const pick: Builder['pick'] = (...items) => items[Math.floor(random() * items.length)] as never;
  const own: Builder['own'] = (run) => {
    const later = async (...args: unknown[]) => {
      promises += 1;
      return run(...args);
    };
    if (mode === 'failing')
      return pick<unknown>(
        run,
        later,
        () => nextTurn(true),
        fails,
        async () => fails(),
      );
    return mode === 'synchronous' ? run : pick(run, later);
  };
  const refined: Builder['refined'] = (schema, isRecordKey) => {
    if (random() > 0.3) return schema;
    // Zod 4 throws for an asynchronous key of a record, and then leaves its own promises unhandled.
    const passes = isRecordKey && mode === 'asynchronous' ? Boolean : own((value) => value !== 1);
    return refined(schema.refine?.(passes) ?? schema.check(z.refine(passes)), isRecordKey);
  };
  const build = (depth: number): Sample => {
    if (depth === 4) return [refined(z.string()), () => 'a'];
    const choices = depth === 0 || random() < 0.4 ? all.filter(([name]) => containers.test(name)) : all;
    // The second level takes the constructors in order, so that a run uses each of them.
    const [name, make] = depth === 1 ? (all[seed % all.length] as [string, Zod]) : pick(...choices);
    const [schema, value] = (recipes[name] as Recipe)(make, { z, pick, own, refined, inner: () => build(depth + 1) });
    // Zod 3 offers these wrappers only as methods.
    const method = random() < 0.15 ? pick('default', 'catch', 'brand', 'readonly') : 'none';
    return [
      refined(schema[method]?.('a') ?? schema),
      () => (random() < 0.05 ? pick<unknown>(undefined, 1, 'a', {}) : value()),
    ];
  };
  return build(pick(0, 0, 1));
}

async function outcomeOf(run: () => Zod): Promise<object> {
  try {
    const { data, error, value = data, issues = error?.issues } = await run();
    // The issues of a union in Zod 3 contain errors, each with functions of its own.
    return issues === undefined
      ? { value }
      : { issues: JSON.stringify(issues, (_, item) => (typeof item === 'bigint' ? `${item}n` : item)) };
  } catch (error) {
    return { error: String(error) };
  }
}

for (const [version, z] of zodVersions) {
  const all = constructorsOf(z);
  const seeds = seedCount(5_000, 400);

  test(`H118: the generator knows each constructor of ${version}`, (t) => {
    t.deepEqual(
      all.map(([name]) => name).filter((name) => !Object.hasOwn(recipes, name)),
      [],
    );
  });

  for (const mode of ['synchronous', 'asynchronous'] as const)
    test.serial(`H118: generated ${mode} schemas have the results of ${version}`, async (t) => {
      let accepted = 0;
      for (let seed = 1; seed <= seeds; seed += 1) {
        const [[ours, ourValue], [theirs, theirValue]] = [sampleOf(z, all, seed, mode), sampleOf(z, all, seed, mode)];
        for (const isAsync of [false, false, false, true]) {
          let result: unknown;
          const before = promises;
          const actual = await outcomeOf(() => {
            result = runSchema(ours, ourValue(), isAsync);
            return result;
          });
          // Zod's two methods differ in details, such as the order of the issues. Only `safeParseAsync` is right for a value that has met a promise.
          const awaits = result instanceof Promise || promises > before;
          const expected = await outcomeOf(() => theirs[awaits ? 'safeParseAsync' : 'safeParse'](theirValue()));
          // If the variants of a union share a recursive schema, Zod 4.5 and 4.6 may resolve to an object that they are still filling.
          if (!isDeepStrictEqual(actual, expected)) await nextTurn();
          if (!isDeepStrictEqual(actual, expected)) t.deepEqual(actual, expected, `seed ${seed}`);
          if ('value' in expected) accepted += 1;
        }
      }
      t.true(accepted > seeds, 'over a quarter of the values are valid');
    });

  test.serial(`H118: generated schemas of ${version} leave no rejection unhandled`, async (t) => {
    let failures = 0;
    for (let seed = 1; seed <= seeds; seed += 1) {
      const [schema, value] = sampleOf(z, all, seed, 'failing');
      for (const isAsync of [false, true])
        if ('error' in (await outcomeOf(() => runSchema(schema, value(), isAsync)))) failures += 1;
      await nextTurn();
    }
    t.true(failures > seeds / 4);
  });
}
