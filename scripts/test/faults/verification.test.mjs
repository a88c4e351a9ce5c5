// Goal: `npm run verify` repeats exactly the tasks that have not passed on the present content. Method: small tasks in a real repository.
import { execFileSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { dataFolder } from '@paxakos/testing';
import test from 'ava';
import { changedSince } from '../../mutants/changed-since.mjs';
import { Verification } from '../../verify/verification.mjs';

/** The tasks `a` and `b` read the files whose names begin with theirs, and fail if their own file says `bug`. */
function project(t) {
  const repository = dataFolder(t);
  const git = (...args) => execFileSync('git', args, { cwd: repository, encoding: 'utf8' }).trim();
  const write = (name, text) => writeFileSync(join(repository, name), text);
  git('init', '--quiet');
  for (const [name, text] of Object.entries({ '.gitignore': '.tools', a: '', b: '' })) write(name, text);
  const lines = [];
  async function verify(during = () => {}) {
    const [ran, interruption] = [[], new AbortController()];
    const taskOf = (name) => ({
      name,
      lane: name,
      inputs: (path) => path.startsWith(name),
      async run() {
        ran.push(name);
        during(name, interruption);
        return {
          passed: 2,
          skips: ['rare'],
          problems: readFileSync(join(repository, name), 'utf8').match(/bug/g) ?? [],
        };
      },
    });
    const stages = [{ atOnce: 1, tasks: ['a', 'b'].map(taskOf) }];
    const passes = await new Verification(stages, { repository, print: (line) => lines.push(line) }).run(
      interruption.signal,
    );
    return { passes, ran: ran.join(), totals: lines.at(-1) };
  }
  return { repository, git, lines, write, verify };
}

test('verify: goes on after a failure, repeats only the failed task, and counts remembered results', async (t) => {
  const { write, verify } = project(t);
  write('a', 'bug');
  t.deepEqual(await verify(), { passes: false, ran: 'a,b', totals: '4 passed, 1 failed, 2 skipped' });
  t.like(await verify(), { passes: false, ran: 'a' });
  write('a', 'mended');
  t.like(await verify(), { passes: true, ran: 'a' });
  t.deepEqual(await verify(), { passes: true, ran: '', totals: '4 passed, 0 failed, 2 skipped' });
});

test('verify: repeats a task if an input is edited, added or deleted, but not once the edit is undone', async (t) => {
  const { repository, write, verify } = project(t);
  await verify();
  write('b', 'bug');
  t.like(await verify(), { passes: false, ran: 'b' });
  write('b', '');
  t.like(await verify(), { passes: true, ran: '' });
  write('b2', '');
  t.like(await verify(), { passes: true, ran: 'b' });
  rmSync(join(repository, 'a'));
  t.like(await verify(), { passes: false, ran: 'a' });
});

test('verify: resumes with the task that was interrupted', async (t) => {
  const { verify } = project(t);
  t.like(await verify((name, interruption) => name === 'b' && interruption.abort()), { passes: false });
  t.like(await verify(), { passes: true, ran: 'b' });
});

test('verify: neither passes nor remembers a task whose files are edited during the run', async (t) => {
  const { write, verify } = project(t);
  write('a', 'bug');
  t.like(await verify(() => write('a', 'mended')), { passes: false });
  write('a', 'bug');
  t.like(await verify(), { passes: false, ran: 'a' });
  write('a', 'mended');
  t.like(await verify(() => write('b', 'bug')), { passes: false, ran: 'a' });
});

test('verify: shows the failure of a task whose files are edited during the run', async (t) => {
  const { lines, write, verify } = project(t);
  await verify(() => write('a', 'bug'));
  t.regex(lines.join('\n'), /FAILED a: see .*\nbug\n.*stays open, because its files were edited: a\n/);
});

test('changedSince: lists edited and new files, and notices a missing commit', (t) => {
  const { repository, git, write } = project(t);
  git('add', '--all');
  const tree = git('write-tree');
  for (const name of ['a', 'ä new']) write(name, 'text');
  t.deepEqual(changedSince(repository, tree), ['a', 'ä new']);
  t.is(changedSince(repository, '01234567'), undefined);
});
