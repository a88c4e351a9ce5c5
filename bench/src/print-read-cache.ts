import { join } from 'node:path';
import { Redis } from 'ioredis';
import { startReplica } from 'paxakos';
import { keyvStore } from 'paxakos/stores';
import type { BenchOptions } from './bench-options.ts';
import { machine } from './compare/compare.ts';
import { figure, median, table } from './compare/report.ts';
import { keyOf, keys, payloadText } from './participant.ts';
import { startSyncedRedis } from './peers/servers.ts';
import { startRemote } from './remote.ts';
import { type Operation, runLoad } from './run-load.ts';
import { Scope } from './scope.ts';

/** With shorter turns, a lone first read would run too rarely for V8 to optimise it. */
const [warmTurns, turns, turnMs] = [3, 7, 1_000];
/** More than the cache holds, so a key is dropped before it is read again. */
const coldKeys = Array.from({ length: 20_000 }, (_, index) => `cold-${index}`);

type Read = (key: string) => Promise<unknown>;

function reading(read: Read, nextKey: (index: number) => string): Operation {
  return { call: (index) => read(nextKey(index)), isRight: (result) => result !== undefined && result !== null };
}

function coldReading(read: Read): Operation {
  let count = 0;
  return reading(read, () => coldKeys[count++ % coldKeys.length] as string);
}

/** Prints the first and the repeated reads of a replica that does not host, beside those of Redis on a Unix socket. All take turns. */
export async function printReadCache({ scale }: BenchOptions): Promise<void> {
  await using scope = new Scope();
  const [storage, path] = [scope.newDirectory(), join(scope.directory, 'redis.sock')];
  await startSyncedRedis(scope, scope.newDirectory(), '--unixsocket', path);
  await startRemote(scope, 'replica', storage);
  await using replica = await startReplica({ storage, canHost: false, maps: { values: true, keyv: true } });
  const redis = new Redis({ path });
  scope.own({ [Symbol.asyncDispose]: async () => redis.disconnect() });
  const [map, store] = [replica.maps.values, keyvStore(replica.maps.keyv)];
  for (let from = 0, all = [...keys, ...coldKeys]; from < all.length; from += 1_000)
    await Promise.all(
      all.slice(from, from + 1_000).flatMap((key) => [map.set(key, payloadText), redis.set(key, payloadText)]),
    );
  await Promise.all(keys.map((key) => store.set(key, payloadText)));
  const cases = Object.entries({
    'Redis on a Unix socket': reading((key) => redis.get(key), keyOf),
    'a first get': coldReading((key) => map.get(key)),
    'a repeated get': reading((key) => map.get(key), keyOf),
    'a repeated get of the Keyv store': reading((key) => store.get(key), keyOf),
  });
  const rows = cases.map(([title]) => [title]);
  for (const inFlight of [1, 64]) {
    const rates = cases.map((): number[] => []);
    for (let turn = 0; turn < warmTurns + turns; turn += 1)
      for (const [at, [, operation]] of cases.entries()) {
        const { perSecond } = await runLoad(operation, { inFlight, ms: turnMs * scale });
        if (turn >= warmTurns) rates[at]?.push(perSecond);
      }
    for (const [at, own] of rates.entries()) {
      const ratio = median(own.map((rate, turn) => rate / (rates[0]?.[turn] as number)));
      if (inFlight === 1) rows[at]?.push(`${figure(1e6 / median(own))} µs`, (1 / ratio).toFixed(2));
      else rows[at]?.push(figure(median(own)), ratio.toFixed(2));
    }
  }
  const head = ['', 'one at a time', 'against Redis', 'a second, 64 in flight', 'against Redis'];
  console.log(`${machine()}\n\n${table(head, rows)}`);
}
