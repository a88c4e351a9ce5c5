// Runs clusters of core without `catchUp` whose logs are trimmed, and prints what they say. The argument names the scenario.
import { setTimeout } from 'node:timers/promises';

/** In the repository itself, no package is next to this file. */
const load = (name) => import(`@paxakos/${name}`);
const [{ catchUp }, { createNode }, { memoryNetwork }, { fsStorage }] = await Promise.all(
  ['catch-up', 'core', 'core/memory', 'storage-fs'].map(load),
);

const [, , scenario] = process.argv;
const network = memoryNetwork();
const counter = (count = 0) => ({ apply: () => (count += 1), freeze: () => count });

function start(id, members, hasCatchUp = false) {
  const small = scenario !== 'newcomer' && { segmentBytes: 65_536, retain: { entries: 1, bytes: 1 } };
  const storage = fsStorage({ directory: `${scenario}/${id}`, ...small });
  const options = { id, members, state: { create: counter, thaw: counter }, transport: network.transport(id), storage };
  return createNode({ ...options, flags: { catchUp: hasCatchUp } })
    .with(catchUp())
    .start();
}

const append = async (node, filling = '') =>
  (await node.append({ id: crypto.randomUUID(), type: 'count', filling })).applied();
const has = async (node, code) => (await node.health()).details.some((problem) => problem.code === code);
const abortOf = (call) => call(AbortSignal.timeout(500)).then(String, (error) => error.message);

async function write25Megabytes(node) {
  for (let count = 0; count < 50; count += 1) await append(node, 'x'.repeat(500_000));
}

async function until(isMet) {
  while (!(await isMet())) await setTimeout(100);
}

const scenarios = {
  async newcomer() {
    let a = await start('a', ['a']);
    await write25Megabytes(a);
    await a.members.add('b');
    let b = await start('b', ['a']);
    await new Promise((resolve) => b.on('stranded', resolve));
    console.log(`a commits ${await append(a)}, and b is ${b.participation.type}`);
    console.log(await abortOf((signal) => b.append({ id: 'b', type: 'count' }, { signal })));
    await Promise.all([a.stop(), b.stop()]);
    [a, b] = [await start('a', ['a'], true), await start('b', ['a'], true)];
    await until(() => b.participation.type === 'active');
    console.log(`b commits ${await append(b)}`);
    return [a, b];
  },
  async stuck() {
    let a = await start('a', ['a']);
    await a.members.add({ id: 'b', votes: false });
    let b = await start('b', ['a']);
    await until(async () => b.round > 1);
    await b.stop();
    await write25Megabytes(a);
    b = await start('b', ['a']);
    a.members.promote('b', { force: true }).catch(() => {});
    await until(() => has(a, 'voterBehind'));
    console.log(await abortOf((signal) => a.append({ id: 'a', type: 'count' }, { signal })));
    await b.stop();
    b = await start('b', ['a'], true);
    await a.stop();
    a = await start('a', ['a'], true);
    await until(() => b.participation.type === 'active');
    console.log(`b commits ${await append(b)}`);
    return [a, b];
  },
  async behind() {
    const members = ['a', 'b', 'c'];
    const [a, b, first] = await Promise.all(members.map((id) => start(id, members)));
    await append(first);
    await first.stop();
    await write25Megabytes(a);
    const c = await start('c', members);
    await new Promise((resolve) => c.on('stranded', resolve));
    const { isHealthy, details } = await c.health();
    console.log(`healthy: ${isHealthy}; ${details.find(({ code }) => code === 'stranded')?.remedy}`);
    console.log(await abortOf((signal) => c.read(Object, { consistency: 'linearizable', signal })));
    return [a, b, c];
  },
};

// Nothing else keeps the process alive, because the network is in memory.
const alive = setInterval(() => {}, 1_000);
await Promise.all((await scenarios[scenario]()).map((node) => node.stop()));
clearInterval(alive);
