// Goal: a shell reads each suggested command as the words that it was made of. Method: let bash print those words.
import { execFileSync } from 'node:child_process';
import test from 'ava';
import { escapeText } from '../src/index.ts';
import { shellCommand } from '../src/internal.ts';

const wordsOf = (operands: readonly string[], options?: readonly string[]): readonly string[] => {
  const line = escapeText(shellCommand(String.raw`printf '%s\0'`, operands, options));
  return execFileSync('bash', ['-c', line], { encoding: 'utf8' }).split('\0').slice(0, -1);
};

test('shellCommand: each name is one literal word, also after a message has escaped it', (t) => {
  const names = ['a', '', 'prices$usd', '$(echo x)', '`echo x`', "it's", 'a b', '*', '~', '{a,b}', '#', 'a;b', 'a\\n'];
  names.push('é', "two\nlines' $x \\", '\u200bab', '\u001b1', 'a=tcp://h:1');
  t.deepEqual(wordsOf(names), names);
});

test('shellCommand: an operand with a dash follows the options and --', (t) => {
  t.deepEqual(wordsOf(['a'], ['--state', 'failed']), ['a', '--state', 'failed']);
  t.deepEqual(wordsOf(['--force'], ['--state', 'failed']), ['--state', 'failed', '--', '--force']);
});
