// Goal: the programs and commands of the README and of the guides do what these pages say. Method: run them in the folder of a user.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isVerifying, livenessMs, until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { startReplica } from 'paxakos';
import { commandsOf } from '../stock-folder.ts';
import { fewAtOnce } from './few-at-once.ts';
import { type Terminal, UserFolder } from './user-folder.ts';

fewAtOnce(3);

function folderWith(t: ExecutionContext, ...samples: string[]): Promise<UserFolder> {
  const folder = new UserFolder(t);
  folder.write('bus.key', 'k'.repeat(64));
  return folder.save(...samples);
}

const linesOf = async (page: string, heading: string): Promise<string[]> =>
  (await commandsOf(`docs/guides/${page}.md`, heading)).map(({ line }) => line);

async function pressCtrlC(t: ExecutionContext, ...terminals: Terminal[]): Promise<void> {
  for (const code of await Promise.all(terminals.map((each) => each.end('SIGINT')))) t.is(code, 0);
}

if (isVerifying)
  test('lock sample: the others go on with greater tokens while a holder is paused, and it returns', async (t) => {
    const folder = await folderWith(t, 'programs/lock');
    const a = folder.start('lock', 'a');
    await a.prints(/^a writes/);
    const b = folder.start('lock', 'b');
    await b.prints(/^b reads/);
    b.signal('SIGSTOP');
    const c = folder.start('lock', 'c');
    const [, token] = await c.prints(/^c writes the report with token (\d+)$/);
    const tokensOfB = (): number[] => b.lines.map((line) => Number(line.split(' ').at(-1)));
    t.true(tokensOfB().every((each) => each < Number(token)));
    b.signal('SIGCONT');
    await until('b has the lock again', () => tokensOfB().some((each) => each > Number(token)));
    await pressCtrlC(t, a, b, c);
  });

test('client sample: a client keeps its lock while its member stops', async (t) => {
  const folder = await folderWith(t, 'machines', 'worker-client');
  // A starved machine cannot extend a lock of 10 s in time.
  folder.edit('worker-client.js', (text) => text.replace('stopOnSignals', `locks: { durationMs: ${livenessMs} }, $&`));
  const machines = new Map(['a', 'b', 'c'].map((id) => [id, folder.start('machines', id)]));
  for (const machine of machines.values()) await machine.prints(/is ready/);
  const worker = folder.start('worker-client');
  const [, token, member = ''] = await worker.prints(/^step 1 with token (\d+), through member ([abc])$/);
  await pressCtrlC(t, machines.get(member) as Terminal);
  const from = worker.lines.length;
  await worker.prints(new RegExp(`token ${token}, through member [^${member}]$`), from);
  await worker.prints(new RegExp(`^step ${from + 3} with token ${token},`), from);
  await pressCtrlC(t, worker);
});

test('set-ups: a restarted machine waits until a majority answers, and can then read', async (t) => {
  const folder = await folderWith(t, 'machines');
  const founders = ['a', 'b', 'c'].map((id) => folder.start('machines', id));
  for (const machine of founders) await machine.prints(/is ready/);
  await pressCtrlC(t, ...founders);
  const guide = readFileSync(new URL('../../../../docs/guides/set-ups.md', import.meta.url), 'utf8');
  const [, sample = ''] = /### Wait for a majority\n.*?```js\n(.*?)```/s.exec(guide) ?? [];
  const waiting = sample.replace('await sleep', "console.log('waits'), $&");
  const read = "console.log('has read', await replica.locks.holdersOf('report'));";
  folder.edit('machines.js', (text) => text.replace(/^console\.log.*is ready.*/m, () => waiting + read));
  const a = folder.start('machines', 'a');
  await a.prints(/^waits$/, 2);
  t.deepEqual(new Set(a.lines), new Set(['waits']));
  const b = folder.start('machines', 'b');
  for (const machine of [a, b]) await machine.prints(/^has read \[]$/);
  await pressCtrlC(t, a, b);
});

test('production checklist: the sample answers its probes, and ends on SIGTERM', async (t) => {
  const folder = await folderWith(t, 'production');
  const [PORT, ADMIN_PORT] = (await folder.withFreePorts('127.0.0.1:7301 127.0.0.1:7302')).match(/(?<=:)\d+/g) ?? [];
  const env = { PORT, ADMIN_PORT, PAXAKOS_DATA: 'data', PAXAKOS_TOKEN: 'a'.repeat(32) };
  folder.edit('production.js', (text) => `Object.assign(process.env, ${JSON.stringify(env)});\n${text}`);
  const service = folder.start('production');
  for (const url of [`${PORT}/`, `${ADMIN_PORT}/livez`, `${ADMIN_PORT}/readyz`])
    await until(url, () =>
      fetch(`http://127.0.0.1:${url}`).then(
        ({ ok }) => ok,
        () => false,
      ),
    );
  t.is(await service.end('SIGTERM'), 0);
});

test('booking sample: three members agree, and keep their state for the next run', async (t) => {
  const folder = await folderWith(t, 'booking');
  t.deepEqual(await folder.run('booking'), ['booked on a: true, free on b: 40']);
  t.deepEqual(await folder.run('booking'), ['booked on a: false, free on b: 40']);
});

test('production sample: each of three processes appends, and stops on SIGTERM', async (t) => {
  const folder = await folderWith(t, 'production-node');
  // The workspace links its packages, so core does not find the transport by itself.
  folder.edit('production-node.js', (text) => text.replace('(bus)', '(bus, { load: (name) => import(name) })'));
  const bus = await folder.withFreePorts('tcp://a@127.0.0.1:7201,b@127.0.0.1:7202,c@127.0.0.1:7203');
  const terminals = ['a', 'b', 'c'].map((id) => folder.start('production-node', id, bus));
  const sums = await Promise.all(terminals.map(async (each) => (await each.prints(/has made the sum (\d)$/))[1]));
  t.deepEqual(sums.sort(), ['1', '2', '3']);
  for (const each of terminals) t.is(await each.end('SIGTERM'), 0);
});

test('seats sample: the first run books 60 seats, and a second one is refused', async (t) => {
  const folder = await folderWith(t, 'shop/seats', 'shop/book');
  t.deepEqual(await folder.run('book'), ['booked: true, free: 40']);
  t.deepEqual(await folder.run('book'), ['booked: false, free: 40']);
});

test('lists sample: limits the open orders, and shows pages, an index and a live list', async (t) => {
  t.deepEqual(await (await folderWith(t, 'shop-lists')).run('shop-lists'), [
    'ada/000000001',
    'ada/000000002',
    'ada/000000003',
    'undefined',
    'newest: rye, jam',
    'older: tea',
    'open: jam, rye',
    'live: rye, jam',
    'live: oil, rye',
  ]);
});

test('sell sample: the first process sells 60 seats and sends a mail, and a second one is refused', async (t) => {
  const folder = await folderWith(t, 'sell');
  const first = folder.start('sell');
  await first.prints(/^sends/);
  const second = folder.start('sell');
  await second.prints(/^sold out$/);
  await pressCtrlC(t, second, first);
  t.deepEqual(first.lines, ['sold', 'sends the mail: your 60 seats are booked']);
});

test('auction sample: the timer of a killed process closes the auction, and the tools read its data', async (t) => {
  const folder = await folderWith(t, 'auction/auction', 'auction/bid');
  const ada = folder.start('bid', 'ada', '5');
  await ada.prints(/^the best bid$/);
  await ada.end('SIGKILL');
  await folder.shell('paxakos check --member auction.js --data auction-data');
  const bob = folder.start('bid', 'bob', '4');
  await bob.prints(/^refused$/);
  await until('the mail', () => [...ada.lines, ...bob.lines].includes('ada has won'));
  t.regex(await folder.shell('paxakos log --data auction-data --timeout 1m'), /close.*"cents":5/);
  t.regex(await folder.shell('paxakos jobs list --data auction-data --timeout 1m'), /^KIND/);
  await pressCtrlC(t, bob);
});

test('idempotency-keys sample: tells a killed attempt from a live one, and then repeats the receipt', async (t) => {
  const folder = await folderWith(t, 'idempotency-keys');
  const slow = folder.start('idempotency-keys', '3600000');
  await slow.prints(/^charges$/);
  t.deepEqual(await folder.run('idempotency-keys'), ['in progress']);
  await slow.end('SIGKILL');
  // The next host needs a moment to free the lock of the dead process.
  let lines = await folder.run('idempotency-keys');
  for (let left = 20; left > 0 && lines[0] === 'in progress'; left -= 1) lines = await folder.run('idempotency-keys');
  t.deepEqual(lines, ['asks the bank what a dead attempt has charged', 'receipt 1']);
  t.deepEqual(await folder.run('idempotency-keys'), ['receipt 1']);
});

test('typed replica sample: a generic function enqueues a declared job', async (t) => {
  t.deepEqual(await (await folderWith(t, 'typed-replica')).run('typed-replica'), ['ada']);
});

test('cron jobs: the crontab line of three servers runs its script once', async (t) => {
  const folder = await folderWith(t);
  const guide = readFileSync(new URL('../../../../docs/guides/schedules.md', import.meta.url), 'utf8');
  const [, line = ''] = /^0 3 \* \* \* cd \S+ && npx (.*)$/m.exec(guide) ?? [];
  const options = "{ storage: 'data', maps: { cron: true }, stopOnSignals: true }";
  folder.write('app.js', `await (await import('paxakos')).startReplica(${options}); console.log('ready');`);
  const app = folder.start('app');
  await app.prints(/^ready$/);
  // Cron removes the backslash. The fixed date keeps the test the same at midnight.
  const command = line.replace('\\%F', '%F -d 2030-01-01').replace('--data', '--timeout 1m --data');
  const run = (): Promise<string> => folder.shell(`${command.replace('./report.sh', 'echo ran')} || echo exit $?`);
  const outputs = await Promise.all([run(), run(), run()]);
  t.deepEqual(outputs.map((output) => /^(ran|exit \d+)$/m.exec(output)?.[0] ?? output).sort(), [
    'exit 6',
    'exit 6',
    'ran',
  ]);
  await pressCtrlC(t, app);
});

test('invoices sample: lists the next tick, and runs the triggered job once', async (t) => {
  const folder = await folderWith(t, 'invoices');
  const terminals = [folder.start('invoices'), folder.start('invoices')];
  const [list = '', trigger = ''] = await linesOf('schedules', 'Run a cron job once');
  // The program prints nothing when it has started, and the command fails until then.
  const listed = await folder.shell(`until ${list.replace('npx ', '')} --json | grep invoices; do sleep 1; done`);
  t.regex(listed, /"nextAt":"[\d-]+-01T0[12]:00:00.000Z"/);
  await folder.shell(trigger);
  const sent = (): string => terminals.flatMap(({ lines }) => lines).join('\n');
  await until('the run', () => sent() !== '');
  await Promise.all(terminals.map((each) => each.end('SIGINT')));
  t.regex(sent(), /^sends the invoices for \S+, attempt 1$/);
});

test('user-schedules sample: two processes follow added, changed, invalid and removed users', async (t) => {
  const folder = await folderWith(t, 'user-schedules');
  folder.edit('user-schedules.js', (text) =>
    text.replace(/\(\) => (.*digest of .*)`\)/, '(run) => $1`, +run.scheduledAt)'),
  );
  // The test hosts the member, so that a stop of a sample causes no takeover.
  const storage = join(folder.path, 'digest-data');
  const replica = await startReplica({ storage, maps: { digests: true }, schedules: true, logger: false });
  t.teardown(() => replica.stop());
  const { digests } = replica.maps;
  const [yearly, eachSecond] = ['0 0 29 2 *', '* * * * * *'];
  const lists = (text: string): Promise<unknown> =>
    until(`the schedules ${text}`, async () => {
      const all = await replica.schedules.list();
      return all.map(({ name, expression }) => `${name} ${expression}`).join() === text;
    });

  await Promise.all([digests.set('ada', yearly), digests.set('bob', 'at noon')]);
  const [one, other] = [folder.start('user-schedules'), folder.start('user-schedules')];
  const refuse = (user: string): Promise<unknown> =>
    until(`the errors of ${user}`, () => [one, other].every(({ errors }) => errors.includes(`${user} gets no digest`)));
  const sent = (): string[] => [...one.lines, ...other.lines];
  const sends = (user: string): Promise<unknown> =>
    until(`three digests of ${user}`, () => sent().filter((line) => line.includes(user)).length >= 3);
  await refuse('bob');
  await lists(`digest/ada ${yearly}`);

  await Promise.all([digests.set('ada', eachSecond), digests.set('eve', eachSecond)]);
  await Promise.all([sends('ada'), sends('eve')]);
  t.false(`${one.errors}${other.errors}`.includes('ada gets no digest'));

  await Promise.all([digests.set('ada', 'never'), digests.delete('eve'), digests.set('bob', eachSecond)]);
  await Promise.all([refuse('ada'), sends('bob')]);
  await lists(`digest/bob ${eachSecond}`);

  await pressCtrlC(t, one);
  await other.prints(/bob/, other.lines.length);
  await pressCtrlC(t, other);
  await lists(`digest/bob ${eachSecond}`);
  t.regex(sent().join(), /^sends the digest of \w+ \d+000,/);
  t.deepEqual([...new Set(sent())], sent(), 'no tick has run twice');
});

test('blocking-job sample: runs a tick in a worker thread', async (t) => {
  const terminal = (await folderWith(t, 'blocking-job')).start('blocking-job');
  await terminal.prints(/^renders the report for \S+\.000Z, and may block this thread$/);
  await pressCtrlC(t, terminal);
});

for (const way of ['command', 'script'])
  test(`stuck-lock sample: a ${way} finds the holder of a lock, and revokes it`, async (t) => {
    const folder = await folderWith(t, 'stuck-lock', 'revoke-locks');
    const job = folder.start('stuck-lock');
    await job.prints(/has its lock/);
    if (way === 'script')
      t.regex(
        (await folder.run('revoke-locks')).join(),
        /^importer 1 has held job\/import for \d+ ms, and 0 calls wait$/,
      );
    else {
      const [list = '', revoke = ''] = await linesOf('safe-lock', 'Find and end a stuck lock');
      t.regex(await folder.shell(list), /job\/import.*importer 1/);
      await folder.shell(revoke);
    }
    t.is(await job.end(), 0);
    t.deepEqual(job.lines.slice(1), ['the job has lost its lock: revoked', '0 locks are held']);
  });

test('consumer sample: another process takes over after Ctrl-C, with a greater token', async (t) => {
  const folder = await folderWith(t, 'programs/consumer');
  const a = folder.start('consumer', 'a');
  const [, first] = await a.prints(/^a runs the job with token (\d+)$/);
  const b = folder.start('consumer', 'b');
  await pressCtrlC(t, a);
  const [, second] = await b.prints(/^b runs the job with token (\d+)$/);
  t.true(Number(second) > Number(first));
  await pressCtrlC(t, b);
});

test('config sample: each process sees the limit that another one sets', async (t) => {
  const folder = await folderWith(t, 'programs/config');
  const [a, b] = [folder.start('config', 'a'), folder.start('config', 'b')];
  a.type('10');
  for (const each of [a, b]) await each.prints(/^[ab] uses the limit 10 of version \d+$/);
  await pressCtrlC(t, a, b);
});

test('presence sample: a process sees another one until that stops', async (t) => {
  const folder = await folderWith(t, 'presence');
  const [one, other] = [folder.start('presence', '8080'), folder.start('presence', '8081')];
  const [both] = await one.prints(/^the servers are: \S+, \S+$/);
  await other.prints(/, /);
  t.is(other.lines.at(-1), both, 'both see the same order');
  const from = one.lines.length;
  await pressCtrlC(t, other);
  await one.prints(/^the servers are: http:\/\/127.0.0.1:8080$/, from);
  await pressCtrlC(t, one);
});

for (const [sample, title, lines] of [
  [
    'counters',
    'counts at the same time, reads pages in order, and deletes a prefix',
    ['/docs/clients: 3, /docs/locks: 3', '/docs/maps: 3', 'deleted 3 keys'],
  ],
  ['rate-limit', 'refuses the fourth request', ['200', '200', '200', '429']],
] as const)
  test(`${sample} sample: ${title}`, async (t) => {
    t.deepEqual(await (await folderWith(t, sample)).run(sample), lines);
  });
