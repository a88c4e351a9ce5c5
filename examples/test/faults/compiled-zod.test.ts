// Goal: an application that imports `zod/compile` keeps its schemas, wherever paxakos runs them. Method: a real program, because the import
// changes Zod for the whole process, and because an unhandled rejection ends it.
import test from 'ava';
import { UserFolder } from './user-folder.ts';

const member = `import 'zod/compile';
import { applyWith, defineMember } from 'paxakos';
import { z } from 'zod';

const lookUp = (name) => (name === 'down' ? Promise.reject(new Error('the service is down')) : true);
export const user = z.object({ name: z.string().refine(lookUp).refine(lookUp) });
const names = (all = []) => ({ apply: applyWith({ add: ({ name }) => all.push(name) }), freeze: () => [...all] });
export const member = defineMember({ state: { create: names, thaw: names }, schemas: { add: user } });`;

const program = `import { user } from './member.js';
import { startReplica } from 'paxakos';

const replica = await startReplica({ storage: 'data', member: new URL('member.js', import.meta.url), maps: { users: user }, schedules: true });
const outcomeOf = (call) => call.then(() => 'ok', (error) => error.message);
const jobOf = async (name) => {
  await replica.schedules.plan('greet', name, { data: { name } });
  for (let job; (job = await replica.schedules.job('greet', name)); await new Promise((resolve) => setTimeout(resolve, 10)))
    if (job.error) throw new Error(job.error);
};
replica.schedules.handle('greet', () => {}, { schema: user }).catch(() => {});
const entrances = {
  map: (name) => replica.maps.users.set(name, { name }),
  entry: (name) => replica.append({ id: name, type: 'add', name }),
  job: jobOf,
};
for (const [entrance, run] of Object.entries(entrances))
  for (const name of ['ada', 'down', 'bob']) {
    const outcome = (await outcomeOf(run(name))).replace(/.*(the service is down).*/s, '$1');
    console.log(entrance, outcome, user.safeParse({ name: 'eve' }).success, user.safeParse({}).success);
  }
await replica.stop();`;

/** Shares a part with the application's schema, and runs that schema before it rejects. */
const checked = `import { z } from 'zod';
import { user } from './member.js';

const isDown = ({ name }) => user.safeParse({ name }).success && Promise.reject(new Error('the service is down'));
export const maps = { users: z.object({ name: user.shape.name }).refine(isDown).refine(isDown) };`;

test('H118: with zod/compile, maps, entries, jobs and check leave a schema working, and outlast its rejections', async (t) => {
  const folder = new UserFolder(t);
  for (const [name, text] of Object.entries({ member, program, checked })) folder.write(`${name}.js`, text);
  const expected = ['map', 'entry', 'job'].flatMap((entrance) =>
    ['ok', 'the service is down', 'ok'].map((outcome) => `${entrance} ${outcome} true false`),
  );
  t.deepEqual((await folder.shell('node program.js')).trim().split('\n'), expected);
  t.regex(
    await folder.shell('npx paxakos check --schemas checked.js --member member.js --data data || true'),
    /refuses 2 of 2 stored values, such as "ada" \("Error: the service is down"\)/,
  );
});
