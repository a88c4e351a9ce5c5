// Goal: the locks of members and clients keep their guarantees under faults, in both formats. Method: workers take, await, withdraw, revoke
// and release locks while messages are lost, repeated and reordered, and processes are cut off or paused. `SEEDS` sets the number of runs.

import { seedCount, seeded } from '@paxakos/testing';
import test from 'ava';
import type { Locks } from '../../src/index.ts';
import type { Lock } from '../../src/locks/locks-api.ts';
import { durationMs, startedCluster, withoutBatches } from '../client-cluster.ts';

const names = ['x', 'y', 'z'];

/** Resolves to the violations of one run, and to the number of holds. */
async function run(seed: number): Promise<{ violations: readonly string[]; holds: number }> {
  const cluster = await startedCluster(seed, seed % 4 === 3 ? withoutBatches : {});
  const { clock, network } = cluster;
  const timers = clock.view();
  const random = seeded(seed);
  const pick = <Item>(items: readonly Item[]): Item => items[Math.floor(random() * items.length)] as Item;
  const sleep = (ms: number): Promise<void> => new Promise((resolve) => void timers.after(ms, resolve));
  const clients = [await cluster.connect('v', 'a'), await cluster.connect('w', 'b')];
  const violations: string[] = [];
  const holding = new Set<Lock>();
  const tokens = new Map<string, number>();
  let holds = 0;
  let isOver = false;
  const hold = async (lock: Lock): Promise<void> => {
    if (!lock.isHeld) return;
    holds += 1;
    for (const name of lock.names) {
      if ([...holding].some((other) => other.isHeld && other.names.includes(name))) violations.push(`two hold ${name}`);
      if (lock.token <= (tokens.get(name) ?? 0)) violations.push(`the token of ${name} falls to ${lock.token}`);
      tokens.set(name, lock.token);
    }
    holding.add(lock);
    await sleep(pick([0, 10, 300, 2 * durationMs * random()]));
    holding.delete(lock);
  };
  const work = async (locks: Locks): Promise<void> => {
    const expected = ['PAXAKOS_LEASE_LOST', 'PAXAKOS_LEASE_TIMEOUT'];
    const onError = (error: Error & { code: string }): void =>
      void (expected.includes(error.code) || violations.push(String(error)));
    const onRevokeError = (error: Error & { code: string }): void =>
      void (['PAXAKOS_UPGRADE', 'PAXAKOS_NO_QUORUM'].includes(error.code) || violations.push(String(error)));
    for (;;) {
      const options = pick([{}, { waitMs: 0 }, { waitMs: 500 }, { onPlace: () => {} }, { holdMsMax: 200 }]);
      if (random() < 0.1) await locks.revoke(pick(names)).catch(onRevokeError);
      await locks.using(pick([['x'], ['y'], ['z'], ['y', 'x']]), hold, options).catch(onError);
      await sleep(pick([0, 0, 50]) + 1);
      if (isOver) return;
    }
  };
  network.setAll({ delayMs: 2, jitterMs: 30, loss: 0.03, duplication: 0.03 });
  const workers = [...clients, cluster.node('c')].flatMap(({ locks }) => [work(locks), work(locks), work(locks)]);
  for (let fault = 0; fault < 8; fault += 1) {
    const id = pick(['a', 'b', 'c', 'v', 'w']);
    const client = clients.find((each) => each.id === id);
    const isPause = random() < 0.5;
    if (!isPause) network.cut(id);
    else if (client === undefined) cluster.pause(id);
    else cluster.clockOf(client).freeze();
    await clock.pass(2 * durationMs * random());
    if (!isPause) network.heal();
    else if (client === undefined) cluster.resume(id);
    else cluster.clockOf(client).thaw();
    await clock.pass(3_000);
  }
  isOver = true;
  await clock.run(Promise.all(workers));
  // No claim stays behind, although all processes keep running.
  await clock.run(cluster.node('a').locks.take(names, { waitMs: 3 * durationMs }));
  return { violations, holds };
}

for (let seed = 0; seed < seedCount(4, 2); seed += 1)
  test.serial(`H26: no lock has two holders, tokens increase, and every call ends (seed ${seed})`, async (t) => {
    const { violations, holds } = await run(seed);
    t.deepEqual(violations, []);
    t.true(holds > 10, `${holds} holds`);
  });
