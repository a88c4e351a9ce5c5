// Goal: in the example of elections, one of three nodes runs the job, and another one takes over. Method: real processes, on free
// ports.
import { until } from '@paxakos/testing';
import test from 'ava';
import { type Terminal, UserFolder } from './user-folder.ts';

test('job sample: one of three nodes runs the job, and another one takes over when it stops', async (t) => {
  const folder = await new UserFolder(t).save('job');
  const nodes = new Set(['a', 'b', 'c'].map((id) => folder.start('job', id)));
  const nextWriter = async (): Promise<Terminal> => {
    const find = (): Terminal | undefined => [...nodes].find(({ lines }) => lines.length > 0);
    await until('a node writes', () => find() !== undefined);
    t.regex(find()?.lines[0] ?? '', /^[abc] writes the report$/);
    return find() as Terminal;
  };
  const writer = await nextWriter();
  t.is(await writer.end('SIGTERM'), 0);
  nodes.delete(writer);
  t.not((await nextWriter()).lines[0], writer.lines[0]);
});
