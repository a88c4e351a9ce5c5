// Starts an example as three processes, shows their output in one terminal, and lets the user kill and restart them.
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

const examples = ['chat', 'fastify', 'nestjs'];
const ids = ['a', 'b', 'c'];
const [example = ''] = process.argv.slice(2);
if (!examples.includes(example)) {
  console.error(`there is no example ${JSON.stringify(example)}: run npm run example -- ${examples.join('|')}`);
  process.exit(2);
}
const program = fileURLToPath(new URL(`../${example}/main.js`, import.meta.url));
const firstPort = Number(process.env['PORT'] ?? 3001);
const running = new Map<string, ChildProcess>();

function start(id: string): void {
  // With port 0, each process chooses a free port.
  const port = firstPort && firstPort + ids.indexOf(id);
  const child = spawn(process.execPath, [program], { env: { ...process.env, PAXAKOS_ID: id, PORT: `${port}` } });
  running.set(id, child);
  for (const output of [child.stdout, child.stderr])
    createInterface(output).on('line', (line) => console.log(`[${id}] ${line}`));
  child.stdin.on('error', () => console.log(`${id} did not get the line`));
  child.on('close', () => {
    running.delete(id);
    console.log(`${id} has ended`);
  });
}

const help = `Type "kill b" or "start b"${example === 'chat' ? ', or "b: hello" to write as b' : ''}. Ctrl-C ends all.`;

function obey(line: string): void {
  const [, verb, target = ''] = /^(kill|start) +([abc]) *$/.exec(line) ?? [];
  const [, writer = '', text] = /^([abc]): *(.*)$/.exec(line) ?? [];
  const id = target || writer;
  const child = running.get(id);
  if (id === '') console.log(help);
  else if (child === undefined && verb === 'start') start(id);
  else if (child === undefined) console.log(`${id} is not running: type "start ${id}"`);
  else if (verb === 'start') console.log(`${id} is running`);
  else if (verb === 'kill') child.kill('SIGKILL');
  else child.stdin?.write(`${text}\n`);
}

console.log(help);
for (const id of ids) start(id);
const input = createInterface(process.stdin).on('line', obey);
await new Promise((resolve) => process.on('SIGINT', resolve).on('SIGTERM', resolve));
input.close();
await Promise.all([...running.values()].map(async (child) => child.kill('SIGTERM') && (await once(child, 'close'))));
