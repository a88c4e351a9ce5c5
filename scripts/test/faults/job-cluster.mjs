// Runs the first program of the main README on three processes.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { freePort } from '@paxakos/servers';
import { until, withoutSlowness, withoutWaits } from '@paxakos/testing';
import { root } from '../../bootstrap.mjs';

const ids = ['a', 'b', 'c'];

/** Returns the source of the first program, which is also valid JavaScript. */
export const firstProgram = () => readFileSync(join(root, 'examples/src/report.ts'), 'utf8');

/** Returns the source of its form for three machines. By default, the members use TCP on free ports. */
export async function machinesProgram(bus) {
  const members = await Promise.all(ids.map(async (id) => `${id}@127.0.0.1:${await freePort()}`));
  const source = readFileSync(join(root, 'examples/src/machines.ts'), 'utf8');
  return source.replace(/'tcp:.*'/, `'${bus ?? `tcp://${members.join()}`}'`);
}

/**
 * Sends Ctrl-C to the process that runs the job, waits until another one takes over, and stops the rest. Resolves to `{ codes, errors }`.
 * With `hasIds`, each process gets the id of a machine. Each process must print the warning `expected`, which does not count as an error.
 */
export async function runJob(cwd, [command, ...args], { hasIds = false, expected } = {}) {
  let errors = '';
  let output = '';
  const warned = new Set();
  const nodes = ids.map((id) => {
    const child = spawn(command, hasIds ? [...args, id] : args, { cwd, env: { PATH: process.env.PATH } });
    child.stdout.on('data', (text) => (output += text));
    createInterface(child.stderr).on('line', (line) => {
      if (expected?.test(line)) warned.add(id);
      else errors += withoutWaits(withoutSlowness(`${line}\n`));
    });
    return { child, closed: once(child, 'close') };
  });
  /** Resolves to the next node that writes the report. */
  async function nextWriter() {
    const from = output.length;
    const writer = () => nodes.find(({ child }) => output.includes(`process ${child.pid} writes the report`, from));
    await until('a node takes the job', () => errors !== '' || writer() !== undefined);
    if (errors !== '') throw new Error(`no node has taken the job: ${errors}`);
    return writer();
  }
  try {
    // A process that has no listener yet would die of the signal.
    for (const { child } of nodes)
      await until('the start', () => errors !== '' || output.includes(`process ${child.pid} is ready`));
    const first = await nextWriter();
    first.child.kill('SIGINT');
    await first.closed;
    await nextWriter();
    for (const { child } of nodes) if (!child.killed) child.kill('SIGTERM');
    const codes = await Promise.all(nodes.map(async ({ closed }) => (await closed)[0]));
    const ticks = output.match(/(?<= for )\S+/g);
    if (new Set(ticks).size < ticks.length) throw new Error(`a tick has run twice:\n${output}`);
    if (expected !== undefined && warned.size < ids.length) throw new Error(`a process has not printed ${expected}`);
    return { codes, errors };
  } finally {
    for (const { child } of nodes) child.kill('SIGKILL');
  }
}
