// Goal: a long start says how far it is, and a short one says nothing. Method: a real directory, and a clock that the state's code moves on.
import { cpSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { type LogEntry, systemClock } from '@paxakos/core';
import { dataFolder } from '@paxakos/testing';
import test from 'ava';
import { startNode } from '../../src/index.ts';

type Note = LogEntry<'note', { text: string }, void>;

test('a long start logs its progress every five seconds, and its end', async (t) => {
  const folder = dataFolder(t);
  const lines: string[] = [];
  const note = ({ code }: { code?: string }, line: string) => void (code?.startsWith('longStart') && lines.push(line));
  const start = (name: string, applyMs: number) => {
    let now = 0;
    const create = () => ({
      apply(_note: Note): void {
        now += applyMs;
      },
      freeze: () => null,
    });
    return startNode({
      id: 'a',
      members: ['a'],
      transport: 'memory:',
      storage: join(folder, name),
      state: { create, thaw: create },
      snapshotEveryBytes: 2 ** 30,
      flags: { editGuard: false },
      logger: { warn: note, error: note },
      ...(name !== 'first' && { clock: { now: () => now, after: (ms, call) => systemClock.after(ms, call) } }),
    });
  };
  const first = await start('first', 0);
  for (let at = 0; at < 600; at += 1) await first.append({ id: `${at}`, type: 'note', text: 'x'.repeat(10_000) });
  const filter = (path: string) => statSync(path, { throwIfNoEntry: false })?.isDirectory() || path.endsWith('.seg');
  for (const name of ['quick', 'slow']) cpSync(join(folder, 'first'), join(folder, name), { recursive: true, filter });
  await first.stop();
  lines.length = 0;
  await (await start('quick', 1)).stop();
  t.deepEqual(lines, []);
  await (await start('slow', 50)).stop();
  t.is(lines.pop(), 'this node has started after 30 s');
  t.true(lines.length >= 2 && lines.length <= 6, lines.join('\n'));
  for (const line of lines)
    t.regex(line, /^this node is still starting after \d+ s: it replays its log, [1-6] of 6 MB so far$/);
});
