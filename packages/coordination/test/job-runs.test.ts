// Goal: the log lets one run of a job begin at a time, however the processes behave (H121). Method: apply entries to a state, which is
// frozen and thawed before each of them.
import { jsonCodec } from '@paxakos/core';
import test from 'ava';
import { combinedState, coordinated } from '../src/state/combined/coordinated.ts';
import { decodeOutcomes, encodeBatch } from '../src/state/entries/map-batch.ts';
import { jobsMap, type MapCall } from '../src/state/entries/map-entry.ts';
import { jobLockOf } from '../src/state/entries/reserved-names.ts';

const bytesOf = (text: string): Uint8Array => new TextEncoder().encode(text);
const key = 'mail\na';

function log(thaws = true) {
  const factory = coordinated();
  let state = combinedState(factory.create());
  let round = 0;
  const apply = (entry: object) => {
    if (thaws) state = combinedState(factory.thaw(jsonCodec.decode(jsonCodec.encode(state.freeze()))));
    return state.apply({ id: 'x', version: 1, ...entry } as never, { round: ++round } as never);
  };
  const call = (parts: Partial<MapCall>) =>
    decodeOutcomes(apply({ type: 'map/batch', bytes: encodeBatch([{ conditions: [], operations: [], ...parts }]) }))[0];
  const versionOf = (of = key): number => state.maps.get(jobsMap, of)?.version ?? 0;
  const holderOf = (lock: string): number => state.leases.holderOf(lock)?.token ?? 0;
  const take = (lock: string): number => {
    const claims = [{ names: [lock], claim: lock, limit: 1, queue: false }];
    apply({ type: 'lease/take', session: lock, holder: 'a', durationMs: 1_000, claims });
    return holderOf(lock);
  };
  const plan = (of = key) => call({ operations: [{ map: jobsMap, key: of, value: bytesOf('{}') }] });
  const pause = (name: string, isPaused = true) => call({ step: { kind: 'pause', name, isPaused } })?.type;
  const start = (lock: string, more: object = {}, parts: Partial<MapCall> = {}) => {
    const of = Object(more).key ?? key;
    const [head, tail] = [bytesOf('['), bytesOf(']')];
    const step = {
      kind: 'start',
      key: of,
      lock,
      holder: holderOf(lock),
      version: versionOf(of),
      head,
      tail,
      ...more,
    } as const;
    return call({ ...parts, step })?.count;
  };
  const end = (lock: string, token: number, version = versionOf()) => {
    const address = { map: jobsMap, key };
    const step = { kind: 'end', key, holder: holderOf(lock), token } as const;
    return call({ step, conditions: [{ ...address, version }], operations: [address] })?.type;
  };
  take('x');
  take('y');
  plan();
  return { state: () => state, apply, call, pause, take, plan, start, end, versionOf, holderOf };
}

test('H121: a run begins only for the offered version, and its job has its token', (t) => {
  const { state, plan, start, versionOf } = log();
  const offered = versionOf();
  plan();
  t.is(start('x', { version: offered }), undefined);
  t.is(start('x', { key: 'mail\nabsent' }), undefined);
  const token = start('x');
  t.deepEqual(state().maps.get(jobsMap, key)?.value, bytesOf(`[${token}]`));
});

test('H121: a new plan waits for the end of the run, which changes nothing else', (t) => {
  const { plan, start, end, versionOf } = log();
  const first = start('x') as number;
  const claimed = versionOf();
  plan();
  t.deepEqual([start('x'), start('y')], [undefined, undefined]);
  t.deepEqual(
    [end('y', first, claimed), end('x', first + 1, claimed), start('y')],
    ['conflict', 'conflict', undefined],
  );
  t.is(end('x', first, claimed), 'conflict');
  t.true((start('y') as number) > first);
});

test('H121: a run lives as long as its lock, also if that is revoked, and no run begins under such a lock', (t) => {
  const { apply, take, plan, start, holderOf } = log();
  const holder = holderOf('x');
  start('x');
  plan('mail\nb');
  apply({ type: 'lease/revoke', version: 3, name: 'x', tokenMin: holder, tokenMax: holder });
  t.deepEqual([start('y'), start('x', { key: 'mail\nb' })], [undefined, undefined]);
  apply({ type: 'lease/end', session: 'x' });
  take('x');
  t.is(start('x', { holder }), undefined);
  t.not(start('y'), undefined);
});

test('H121: no run begins while a process of 0.5 holds the lock of the job, and the tokens of both kinds rise', (t) => {
  const { apply, take, start } = log();
  const older = take(jobLockOf(key));
  t.is(start('x'), undefined);
  apply({ type: 'lease/end', session: jobLockOf(key) });
  const token = start('x') as number;
  t.true(older < token && token < take('z'));
});

test('H112: the tokens of locks do not depend on whether a job exists', (t) => {
  const [one, other] = [log(), log()];
  one.start('x');
  other.start('x', { key: 'mail\nabsent' });
  t.is(one.take('z'), other.take('z'));
});

test('the runs of dead processes are forgotten, even if their jobs never run again', (t) => {
  const { state, apply, take, plan, start } = log();
  for (let life = 0; life < 50; life += 1) {
    take('z');
    plan(`mail\n${life}`);
    start('z', { key: `mail\n${life}` });
    apply({ type: 'lease/end', session: 'z' });
  }
  t.is(state().maps.freeze().runs?.length, 1);
});

test('H121: during a pause, no process begins a run, not even one of 0.5, but plans and ends take effect', (t) => {
  const { call, pause, plan, start, versionOf } = log();
  const claim = { head: bytesOf('{"run":{"token":'), tail: bytesOf('}}') };
  const address = { map: jobsMap, key };
  const set = (text: string) =>
    call({ conditions: [{ ...address, version: versionOf() }], operations: [{ ...address, value: bytesOf(text) }] })
      ?.type;
  t.deepEqual([pause('mail'), pause('mail'), pause('a\nb')], ['committed', 'committed', 'void']);
  t.deepEqual([start('x', claim), set('{"run":{"token":5}}')], [undefined, 'conflict']);
  t.deepEqual([plan()?.type, set('{"data":{"run":1},"last":{}}')], ['committed', 'committed']);
  plan('mails\na');
  t.not(start('x', { ...claim, key: 'mails\na' }), undefined);
  pause('mail', false);
  t.not(start('x', claim), undefined);
});

/** Plans `a` and `b` in one group. `begin` starts a job as a present handler does, and `finish` ends its run with this record. */
function grouped(thaws = true) {
  const all = log(thaws);
  const text = (more = '', group = 'g'): string => `{"format":2,"group":"${group}"${more}}`;
  const write = (of: string, value?: string) => ({ map: jobsMap, key: of, ...(value && { value: bytesOf(value) }) });
  const set = (of: string, value?: string) => all.call({ operations: [write(of, value)] });
  const begin = (lock: string, of: string) => {
    const offered = new TextDecoder().decode(all.state().maps.get(jobsMap, of)?.value);
    const head = bytesOf(`${offered.slice(0, -1)},"holdsGroup":true,"token":`);
    return all.start(lock, { key: of, head, tail: bytesOf('}') });
  };
  const finish = (lock: string, value?: string) =>
    all.call({ step: { kind: 'end', key, holder: all.holderOf(lock), token: 0 }, operations: [write(key, value)] });
  for (const of of [key, 'mail\nb']) set(of, text());
  return { ...all, text, set, begin, finish };
}

test('H121: the log refuses a second run in a group, also after the first job is cancelled or has moved', (t) => {
  for (const change of [undefined, '{}', '{"format":2,"group":"other"}']) {
    const { text, set, begin, finish } = grouped();
    const first = begin('x', key) as number;
    set(key, change);
    t.deepEqual([begin('x', 'mail\nb'), begin('y', 'mail\nb')], [undefined, undefined]);
    set('mail\nc', text('', 'h'));
    set('post\nb', text());
    t.false([begin('y', 'mail\nc'), begin('y', 'post\nb')].includes(undefined));
    finish('x', change);
    t.true((begin('y', 'mail\nb') as number) > first);
  }
});

test('H121: the log lets no job overtake one that has failed, or whose process has died', (t) => {
  const { state, apply, text, set, begin, finish } = grouped();
  begin('x', key);
  apply({ type: 'lease/end', session: 'x' });
  t.is(begin('y', 'mail\nb'), undefined);
  t.not(begin('y', key), undefined);
  finish('y', text(',"holdsGroup":true'));
  t.is(begin('y', 'mail\nb'), undefined);
  set(key, text());
  t.deepEqual(state().maps.freeze().kinds?.holds, []);
  t.not(begin('y', 'mail\nb'), undefined);
});

test('H121: a dead run of a group does not hide the living one, with snapshots or without', (t) => {
  for (const thaws of [true, false]) {
    const { apply, text, set, begin } = grouped(thaws);
    const beginOther = (name: string) => set(`mail\n${name}`, text('', name)) && begin('y', `mail\n${name}`);
    // Each start sweeps two runs. Behind these, the dead one is still there when the living one begins.
    for (const name of 'cdef') beginOther(name);
    begin('x', key);
    set(key);
    apply({ type: 'lease/end', session: 'x' });
    t.not(begin('y', 'mail\nb'), undefined);
    set('mail\nb', text('', 'moved'));
    set(key, text());
    for (const name of 'hijk') {
      beginOther(name);
      t.is(begin('y', key), undefined);
    }
  }
});

test('H121: an offer from before a job got its group cannot start it', (t) => {
  const { text, set, start, plan, versionOf } = grouped();
  plan();
  const version = versionOf();
  set(key, text());
  t.is(start('x', { version }), undefined);
});

test('H112: a start that a replay finds with another group than it had takes effect as before', (t) => {
  const { state, begin, start } = grouped();
  begin('x', 'mail\nb');
  t.not(start('y'), undefined);
  t.deepEqual(state().maps.freeze().kinds?.holds, [['mail\nb', 'mail\ng']]);
});

test('a pause needs no room, but only 1,000 kinds can have one', (t) => {
  const { state, apply } = log();
  const pause = (name: string) =>
    ({ conditions: [], operations: [], step: { kind: 'pause', name, isPaused: true } }) as const;
  const bytes = encodeBatch([...Array.from({ length: 1_001 }, (_, at) => pause(`${at}`)), pause('0')]);
  const { jobs } = state().maps.usage;
  const types = decodeOutcomes(apply({ type: 'map/batch', bytes })).map(({ type }) => type);
  t.deepEqual([types.slice(999), state().maps.usage.jobs], [['committed', 'full', 'committed'], jobs]);
});

test('H121: a start takes effect together with its conditions and operations, or not at all', (t) => {
  const { state, plan, start, versionOf } = log();
  const turn = { map: 'paxakos/turns', key: 'ada' };
  const parts = { conditions: [{ ...turn, version: 0 }], operations: [{ ...turn, value: bytesOf('1') }] };
  plan('mail\nb');
  const offered = versionOf('mail\nb');
  t.not(start('x', {}, parts), undefined);
  t.is(start('y', { key: 'mail\nb' }, parts), undefined);
  t.deepEqual([versionOf('mail\nb'), state().maps.jobs.runs?.tokenOf('mail\nb')], [offered, undefined]);
});

const textOf = (bytes: Uint8Array | undefined): string => new TextDecoder().decode(bytes);
const data = String.raw`{"data":["}",{"a":"\\"}],"text":"\",\"data\":\n"}`;

for (const [name, stored, body] of [
  ['of format 11', `{"format":1\n,"data":${data}}`, `,"data":${data}}`],
  ['of 0.11 with its data last', `{"format":1,"at":5,"data":${data}}`, `,"data":${data}}`],
  [
    'of 0.11 amid its attempts',
    `{"format":1,"last":{"error":",\\"data\\":1"},"data":${data},"plan":7}`,
    `,"data":${data}}`,
  ],
  ['of 0.11 without data', '{"format":1,"last":{"attempt":1,"data":1}}', '}'],
] as const)
  test(`H111: a start and a new head keep the data of a job ${name}`, (t) => {
    const { call, start, state, versionOf } = log();
    const job = { map: jobsMap, key };
    const store = () => call({ operations: [{ ...job, value: bytesOf(stored) }] });
    store();
    t.is(state().maps.format, 10);
    const conditions = [{ ...job, version: versionOf() }];
    call({ conditions, operations: [{ ...job, value: bytesOf('{"format":1,"at":9\n'), keepsBody: true }] });
    t.is(textOf(state().maps.get(jobsMap, key)?.value), `{"format":1,"at":9\n${body}`);
    store();
    const token = start('x', { head: bytesOf('{"token":'), tail: bytesOf('\n'), keepsBody: true });
    t.is(textOf(state().maps.get(jobsMap, key)?.value), `{"token":${token}\n${body}`);
    t.is(state().maps.format, 11);
  });

test('H41: a batch of version 10 cannot have a step that keeps the body of a job', (t) => {
  const { apply, state } = log();
  const operations = [{ map: jobsMap, key, value: bytesOf('{"format":1\n'), keepsBody: true }];
  apply({ type: 'map/batch', bytes: encodeBatch([{ conditions: [], operations }]).with(0, 10) });
  t.deepEqual([state().maps.format, textOf(state().maps.get(jobsMap, key)?.value)], [10, '{}']);
});
