import { format } from 'node:util';
import type { TestEnd } from './data-folder.ts';

/** Collects the warnings and errors of the console until the test ends. That test must be serial. */
export function printed(t: TestEnd): string[] {
  const lines: string[] = [];
  const { error, warn } = console;
  const note = (...parts: unknown[]): void => void lines.push(format(...parts));
  Object.assign(console, { error: note, warn: note });
  t.teardown(() => void Object.assign(console, { error, warn }));
  return lines;
}
