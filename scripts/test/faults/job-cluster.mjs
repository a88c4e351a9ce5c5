// Runs the first program of the main README on three processes.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePort } from '@paxakos/servers';
import { withoutSlowness } from '@paxakos/testing';
import { root } from '../../bootstrap.mjs';

const livenessMs = 60_000;
const ids = ['a', 'b', 'c'];

/** Returns the source of the program, which is also valid JavaScript. By default, the nodes use TCP on free ports. */
export async function jobProgram(bus) {
  const members = await Promise.all(ids.map(async (id) => `${id}@127.0.0.1:${await freePort()}`));
  const source = readFileSync(join(root, 'examples/src/report.ts'), 'utf8');
  return source.replace(/'tcp:.*'/, `'${bus ?? `tcp://${members.join()}`}'`);
}

/** Sends Ctrl-C to the node that runs the job, waits until another one takes over, and stops the rest. Resolves to `{ codes, errors }`. */
export async function runJob(cwd, [command, ...args]) {
  let errors = '';
  let output = '';
  const nodes = ids.map((id) => {
    const child = spawn(command, [...args, id], { cwd, env: { ...process.env, NODE_PATH: '' } });
    child.stdout.on('data', (text) => (output += text));
    child.stderr.on('data', (text) => (errors += withoutSlowness(String(text))));
    return { id, child, closed: once(child, 'close') };
  });
  /** Resolves to the next node that writes the report. */
  async function nextWriter() {
    const from = output.length;
    for (const until = performance.now() + livenessMs; errors === '' && performance.now() < until; await sleep(20)) {
      const writer = nodes.find(({ id }) => output.includes(`${id} writes the report`, from));
      if (writer !== undefined) return writer;
    }
    throw new Error(`no node has taken the job: ${errors}`);
  }
  try {
    const first = await nextWriter();
    first.child.kill('SIGINT');
    await first.closed;
    await nextWriter();
    for (const { child } of nodes) if (!child.killed) child.kill('SIGTERM');
    const codes = await Promise.all(nodes.map(async ({ closed }) => (await closed)[0]));
    const ticks = output.match(/(?<= for )\S+/g);
    if (new Set(ticks).size < ticks.length) throw new Error(`a tick has run twice:\n${output}`);
    return { codes, errors };
  } finally {
    for (const { child } of nodes) child.kill('SIGKILL');
  }
}
