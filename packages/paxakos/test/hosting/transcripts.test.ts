// Goal: processes load, retry, leave and fail at the moments that "If the host ends" in docs/architecture.md explains. Method: play each
// file of `transcripts` on a simulated machine, where a load takes 200 ms and a start 100 ms.
//
// A line with a time in milliseconds and `<` is an input, and one with `#` a comment. Lines with `=` are the new states of the processes.
// `PAXAKOS_GOLDEN=update` writes those anew, and the difference needs a review.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import test from 'ava';
import { type Obstacle, obstacles, SimulatedMachine } from './simulated-machine.ts';

const folder = 'test/hosting/transcripts';
const modules = { starts: 'first', 'starts with a new module': 'second', 'starts without a thread': undefined };

function take(machine: SimulatedMachine, name: string, text: string): void {
  if (text in modules) return void machine.start(name, modules[text as keyof typeof modules]);
  const target = machine.processes.get(name);
  const [, verb, obstacle = ''] = /^(meets|foresees) (.+)/.exec(text) ?? [];
  if (target === undefined) throw new Error(`unknown process: ${name}`);
  if (text === 'is killed') target.kill();
  else if (text === 'stops') void target.driver.stop().then(() => target.kill());
  else if (text === 'is paused' || text === 'resumes') target.setPaused(text === 'is paused');
  else if (text === 'is rid of that') target.obstacle = undefined;
  else if (!(obstacle in obstacles)) throw new Error(`unknown input: ${text}`);
  else if (verb === 'meets') target.obstacle = obstacle as Obstacle;
  else target.driver.feed({ type: 'unfit', error: obstacles[obstacle as Obstacle][1] });
  target.wake();
}

/** Leaves out each line that has occurred twice since the last input, so that a minute of attempts stays readable. */
function shortened(notes: readonly (readonly [number, string])[]): string[] {
  const counts = new Map<string, number>();
  const lines: string[] = [];
  let omitted = 0;
  for (const [at, text] of notes) {
    counts.set(text, (counts.get(text) ?? 0) + 1);
    omitted = Number(counts.get(text)) > 2 ? omitted + 1 : 0;
    if (omitted > 1) lines.pop();
    lines.push(`${String(Math.round(at)).padStart(6)} = ${omitted > 1 ? `… ${omitted} more such lines` : text}`);
  }
  return lines;
}

async function play(transcript: string): Promise<string> {
  const machine = new SimulatedMachine();
  const [lines, comments, notes]: [string[], string[], [number, string][]] = [[], [], []];
  machine.note = (text) => void notes.push([machine.time.now, text]);
  for (const line of transcript.split('\n')) {
    if (line.startsWith('#')) comments.push(line);
    const [, at, names, text] = /^ *(\d+) < (?:([\w, ]+): )?(.+)$/.exec(line) ?? [];
    if (text === undefined) continue;
    await machine.time.pass(Number(at) - machine.time.now);
    lines.push(...shortened(notes.splice(0)), ...comments.splice(0), line);
    if (text === 'a cleaner deletes the sockets') machine.places.clear();
    else if (text !== 'the end') for (const name of String(names).split(', ')) take(machine, name, text);
  }
  return `${lines.join('\n')}\n`;
}

for (const name of readdirSync(folder))
  test(`H100 takeover: behaves as in ${name}`, async (t) => {
    const path = `${folder}/${name}`;
    const played = await play(readFileSync(path, 'utf8'));
    if (process.env['PAXAKOS_GOLDEN'] === 'update') writeFileSync(path, played);
    t.is(played, readFileSync(path, 'utf8'));
  });
