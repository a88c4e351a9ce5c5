// Goal: a state that cannot be encoded is reported with the value and its path, and blames no function that the user never wrote. Method:
// read the log of a node with the default features.
import type { LogEntry } from '@paxakos/core';
import { until } from '@paxakos/testing';
import test from 'ava';
import { startNode } from '../src/index.ts';

for (const fillers of [0, 5_000])
  test(`the log names a Date in the state and its path, after ${fillers} other values`, async (t) => {
    const lines: string[] = [];
    const note = (_fields: object, line: string): void => void lines.push(line);
    const frozen = { fillers: Array.from({ length: fillers }, () => 'x'.repeat(100)), orders: [{ at: new Date(0) }] };
    const create = () => ({ apply(_entry: LogEntry<'any'>) {}, freeze: () => frozen });
    const node = await startNode({
      id: 'a',
      members: ['a'],
      transport: `memory:unfrozen-${fillers}`,
      storage: false,
      state: { create, thaw: create },
      features: { verify: { intervalMs: 10 } },
      logger: { warn: note, error: note },
    });
    t.teardown(() => node.stop());
    await node.append({ id: 'first', type: 'any' });
    const found = (): string | undefined => lines.find((line) => line.includes('could not be frozen'));
    await until('the line', () => found() !== undefined);
    t.regex(found() ?? '', /neither store snapshots .* Cause: value\.orders\[0\]\.at is an object: .*no Date$/);
    t.notRegex(lines.join(), /digest|Correct the function/);
  });
