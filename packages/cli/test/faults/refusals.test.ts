// Goal: the program rejects invalid arguments and unusable files with a helpful message. Method: run the program.
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { dataFolder, livenessMs } from '@paxakos/testing';
import test from 'ava';
import { program } from '../demo-run.ts';

test('command line: prints help, and reports unknown commands, unknown options and invalid values', (t) => {
  const cli = (...args: string[]) => {
    const { status, stdout, stderr } = spawnSync(process.execPath, [program, ...args], { encoding: 'utf8' });
    return { status, stdout, stderr };
  };
  t.like(cli('--help'), { status: 0, stderr: '' });
  t.regex(cli('--help').stdout, / demo +Runs three nodes/);
  t.regex(cli('demo', '--help').stdout, /--input <FILE>/);
  t.regex(cli('--version').stdout, /^\d+\.\d+\.\d+\n$/);
  t.like(cli(), { status: 2 });
  t.like(cli('frobnicate'), { status: 2, stderr: 'paxakos: unknown command frobnicate: see paxakos --help\n' });
  t.like(cli('demo', '--onec'), { status: 2, stderr: 'paxakos: unknown option --onec: see paxakos --help\n' });
  t.like(cli('demo', '--operations', 'many'), { status: 2 });
  t.like(cli('demo', '--once', '--input', '/nonexistent/file'), { status: 1 });
  t.regex(cli('demo', '--input', '/nonexistent/file').stderr, /cannot read \/nonexistent\/file: ENOENT/);
  for (const url of ['nonsense', 'localhost:4000']) t.like(cli('status', '--url', url), { status: 2 });
  t.regex(cli('status', '--url', 'nonsense').stderr, /--url is nonsense: use the URL of a node/);
  t.like(cli('status', '--url', 'http://127.0.0.1:1'), { status: 1, stdout: 'http://127.0.0.1:1  unreachable\n' });
});

test('command line: reports an unusable data directory or input, along with the error code and the remedy', (t) => {
  const cli = (...args: string[]) => {
    const { status, stderr } = spawnSync(process.execPath, [program, ...args], {
      encoding: 'utf8',
      timeout: livenessMs,
    });
    t.is(status, 1, args.join(' '));
    t.is(stderr.trimEnd().split('\n').length, 1, stderr);
    return stderr;
  };
  const folder = dataFolder(t);
  const file = join(folder, 'file');
  writeFileSync(file, '');
  const remedy = 'choose a directory that you can create or write to';
  t.is(
    cli('demo', '--data', file),
    `paxakos demo: --data ${file} cannot be used (ENOTDIR: ${file} is not a directory): ${remedy}\n`,
  );
  t.regex(cli('demo', '--data', join(file, 'below')), /--data .* cannot be used \(ENOTDIR: .*\): choose/);
  t.regex(cli('status', '--data', file), /--data .* cannot be used \(ENOTDIR: .*\): choose/);
  mkdirSync(join(folder, 'data', 'acknowledged.jsonl'), { recursive: true });
  t.regex(cli('demo', '--data', join(folder, 'data')), /--data .* cannot be used \(EISDIR: .*\): choose/);
  t.regex(cli('demo', '--data', folder, '--input', folder), /--input: cannot read .*: EISDIR; use a file/);
  if (process.platform !== 'linux') return;
  t.regex(cli('demo', '--data', '/proc/x/y'), /--data \/proc\/x\/y cannot be used \(ENOENT: .*\): choose/);
  t.regex(cli('demo', '--data', folder, '--input', '/proc/self/mem'), /cannot read \/proc\/self\/mem: EIO; use/);
});
