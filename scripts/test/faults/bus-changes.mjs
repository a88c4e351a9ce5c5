// Restarts three members on their directories over one bus after another. Only their variables change.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePort, natsServer, redisServer } from '@paxakos/servers';
import { until } from '@paxakos/testing';

const ids = ['a', 'b', 'c'];

export const countProgram = readFileSync(new URL('programs/count.mjs', import.meta.url), 'utf8');

/** Resolves to the variables for a bus. `addressed` is TCP with the addresses in the members, which a founding writes into the log. */
async function variablesOf(t, bus) {
  const listOf = async (names, infix) =>
    (await Promise.all(names.map(async (id) => `${id}${infix}127.0.0.1:${await freePort()}`))).join();
  if (bus === 'addressed') return { PAXAKOS_MEMBERS: await listOf(ids, '=tcp://') };
  if (bus === 'tcp') return { PAXAKOS_BUS: `tcp://${await listOf(ids, '@')}` };
  if (bus === 'zmq') return { PAXAKOS_BUS: `zmq+tcp://${await listOf([...ids, 'client'], '@')}` };
  const server = await (bus === 'nats' ? natsServer() : redisServer());
  t.teardown(() => server[Symbol.asyncDispose]());
  return { PAXAKOS_BUS: server.url };
}

function start(t, args, options) {
  const child = spawn(process.execPath, args, options);
  t.teardown(() => child.kill('SIGKILL'));
  const run = { child, output: '', closed: once(child, 'close') };
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (run.output += text));
  return run;
}

/** Checks that the count of `program` goes on over each bus. With `serves`, the members are `paxakos serve`, and the program is a client. */
export async function changeBuses(t, cwd, { program, order, serves = false }) {
  const data = mkdtempSync(join(cwd, 'buses-'));
  const member = serves ? ['node_modules/paxakos/bin/paxakos.js', 'serve', '--admin-port=0'] : [program];
  let total = 0;
  for (const bus of order) {
    const shared = { PATH: process.env.PATH, PAXAKOS_MEMBERS: ids.join(), ...(await variablesOf(t, bus)) };
    const runOn = (id, args) =>
      start(t, args, { cwd, env: { ...shared, PAXAKOS_ID: id, PAXAKOS_DATA: join(data, id) } });
    const runs = ids.map((id) => runOn(id, member));
    if (serves) runs.unshift(runOn('a', [program, 'client']));
    const outputs = () => runs.map(({ output }) => output).join('');
    const hasEnded = () => runs.some(({ child }) => child.exitCode !== null);
    await until(
      `the counts over ${bus}`,
      () => hasEnded() || runs.every(({ output }) => /^counted|^\w runs;/m.test(output)),
    );
    const expected = Array.from({ length: serves ? 1 : ids.length }, (_, at) => total + at + 1);
    const counts = (outputs().match(/(?<=^counted ).*/gm) ?? []).map(Number).sort((one, other) => one - other);
    t.deepEqual(counts, expected, `${bus}: ${outputs()}`);
    total += expected.length;
    for (const { child, closed } of runs) {
      child.kill('SIGTERM');
      t.deepEqual(await closed, [0, null], outputs());
    }
  }
}
