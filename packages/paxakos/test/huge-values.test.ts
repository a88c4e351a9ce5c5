// Goal: a value beyond its limit costs only as much as the limit (H114). Method: lists whose rows count how often they are read.
import { jsonCodec } from '@paxakos/core';
import test from 'ava';
import { defineMember } from '../src/index.ts';
import { schemaOf } from './bank.ts';
import { collect, MemberCluster, type Untyped } from './member-cluster.ts';

const rowBytes = 64 * 1024;
const rowsPerMiB = 16;
const text = 'x'.repeat(rowBytes);

/** A member whose query and whose handler return a list of this size. */
async function withList(mebibytes: number, options: object = {}) {
  let reads = 0;
  const row = {
    get text() {
      reads += 1;
      return text;
    },
  };
  const list = Array.from({ length: mebibytes * rowsPerMiB }, () => row);
  const create = () => ({ entryTypes: ['list'], apply: () => list, freeze: () => text.repeat(3) });
  const member = defineMember({
    state: { create, thaw: create },
    maps: { lists: true, checked: schemaOf<unknown>(() => true) },
    queries: { list: (_, isShort?: unknown) => (isShort === true ? [] : list) },
  });
  const cluster = await new MemberCluster(['a']).startAll(member, options);
  const client = await cluster.connect(member);
  /** Returns the mebibytes that were read since the last call. */
  const takeRead = (): number => {
    const read = reads / rowsPerMiB;
    reads = 0;
    return read;
  };
  return {
    clock: cluster.clock,
    client,
    callers: [cluster.node('a') as unknown as typeof client, client],
    list,
    takeRead,
  };
}

const entry = (fields: object = {}) => ({ id: crypto.randomUUID(), type: 'list', ...fields });
const errorOf = (call: Promise<unknown>): Promise<unknown> => call.catch((error: unknown) => error);
/** The limit of a result is a little above 1 MiB, so one more row is read. */
const resultMiB = 1 + 1 / rowsPerMiB;
const tooLarge = { code: 'PAXAKOS_QUERY', reason: 'result' };

test('H114: queries and watches read a result of 24 MiB only up to the limit', async (t) => {
  const { clock, callers, takeRead } = await withList(24);
  for (const caller of callers) {
    const errors = await clock.run(
      Promise.all(Array.from({ length: 40 }, (_, at) => errorOf(caller.query('list', at)))),
    );
    for (const error of errors) t.like(error, tooLarge);
    t.is(takeRead(), 40 * resultMiB);
    t.like(await clock.run(collect(caller.watch('list')).end), tooLarge);
    t.is(takeRead(), resultMiB);
  }
});

test('H114: with another codec, equal queries share the refusal, and others do not', async (t) => {
  const encode = (value: unknown): Uint8Array =>
    Array.isArray(value) ? Buffer.from(JSON.stringify(value)) : jsonCodec.encode(value);
  const { clock, client, takeRead } = await withList(2, { codec: { ...jsonCodec, encode } });
  const calls = Array.from({ length: 41 }, (_, at) => errorOf(client.query('list', at === 40)));
  const results = await clock.run(Promise.all(calls));
  t.deepEqual(results.pop(), []);
  for (const error of results) t.like(error, tooLarge);
  t.is(takeRead(), 2);
});

test('H114: an argument, the value of a key, and an entry are read only up to their limits', async (t) => {
  const { clock, client, callers, list, takeRead } = await withList(24);
  // The first entry of a type waits, and so is copied.
  await clock.run((callers[0] as (typeof callers)[0]).append(entry()));
  takeRead();
  for (const caller of callers) {
    const { lists, checked } = caller.maps as Untyped;
    const calls = [
      // The codec reads up to the limit, and so does each count of open calls. The append of a client has two.
      [() => caller.query('list', list), 2 / rowsPerMiB],
      [() => lists.set('all', list), 2],
      [() => caller.append(entry({ list })), (caller === client ? 3 : 2) * 16],
    ] as const;
    for (const [call, limit] of calls) {
      t.like(await clock.failure(call()), { code: 'PAXAKOS_INVALID' });
      t.is(takeRead(), limit);
    }
    t.like(await clock.failure(checked.set('all', list)), { code: 'PAXAKOS_INVALID' });
    // The copy for a schema reads each row twice, but shares its text.
    t.is(takeRead(), 1 + 2 * 24);
  }
});

test('H114: an outcome that no message holds is not encoded, and its entry is committed', async (t) => {
  const { clock, client, takeRead } = await withList(100);
  const commit = await clock.run(client.append(entry()));
  await t.throwsAsync(commit.applied(), {
    code: 'PAXAKOS_INVALID',
    message: /has taken effect.*An outcome can be up to 16 MiB/,
  });
  // The session reads up to its limit. The copy for the caller reads each row twice, but shares its text.
  t.is(takeRead(), 16 + 2 * 100);
});
