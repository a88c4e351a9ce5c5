// Goal: a replica shows a loop that fails in the thread of its member. Method: a real replica, whose member module has such a decoration.
import { dataFolder, until } from '@paxakos/testing';
import test from 'ava';
import { startReplica } from '../../src/index.ts';

test('startReplica: a failing poll is in the log and in health', async (t) => {
  const lines: string[] = [];
  const note = (_: object, line: string): void => void lines.push(line);
  const member = new URL('../ended-loop.js', import.meta.url);
  const replica = await startReplica({ member, storage: dataFolder(t), logger: { warn: note, error: note } });
  t.teardown(() => replica.stop());
  await until('the problem', async () => (await replica.health()).details.some(({ code }) => code === 'loopEnded'));
  t.regex(lines.join('\n'), /audit: poll.*Error: boom/);
});
