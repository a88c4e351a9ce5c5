// Goal: a change of the members survives one more failure, and a change for the worse shows in a diff. Method: play each story with each failure
// on a virtual clock, and compare the outcomes with the stored table. CI plays two stories. `PAXAKOS_GOLDEN=update` plays all, and writes the table.
import { readFileSync, writeFileSync } from 'node:fs';
import { isVerifying } from '@paxakos/testing';
import test from 'ava';
import { type Outcome, play } from '../changes/play.ts';
import { type Failure, failuresOf, type Story, stories } from '../changes/stories.ts';

const path = 'test/changes/table.txt';
const isUpdating = process.env['PAXAKOS_GOLDEN'] === 'update';
const inCi = ['a: add n, which cannot get the state', 'a b c, b is dead: replace b by n'];

const line = (label: string, cells: readonly (number | string)[], codes: string): string =>
  `  ${label.padEnd(22)}${cells.map((cell) => String(cell).padStart(11)).join('')}  ${codes}`.trimEnd();

const blocks = [line('', ['call', 'running', 'commits', 'stall ms'], 'health')];

function lineOf(label: string, { call, commits, listed, problems, running, stallMs }: Outcome): string {
  const codes = [...new Set(problems.map(({ code }) => code))].sort().join(' ');
  return line(label, [call, `${running} of ${listed}`, commits, commits === 'yes' ? stallMs.toFixed(0) : '-'], codes);
}

/** Returns true for the cases that "A voter dies during a change" in docs/reference/members.md lists. They may need the remedy of `health()`. */
function needsOperator({ founders, isStranded, newcomers, startsFirst, title }: Story, failure?: Failure): boolean {
  if (failure?.kind !== 'dies' || failure.phase === 'later') return false;
  const startsTooLate = !startsFirst && ['called', 'listed', 'resolved'].includes(failure.phase);
  const isForced = title.includes('force') && failure.phase !== 'voting';
  const raisesMajority = newcomers.length === 2 && founders.length % 2 === 1;
  return startsTooLate || isForced || raisesMajority || isStranded === true;
}

for (const story of stories.filter(({ title }) => isVerifying || isUpdating || inCi.includes(title)))
  test.serial(`P10: a change survives one more failure: ${story.title}`, async (t) => {
    const lines = [story.title];
    const flaws: string[] = [];
    for (const failure of [undefined, ...failuresOf(story)]) {
      const outcome = await play(story, failure);
      if (outcome === undefined) continue;
      const label = failure === undefined ? 'no failure' : `${failure.phase}: ${failure.node} ${failure.kind}`;
      lines.push(lineOf(label, outcome));
      t.deepEqual(outcome.lostWrites, [], label);
      const { call, commits, listed, running } = outcome;
      if (2 * running <= listed || commits === 'yes') continue;
      if (commits === 'no') flaws.push(`${label}: no remedy helps`);
      else if (call === 'resolved' && !needsOperator(story, failure)) flaws.push(`${label}: needs an operator`);
    }
    blocks.push(lines.join('\n'));
    if (isUpdating) writeFileSync(path, `${blocks.join('\n\n')}\n`);
    t.deepEqual(flaws, []);
    const stored = readFileSync(path, 'utf8').trimEnd().split('\n\n');
    t.is(lines.join('\n'), stored.find((block) => block.startsWith(`${story.title}\n`)) ?? '');
  });
