// This file is only compiled. It checks that the option `jobs` types each entrance.

import {
  type Client,
  connect,
  defineMember,
  type JobInput,
  type Replica,
  type Schedules,
  type StartedNode,
  startNode,
  startReplica,
  type TypedSchedules,
} from 'paxakos';
import { z } from 'zod';

const jobs = { mail: z.object({ to: z.string(), language: z.string().default('en') }), ping: true };
const member = defineMember({ jobs: { mail: jobs.mail, ping: true }, maps: { stock: z.number() } });
const common = { members: ['a'], transport: 'memory:' };
declare function show(text: string | undefined): void;
type Same<One, Other> = (<T>() => T extends One ? 1 : 2) extends <T>() => T extends Other ? 1 : 2 ? true : false;

export async function calls(): Promise<void> {
  const replica = await startReplica({ storage: 'data', jobs, maps: { stock: z.number() } });
  const { schedules } = replica;
  await schedules.plan('mail', '1', { data: { to: 'ada' }, at: new Date(), signal: AbortSignal.abort() });
  await schedules.plan('ping', '1');
  await schedules.plan('ping', '1', { data: 7 });
  // @ts-expect-error: there is no such kind
  await schedules.plan('mial', '1', { data: { to: 'ada' } });
  // @ts-expect-error: the field is misspelt
  await schedules.plan('mail', '1', { data: { to: 'ada', langauge: 'de' } });
  // @ts-expect-error: the data is missing
  await schedules.plan('mail', '1');
  // @ts-expect-error: the data is missing
  await schedules.plan('mail', '1', { group: 'ada' });
  await schedules.handle('mail', ({ data }) => show(data.language.trim()));
  await schedules.handle('ping', ({ data }) => show(data), { schema: z.string() });
  // @ts-expect-error: the data of this kind is unknown
  await schedules.handle('ping', ({ data }) => show(data));
  // @ts-expect-error: the handler expects other data
  await schedules.handle('mail', ({ data }: { data: { phone: string } }) => show(data.phone));
  // @ts-expect-error: there is no such kind
  await schedules.handle('mial', () => {});
  show((await schedules.job('mail', '1'))?.data.language);
  show((await schedules.jobs('mail'))[0]?.data.to);
  // @ts-expect-error: there is no such kind
  await schedules.job('mial', '1');
  // @ts-expect-error: there is no such kind
  await schedules.jobs('mial');
  // @ts-expect-error: there is no such kind
  await schedules.cancel('mial', '1');
  for (const { kind } of await schedules.jobKinds()) show((await schedules.jobs(kind))[0]?.key);
  await schedules.jobs('paxakos/invalid');
  await replica.maps.transaction(({ stock }, { plan, cancel }) => {
    stock.set('apple', 1);
    plan('mail', '1', { data: { to: 'ada' } });
    cancel('ping', '1');
    // @ts-expect-error: the field has another type
    plan('mail', '1', { data: { to: 7 } });
    // @ts-expect-error: there is no such kind
    cancel('mial', '1');
  });
  // A library that takes any replica still takes this one.
  [replica] satisfies (Replica & Client)[];
  [schedules] satisfies (Schedules & TypedSchedules<typeof jobs>)[];
}

export async function generic(): Promise<void> {
  const maps = { stock: z.number(), notes: true };
  const replica = await startReplica({ storage: 'data', jobs, maps });
  const enqueue = <Kind extends keyof typeof jobs>(kind: Kind, data: JobInput<(typeof jobs)[Kind]>) =>
    replica.schedules.plan(kind, '1', { data });
  const enqueueWith = <Kind extends keyof typeof jobs>(kind: Kind, data: JobInput<(typeof jobs)[Kind]>) =>
    replica.maps.transaction((_, { plan }) => plan(kind, '1', { data }));
  await enqueue('mail', { to: 'ada' });
  await enqueueWith('ping', 7);
  // @ts-expect-error: the field has another type
  await enqueue('mail', { to: 7 });
  // @ts-expect-error: the map has numbers
  await replica.maps.stock.set('apple', 'many');
  await replica.maps.notes.set('apple', 'many');
}

export async function outputs(): Promise<void> {
  const due = z.iso.datetime();
  const { schedules } = await startReplica({
    storage: 'data',
    jobs: {
      date: z.object({ items: z.array(z.object({ due: due.transform((text) => new Date(text)) })) }),
      bigint: z.coerce.bigint(),
      text: z.object({ due: z.date().transform((date) => date.toISOString()) }),
      json: z.object({ body: z.json(), any: z.any(), unknown: z.unknown(), pair: z.tuple([due, z.null()]).optional() }),
    },
  });
  // @ts-expect-error: a job cannot store a Date
  await schedules.plan('date', '1', { data: { items: [{ due: '2030-01-01T00:00:00Z' }] } });
  // @ts-expect-error: a job cannot store a bigint
  await schedules.plan('bigint', '1', { data: '7' });
  await schedules.plan('text', '1', { data: { due: new Date() } });
  await schedules.plan('json', '1', { data: { body: [{ deep: [1] }], any: 1, unknown: 2 } });
}

export async function entrances(): Promise<void> {
  const node = await startNode({ ...common, id: 'a', jobs, maps: { stock: true } });
  const all = [
    node,
    await startNode({ ...common, id: 'a', member }),
    await connect({ ...common, jobs }),
    await connect({ ...common, member }),
    await startReplica({ storage: 'data', jobs: { mail: jobs.mail, ping: true } }),
    await startReplica<typeof member>({ storage: 'data', member: './member.js' }),
  ] as const;
  type Kinds<Process> = Process extends { schedules: TypedSchedules<infer Jobs> } ? keyof Jobs : 'untyped';
  true satisfies Same<Kinds<(typeof all)[number]>, 'mail' | 'ping'>;
  // @ts-expect-error: there is no such kind
  await node.maps.transaction((_, { plan }) => plan('mial', '1'));
  node satisfies StartedNode<{ jobs: typeof jobs }> & StartedNode<{ schedules: true }>;

  const both = await startReplica({ storage: 'data', member, jobs: { sms: z.string() } });
  await both.schedules.plan('sms', '1', { data: 'hello' });
  await both.schedules.plan('mail', '1', { data: { to: 'ada' } });

  // @ts-expect-error: a kind needs true or a schema
  await startReplica({ storage: 'data', jobs: { mail: 'string' } });
  const plain = await startReplica({ storage: 'data', schedules: true });
  true satisfies Same<typeof plain.schedules, Schedules>;
}

export async function ifAbsent(): Promise<void> {
  const { maps, schedules } = await startReplica({ storage: 'data', jobs, maps: { stock: true } });
  (await schedules.plan('ping', '1', { if: 'absent' })) satisfies boolean;
  (await maps.transaction((_, { plan }) => plan('mail', '1', { data: { to: 'ada' }, if: 'absent' }))) satisfies boolean;
  await (schedules.plan('ping', '1') satisfies Promise<void>);
  const enqueue = <Kind extends keyof typeof jobs>(kind: Kind, data: JobInput<(typeof jobs)[Kind]>): Promise<boolean> =>
    schedules.plan(kind, '1', { data, if: 'absent' });
  await enqueue('mail', { to: 'ada' });
  // @ts-expect-error: the kind needs data
  await schedules.plan('mail', '1', { if: 'absent' });
}
