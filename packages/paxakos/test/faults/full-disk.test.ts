// Goal: an operator can delete the keys that have filled the volume of a sole member, also after a restart, and a member goes on once a full disk has
// space again (H131). Method: real members on a small tmpfs.
import { cpSync, readdirSync, rmSync, statfsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { canMount, dataFolder, skipUnless, smallDisk, until } from '@paxakos/testing';
import ava from 'ava';
import { isPaxakosError, type Replica, startNode, startReplica, systemClock } from '../../src/index.ts';

const test = skipUnless(canMount(), 'the right to mount', ava.serial);
const value = 'x'.repeat(250_000);
type Member = Replica<{ m: string }>;

const options = { maps: { m: true }, locks: true, logger: false } as const;
const entrances: Readonly<Record<string, (storage: string, more?: object) => Promise<unknown>>> = {
  startNode: (storage, more) =>
    startNode({ ...options, ...more, id: 'a', members: ['a'], transport: 'memory:', storage }),
  startReplica: (storage, more) => startReplica({ ...options, ...more, storage }),
};

const codesOf = async (member: Member): Promise<string[]> => (await member.health()).details.map(({ code }) => code);

const untilProblem = (member: Member, code: string, isThere = true): Promise<unknown> =>
  until(
    `${isThere ? 'the' : 'the end of the'} problem ${code}`,
    async () => (await codesOf(member)).includes(code) === isThere,
  );

/** Writes a file that leaves this many mebibytes of the volume free. */
function leaveFree(mount: string, mebibytes: number): void {
  const { bavail, bsize } = statfsSync(mount);
  writeFileSync(join(mount, 'ballast'), new Uint8Array(bavail * bsize - mebibytes * 2 ** 20));
}

for (const [entrance, start] of Object.entries(entrances)) {
  test(`H131 ${entrance}: keys that have filled the volume can be deleted after a restart, and writes then go on`, async (t) => {
    const storage = join(smallDisk(t, '64m'), 'data');
    let count = 0;
    {
      await using member = (await start(storage)) as Member;
      const fill = async (): Promise<void> => {
        for (; ; count += 1) await member.maps.m.set(`key ${count}`, value);
      };
      t.like(await t.throwsAsync(fill, { message: /disk of the only member is nearly full.*delete keys/ }), {
        code: 'PAXAKOS_UNACCEPTABLE',
        effect: 'none',
      });
      t.true(count > 100, `${count} keys`);
      t.true((await codesOf(member)).includes('diskNearlyFull'));
    }
    await using member = (await start(storage)) as Member;
    t.true((await member.maps.m.get(`key ${count - 1}`))?.value === value);
    // The calls share batches, so a refused value must not take a deletion with it.
    const refused = member.maps.m.set('more', value).catch((error: unknown) => {
      if (!isPaxakosError(error, 'PAXAKOS_UNACCEPTABLE')) throw error;
    });
    await Promise.all([refused, ...Array.from({ length: count - 5 }, (_, at) => member.maps.m.delete(`key ${at}`))]);
    await untilProblem(member, 'diskNearlyFull', false);
    await member.maps.m.set('after', value);
    t.false((await codesOf(member)).includes('snapshotsFailing'));
  });

  for (const how of ['run', 'cancelled'])
    test(`H131 ${entrance}: jobs that have filled the volume can be ${how} after a restart, which frees it`, async (t) => {
      const storage = join(smallDisk(t, '64m'), 'data');
      const data = value.slice(0, 100_000);
      const keys: string[] = [];
      {
        await using member = (await start(storage, { schedules: true })) as Member;
        const fill = async (): Promise<void> => {
          for (; ; keys.push(`${keys.length}`)) await member.schedules.plan('mail', `${keys.length}`, { data });
        };
        await t.throwsAsync(fill, { code: 'PAXAKOS_UNACCEPTABLE' });
        t.true(keys.length > 250, `${keys.length} jobs`);
      }
      await using member = (await start(storage, { schedules: true })) as Member;
      const intact = new Set<string>();
      const failOnce = (run: { key: string; data: unknown; attempt: number }): void => {
        if (run.attempt === 1) throw new Error('it is down');
        if (run.data === data) intact.add(run.key);
      };
      if (how === 'run') void member.schedules.handle('mail', failOnce, { failed: 'retry', backoffMs: 1 });
      else for (const key of keys) await member.schedules.cancel('mail', key);
      await until('the end of the backlog', async () => (await member.schedules.jobKinds()).length === 0);
      t.is(intact.size, how === 'run' ? keys.length : 0);
      await untilProblem(member, 'diskNearlyFull', false);
      await member.schedules.plan('mail', 'after', { data });
    });

  test(`H131 ${entrance}: locks cannot use up the reserve, and a member goes on once other files have made way`, async (t) => {
    const mount = smallDisk(t, '64m');
    await using member = (await start(join(mount, 'data'))) as Member;
    await member.maps.m.set('old', 'value');
    leaveFree(mount, 4);
    // The first measurement may have seen only a part of the ballast.
    const isMeasured = ({ message }: { message: string }): boolean => /nearly full: [0-4]\.\d MiB/.test(message);
    await until('the whole ballast', async () => (await member.health()).details.some(isMeasured));
    await t.throwsAsync(member.locks.take('lock'), { code: 'PAXAKOS_UNACCEPTABLE' });
    await t.throwsAsync(member.maps.m.increment('count' as never), { code: 'PAXAKOS_UNACCEPTABLE' });
    await member.maps.m.delete('old');
    rmSync(join(mount, 'ballast'));
    await untilProblem(member, 'diskNearlyFull', false);
    await member.locks.using('lock', () => member.maps.m.set('new', 'value'));
  });
}

test('H131 a snapshot frees the disk as soon as the keys are deleted, although the one before has just failed', async (t) => {
  const storage = join(smallDisk(t, '32m'), 'data');
  // No delay of a second or more ever ends, so the node cannot wait for its next attempt.
  const after = (ms: number, callback: () => void) => systemClock.after(ms < 1_000 ? ms : 2 ** 30, callback);
  const clock = { now: () => systemClock.now(), wallNow: Date.now, after };
  const alone = { id: 'a', members: ['a'], transport: 'memory:', storage, clock } as const;
  await using member = (await startNode({ ...options, ...alone })) as unknown as Member;
  const keys: string[] = [];
  const fill = async (): Promise<void> => {
    for (;;) {
      const key = `key ${keys.length}`;
      await member.maps.m.set(key, value);
      keys.push(key);
    }
  };
  await t.throwsAsync(fill, { code: 'PAXAKOS_UNACCEPTABLE' });
  await untilProblem(member, 'snapshotsFailing');
  await Promise.all(keys.map((key) => member.maps.m.delete(key)));
  await untilProblem(member, 'diskNearlyFull', false);
  await t.notThrowsAsync(member.maps.m.set('after', value));
});

test('H131 a replica names the full disk for which its calls wait', async (t) => {
  const mount = smallDisk(t, '20m');
  await using member = (await entrances.startReplica?.(join(mount, 'data'))) as Member;
  t.throws(() => writeFileSync(join(mount, 'ballast'), new Uint8Array(20 * 2 ** 20)), { code: 'ENOSPC' });
  const keys = Array.from({ length: 500 }, (_, at) => `${at}`.padEnd(900));
  let isWanted = true;
  const fillLog = async (): Promise<void> => {
    while (isWanted) await Promise.all(keys.map((key) => member.maps.m.delete(key)));
  };
  const filling = fillLog();
  try {
    await until('the disk is named', async () => {
      const { isHealthy, details } = await member.health();
      return !isHealthy && details[0]?.code === 'diskNearlyFull';
    });
  } finally {
    isWanted = false;
    rmSync(join(mount, 'ballast'));
  }
  await filling;
});

test('H131 snapshots restore the reserve of a small volume, however much is written to a small state', async (t) => {
  const mount = smallDisk(t, '36m');
  await using member = (await entrances.startNode?.(join(mount, 'data'))) as Member;
  for (let count = 0; count < 400; count += 1) {
    await member.maps.m.set(`key ${count % 4}`, value);
    await untilProblem(member, 'diskNearlyFull', false);
  }
  t.true((await member.maps.m.get('key 0'))?.value === value);
});

test('H131 the first log file leaves the reserve of a small volume free', async (t) => {
  await using member = (await entrances.startNode?.(join(smallDisk(t, '20m'), 'data'))) as Member;
  await member.maps.m.set('key', value);
  t.deepEqual(await codesOf(member), []);
});

test('H131 a snapshot restores the reserve of an idle member, which refuses the writes that would start one', async (t) => {
  const mount = smallDisk(t, '64m');
  const alone = { id: 'a', members: ['a'], transport: 'memory:', snapshotEveryBytes: 2 ** 30 } as const;
  // The checkpoints of `verify` would start a snapshot after a minute.
  const features = { verify: false };
  await using member = (await startNode({
    ...options,
    ...alone,
    features,
    storage: join(mount, 'data'),
  })) as unknown as Member;
  for (let count = 0; count < 100; count += 1) await member.maps.m.set('key', value);
  leaveFree(mount, 6);
  const hasSnapshot = (): boolean => readdirSync(join(mount, 'data')).some((name) => name.endsWith('.state'));
  await until('a snapshot', hasSnapshot);
  await untilProblem(member, 'diskNearlyFull', false);
  await t.notThrowsAsync(member.maps.m.set('key', 'new'));
});

test('H131 keys can be deleted from a copy of the directory on a nearly full volume', async (t) => {
  const [original, mount] = [dataFolder(t), smallDisk(t, '64m')];
  {
    await using member = (await entrances.startNode?.(original)) as Member;
    await member.maps.m.set('key', value);
  }
  cpSync(original, join(mount, 'data'), { recursive: true });
  leaveFree(mount, 6);
  await using member = (await entrances.startNode?.(join(mount, 'data'))) as Member;
  await member.maps.m.delete('key');
  t.is(await member.maps.m.get('key'), undefined);
});
