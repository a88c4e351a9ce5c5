// Follows the start of the tutorial and the guide to `createNode` in an installed project: starts their programs, types their transcripts, and
// compares the answers. `examples/test/faults/tutorial.test.ts` follows the rest of the tutorial.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '@paxakos/servers';
import { until } from '@paxakos/testing';
import { root } from '../../bootstrap.mjs';

export const tutorialPage = 'docs/tutorial.md';
export const createNodePage = 'docs/guides/create-node.md';

/** Starts a program. `type(line)` resolves to the lines that it prints until its next prompt, or until it ends. */
async function openTerminal(t, cwd, [program, id, ...args]) {
  const child = spawn(process.execPath, [program, id, ...args], { cwd, env: { ...process.env, NODE_PATH: '' } });
  const closed = once(child, 'close');
  t.teardown(() => child.kill('SIGKILL'));
  let printed = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (printed += text));
  const hasEnded = () => child.exitCode !== null || child.signalCode !== null;
  const untilPrompt = () =>
    until(
      () => `${printed}\nthe prompt of ${id}`,
      () => printed.includes(`${id}> `) || hasEnded(),
    );
  await untilPrompt();
  if (hasEnded()) throw new Error(`${id} has ended: ${printed}`);
  async function type(line) {
    printed = '';
    child.stdin.write(`${line}\n`);
    await untilPrompt();
    t.notRegex(printed, /Uncaught/, line);
    return printed.split('\n');
  }
  return {
    type,
    prints: (line, answer) =>
      until(
        () => `${printed}\n${line} is ${answer} at ${id}`,
        async () => (await type(line)).includes(answer),
      ),
    async pressCtrlD() {
      child.stdin.end();
      t.is((await closed)[0], 0, printed);
    },
  };
}

/** Returns the blocks of the tutorial as `{ sample, kind, text }`, with free ports. */
async function tutorialBlocks() {
  const [tutorial, guide] = [tutorialPage, createNodePage].map((path) => readFileSync(join(root, path), 'utf8'));
  let page = tutorial.split('## Write a service')[0] + guide.split('## The decorations')[0];
  const ports = new Map();
  for (const port of new Set(page.match(/\b71\d\d\b/g))) ports.set(port, await freePort());
  page = page.replace(/\b71\d\d\b/g, (port) => ports.get(port));
  const blocks = page.matchAll(/^(?:<!-- sample: \S+\/(\S+) -->\n)?```(\w+)\n(.*?)\n```/gms);
  return [...blocks].map(([, sample, kind, text]) => ({ sample, kind, text }));
}

/** Runs all steps but the installations, which the project has behind it. Resolves to the number of answers that it has compared. */
export async function followTutorial(t, project) {
  const blocks = await tutorialBlocks();
  const samples = blocks.filter(({ sample }) => sample !== undefined);
  for (const { sample, text } of samples) project.write(sample, text);
  const names = samples.map(({ sample }) => sample).join(' ');
  await project.run(t, `npx tsc --ignoreConfig --module nodenext --target esnext --types node ${names}`);

  const terminals = new Map();
  const endAll = async () => {
    await Promise.all([...terminals.values()].map((terminal) => terminal.pressCtrlD()));
    terminals.clear();
  };
  async function start(line) {
    const args = line.replace('.ts', '.js').split(' ').slice(1);
    const terminal = await openTerminal(t, project.folder, args);
    terminals.set(args[1], terminal);
    if (args[0] === 'stock.js') await terminal.prints('node.participation.type', "'active'");
  }
  let answers = 0;
  for (const { kind, text } of blocks) {
    if (kind === 'ts') await endAll();
    if (kind === 'sh' && text.startsWith('node ')) await Promise.all(text.split('\n').map(start));
    if (kind === 'js') await terminals.get('a').type(text);
    if (kind !== 'text') continue;
    for (const [, id, line, answer] of text.matchAll(/^(\w)> (.*)(?:\n(?!\w> )(.*))?/gm)) {
      const lines = await terminals.get(id).type(line);
      if (answer === undefined) continue;
      t.true(lines.includes(answer), `${line} prints ${lines.join('\n')}`);
      answers += 1;
    }
  }
  await endAll();
  return answers;
}
