// Goal: the option `jobs` refuses a wrong job where it is planned, at each entrance. Method: real processes on the memory bus, and in a directory.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { type Client, connect, defineMember, type JobsOptions, startNode, startReplica } from 'paxakos';
import { z } from 'zod';

type Process = Pick<Client, 'schedules' | 'maps'>;

const jobs = { mail: z.object({ to: z.string(), language: z.string().default('en') }), ping: true };
const invalid = (message: RegExp) => ({ code: 'PAXAKOS_INVALID', message });
let buses = 0;

async function cluster(t: ExecutionContext, options: object) {
  const common = { members: ['a'], transport: `memory:declared-jobs-${++buses}`, logger: false } as const;
  const node = await startNode({ ...common, id: 'a', maps: { stock: true }, schedules: true, ...options });
  t.teardown(() => node.stop());
  const join = async (more: object): Promise<Process> => {
    const client = await connect({ ...common, ...more });
    t.teardown(() => client.stop());
    return client;
  };
  return { node, join };
}

const entrances: Record<string, (t: ExecutionContext, options: object) => Promise<Process>> = {
  startNode: async (t, options) => (await cluster(t, { schedules: undefined, ...options })).node,
  connect: async (t, options) => (await cluster(t, {})).join(options),
  async startReplica(t, options) {
    const storage = mkdtempSync(`${tmpdir()}/jobs-`);
    t.teardown(() => rmSync(storage, { recursive: true }));
    const replica = await startReplica({ storage, logger: false, ...options });
    t.teardown(() => replica.stop());
    return replica;
  },
};

const firstData = ({ schedules }: Process, kind: string, options = {}): Promise<unknown> =>
  new Promise((resolve, reject) => void schedules.handle(kind, ({ data }) => resolve(data), options).catch(reject));

for (const [entrance, start] of Object.entries(entrances)) {
  for (const [way, options] of Object.entries({ option: { jobs }, member: { member: defineMember({ jobs }) } }))
    test(`${entrance}: refuses a wrong job where it is planned, with the kinds in the ${way}`, async (t) => {
      const process = await start(t, options);
      const { schedules, maps } = process;
      const data = { too: 'ada' };
      const refused = await t.throwsAsync(schedules.plan('mail', '1', { data }), invalid(/kind mail.*to: /));
      t.like(refused, { issues: [{ path: ['to'] }] });
      await t.throwsAsync(schedules.plan('mail', '1'), invalid(/kind mail/));
      await t.throwsAsync(schedules.plan('mial', '1'), invalid(/"mial".*has mail, ping/));
      await t.throwsAsync(
        schedules.handle('constructor', () => {}),
        invalid(/has mail, ping/),
      );
      const transaction = maps.transaction((_, { plan }) => [plan('ping', '1'), plan('mail', '1', { data })]);
      await t.throwsAsync(transaction, invalid(/kind mail/));
      await t.throwsAsync(
        maps.transaction((_, { plan }) => plan('mial', '1')),
        invalid(/"mial"/),
      );
      t.deepEqual(await schedules.jobKinds(), []);

      await schedules.plan('ping', '1', { data });
      await maps.transaction((_, { plan }) => plan('mail', '1', { data: { to: 'ada' } }));
      t.deepEqual(await firstData(process, 'mail'), { to: 'ada', language: 'en' });
      t.deepEqual(await firstData(process, 'ping'), data);
    });

  test(`${entrance}: the schema of a kind converts the data once, also if handle gets it too`, async (t) => {
    const charge = z.object({ amount: z.number().transform((euros) => euros * 100) });
    const process = await start(t, { jobs: { charge, refund: charge, remind: z.object({ due: z.iso.date() }) } });
    await process.schedules.plan('charge', '1', { data: { amount: 5 } });
    await process.maps.transaction((_, { plan }) => plan('refund', '1', { data: { amount: 5 } }));
    for (const kind of ['charge', 'refund'])
      t.deepEqual(await firstData(process, kind, { schema: charge }), { amount: 500 });

    await process.schedules.plan('remind', '1', { data: { due: '2030-01-01' } });
    const another = z.object({ due: z.coerce.date() });
    t.deepEqual(await firstData(process, 'remind', { schema: another }), { due: new Date('2030-01-01') });
  });

  test(`${entrance}: names the kind whose schema returns a Date`, async (t) => {
    const { schedules, maps } = await start(t, { jobs: { remind: z.object({ due: z.coerce.date() }) } });
    const options = { data: { due: '2030-01-01' } };
    const refusal = invalid(/data\.due.*no Date.*kind "remind"/);
    await t.throwsAsync(schedules.plan('remind', '1', options), refusal);
    await t.throwsAsync(
      maps.transaction((_, { plan }) => plan('remind', '1', options)),
      refusal,
    );
  });

  test(`${entrance}: refuses an invalid option jobs`, async (t) => {
    await t.throwsAsync(start(t, { jobs: ['mail'] }), invalid(/^jobs .*mail: true/));
    await t.throwsAsync(start(t, { jobs: { mail: {} } }), invalid(/^jobs.mail .*Standard Schema/));
    await t.throwsAsync(start(t, { jobs: { mail: false } }), invalid(/^jobs.mail .*pass true/));
    await t.throwsAsync(start(t, { jobs: { '': true } }), invalid(/1 to 255/));
    await t.throwsAsync(start(t, { jobs, schedules: false }), invalid(/jobs needs schedules/));
    await t.throwsAsync(start(t, { jobs: { mail: true }, member: defineMember({ jobs }) }), invalid(/also set/));
  });
}

test('jobs: a plan stores the output of the schema, and the schema does not change it again', async (t) => {
  const { node, join } = await cluster(t, {});
  const client = await join({ jobs: { pay: z.object({ cents: z.number().transform((euros) => euros * 100) }) } });
  await client.schedules.plan('pay', '1', { data: { cents: 2 } });
  t.like(await node.schedules.job('pay', '1'), { data: { cents: 200 } });
  t.deepEqual(await firstData(client, 'pay'), { cents: 200 });
});

test('jobs: a job of an older program gets the defaults, and one that the schema refuses runs with a warning', async (t) => {
  const { node, join } = await cluster(t, {});
  const lines: string[] = [];
  const note = (_fields: object, line: string): number => lines.push(line);
  const client = await join({ jobs: { ...jobs, sms: jobs.mail }, logger: { warn: note, error: note } });
  await node.schedules.plan('mail', '1', { data: { to: 'ada', cc: 'bob' } });
  const data = { to: 'ada', cc: 'bob', language: 'en' };
  t.like(await client.schedules.job('mail', '1'), { data });
  t.like(await client.schedules.jobs('mail'), [{ data }]);
  t.deepEqual(await firstData(client, 'mail'), data);
  t.deepEqual(lines, []);
  await node.schedules.plan('sms', '1', { data: { to: 7 } });
  t.deepEqual(await firstData(client, 'sms'), { to: 7 });
  t.regex(lines.join(), /jobs of kind sms refuses a stored value/);
});

test('jobs: the schema of a kind fails a job of an older program, if handle gets it too', async (t) => {
  const { node, join } = await cluster(t, {});
  const client = await join({ jobs });
  await node.schedules.plan('mail', '1', { data: { to: 7 } });
  void client.schedules.handle('mail', () => t.fail(), { schema: jobs.mail });
  await until('the job has failed', async () => (await node.schedules.job('mail', '1'))?.state === 'failed');
  t.regex((await node.schedules.job('mail', '1'))?.error ?? '', /data of the job is refused.*to: /);
});

test('jobs: an asynchronous schema keeps the order of plan and cancel, and a transaction refuses it', async (t) => {
  const { join } = await cluster(t, {});
  const pending: (() => void)[] = [];
  const validate = (value: unknown) =>
    new Promise<{ value: unknown }>((resolve) => pending.push(() => resolve({ value })));
  const slow: JobsOptions = { mail: { '~standard': { version: 1, validate } } };
  const { schedules, maps } = await join({ jobs: slow });
  const calls = ['c', 'b', 'a'].map((key) => schedules.plan('mail', key, { group: 'ada', data: key }));
  const cancelled = schedules.cancel('mail', 'b');
  for (const resolve of pending.toReversed()) resolve();
  await Promise.all(calls);
  t.true(await cancelled);
  t.like(await schedules.jobs('mail', { group: 'ada' }), [{ key: 'c' }, { key: 'a' }]);
  await t.throwsAsync(
    maps.transaction((_, { plan }) => plan('mail', 'd')),
    invalid(/jobs.mail is asynchronous/),
  );
});
