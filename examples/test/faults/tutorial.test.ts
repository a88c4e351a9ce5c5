// Goal: the tutorial leads to a tested service under pm2, with a backup and a restore. Method: save its programs, run its commands, and
// compare the answers in its comments. The folder has the packages already, so the test skips each `npm` command.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { livenessMs, until } from '@paxakos/testing';
import test from 'ava';
import { pm2Home } from './pm2-daemon.ts';
import { UserFolder } from './user-folder.ts';

const page = readFileSync(new URL('../../../../docs/tutorial.md', import.meta.url), 'utf8');

test('tutorial: its service passes its test, runs under pm2, and returns from a backup', async (t) => {
  const folder = new UserFolder(t);
  const env = pm2Home(join(folder.path, '.pm2'));
  t.teardown(() => folder.shell('npx pm2 kill', env).then(() => {}));
  const text = await folder.withFreePorts(page.replace(/(?<=-timeout )\d+/g, String(livenessMs)));
  for (const [, name = '', code = ''] of text.matchAll(/^<!-- sample: \S+\/(\S+) -->\n```ts\n(.*?)^```/gms))
    folder.write(name, code);

  const lines = [...text.matchAll(/^```sh\n(.*?)\n```/gms)].flatMap(([, block = '']) => block.split('\n'));
  const [answers, outputs] = [[] as string[], new Map<string, string>()];
  for (const line of lines.filter((each) => !/^(npm |node shared)/.test(each))) {
    const [, address, answer = ''] = /^curl -X POST (\S+) +# (.*)/.exec(line) ?? [];
    if (address === undefined) outputs.set(line, await folder.shell(line, env));
    else {
      const response = await fetch(`http://${address}`, { method: 'POST', headers: { connection: 'close' } });
      t.is(await response.text(), `${answer}\n`, line);
      answers.push(answer);
    }
    // A reader takes longer to type the next command than the job takes to run.
    const history = line.replace('trigger', 'history');
    if (history !== line)
      await until('the end of the run', async () => (await folder.shell(history)).includes('succe'));
  }
  t.is(answers.length, 6);
  t.regex(outputs.get('node --test dist/shop.test.js') ?? '', /pass 1\n/);
  t.regex(outputs.get('npx paxakos status --data data') ?? '', /^a +leader/m);
});
