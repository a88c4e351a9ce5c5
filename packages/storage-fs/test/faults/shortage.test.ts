// Goal: a shortage of descriptors, memory or space stops nothing for good and loses nothing, unless a write or sync of the log
// fails (H126). Method: on a simulated disk, make each call to the file system fail in turn, once or for a while, and cut the power meanwhile.
import { cases, type FileSystemCall, seedCount } from '@paxakos/testing';
import test from 'ava';
import { bytesOf, directory, Model, randomOf, snapshotOf, storageOver } from '../model.ts';
import { countOf, ShortRun } from '../short-run.ts';
import { SimulatedDisk } from '../simulated-disk.ts';

async function opened(seed = 2): Promise<ShortRun> {
  const run = new ShortRun(new Model(seed));
  await run.storage.open();
  run.calls.length = 0;
  return run;
}

const work = (run: ShortRun): Promise<void> => run.settled(run.work(4, 3));
const large = [{ parts: [bytesOf(1, 3_000)] }];
const textOf = ({ name, path }: FileSystemCall, at: number): string => `call ${at}, ${name} ${path}`;

/** The calls that need space: those that write a snapshot or a new segment, name it, or delete what it replaces. */
const needsSpace = ({ name, path, writesLog }: FileSystemCall): boolean =>
  name === 'remove' || (path.endsWith('.tmp') && !writesLog && (name !== 'close' || path.includes('snapshot-')));

async function allCalls(): Promise<readonly FileSystemCall[]> {
  const whole = await opened();
  await work(whole);
  return whole.calls;
}

for (const [code, forMs] of cases(
  [
    ['EMFILE', 0],
    ['ENOMEM', 1_500],
    ['ENOSPC', 1_500],
  ],
  [
    ['ENFILE', 0],
    ['ENOMEM', 0],
    ['ENOSPC', 0],
    ['EMFILE', 1_500],
    ['ENFILE', 1_500],
  ],
)) {
  test(`H126 the storage goes on if calls fail with ${code} for ${forMs} ms, beginning at any call`, async (t) => {
    const mayFail = (call: FileSystemCall): boolean => (code === 'ENOSPC' ? needsSpace(call) : !call.writesLog);
    const calls = await allCalls();
    const reported = new Set<string>();
    for (const [at, first] of calls.entries()) {
      if (!mayFail(first)) continue;
      const run = await opened();
      let until = 0;
      run.codeFor = (call, index) => {
        if (index === at) until = run.now + forMs;
        return index === at || (run.now < until && mayFail(call)) ? code : undefined;
      };
      const life = async (): Promise<void> => {
        await work(run);
        await run.checkPowerCut(() => false);
        await run.pass(forMs);
        await run.checkRecovered();
        await run.storage.close();
        await run.checkPowerCut(() => false);
      };
      await t.notThrowsAsync(life, textOf(first, at));
      t.is(run.disk.openFiles, 0, textOf(first, at));
      for (const { reason } of run.troubles) reported.add(/could not ([a-z ]+) \(/.exec(reason)?.[1] ?? 'recovered');
    }
    // If a segment of the usual size does not fit, a small one takes its place. So only a disk that stays full troubles the log.
    for (const each of ['continue the log', 'prepare the next log file'])
      t.is(reported.has(each), code !== 'ENOSPC' || forMs > 0, each);
    const ofSpace = ['delete an old file', 'recovered', 'store a snapshot'];
    const others = ['read a file', 'record the length of the log'];
    for (const each of code === 'ENOSPC' ? ofSpace : [...ofSpace, ...others, 'write a note'])
      t.true(reported.has(each), each);
  });
}

test('H46 H126 the storage goes on if the disk is full from any call of a snapshot on', async (t) => {
  const beforeSnapshot = async (): Promise<ShortRun> => {
    const run = await opened();
    await run.model.save(run.storage);
    await run.settled(run.model.appendOften(run.storage, 30));
    for (let second = 0; second < 2; second += 1) await run.pass(1_000);
    run.calls.length = 0;
    return run;
  };
  const whole = await beforeSnapshot();
  await whole.model.save(whole.storage);
  t.true(['syncDirectory', 'remove'].every((name) => whole.calls.some((call) => call.name === name)));
  for (const [at, call] of whole.calls.entries()) {
    const run = await beforeSnapshot();
    run.codeFor = ({ name }, index) =>
      index === at || (index > at && !['check', 'remove'].includes(name)) ? 'ENOSPC' : undefined;
    await run.model.save(run.storage);
    run.codeFor = () => undefined;
    const files = (await run.disk.list(directory)).filter((name) => name.startsWith('snapshot-'));
    if (run.model.saved.at(-1)?.isResolved === false)
      t.is(files.length, 1, `the space is free after ${textOf(call, at)}`);
    await run.settled(run.model.appendOften(run.storage, 1));
    for (const isKept of [true, false])
      await t.notThrowsAsync(
        run.checkPowerCut(() => isKept),
        textOf(call, at),
      );
    await t.notThrowsAsync(run.checkRecovered(), textOf(call, at));
  }
});

test('H45 H126 a write or sync of the log that fails with ENOMEM poisons the storage', async (t) => {
  const calls = await allCalls();
  t.true(calls.some(({ name, writesLog }) => name === 'sync' && writesLog));
  for (const [at, call] of calls.entries()) {
    if (!call.writesLog) continue;
    const run = await opened();
    run.codeFor = (_, index) => (index === at ? 'ENOMEM' : undefined);
    const error = await t.throwsAsync(work(run), { code: 'PAXAKOS_STORAGE_POISONED' }, textOf(call, at));
    t.false('isTransient' in error);
    await t.throwsAsync(run.storage.append([]), { code: 'PAXAKOS_STORAGE_POISONED' });
    await run.storage.close();
    await t.notThrowsAsync(run.checkPowerCut(() => false));
  }
});

test('H126 if any call of open fails, open rejects with the cause or finds everything, and the next open works', async (t) => {
  const before = await opened();
  await before.settled(before.work(3, 3));
  const reopened = (): ShortRun => new ShortRun(before.model.copy(), before.disk.copy());
  const whole = reopened();
  await whole.model.check(whole.storage);
  for (const [at, call] of whole.calls.entries()) {
    const run = reopened();
    run.codeFor = (_, index) => (index === at ? 'ENOMEM' : undefined);
    await run.model.check(run.storage).then(
      () => t.is(run.storage.retainedFrom, whole.storage.retainedFrom, textOf(call, at)),
      (error: Error) => t.like(error, { cause: { code: 'ENOMEM' } }, textOf(call, at)),
    );
    await run.storage.close();
    t.is(run.disk.openFiles, 0, textOf(call, at));
    await t.notThrowsAsync(run.model.check(storageOver(run.disk)), textOf(call, at));
  }
});

/** Returns a storage whose append waits for the next segment. */
async function waiting(): Promise<{ readonly run: ShortRun; readonly appended: Promise<void> }> {
  const run = await opened();
  run.codeFor = ({ name }) => (name === 'open' ? 'EMFILE' : undefined);
  await run.storage.append(large);
  const appended = run.storage.append(large);
  for (let second = 0; second < 100; second += 1) await run.pass(1_000);
  return { run, appended };
}

test('H126 while the log waits for a segment, a snapshot rejects at once, and close ends the wait', async (t) => {
  const { run, appended } = await waiting();
  t.deepEqual(run.storage.shortage, {
    lack: 'file descriptors (EMFILE)',
    remedy: 'raise the limit on open files (ulimit -n)',
  });
  t.like(await t.throwsAsync(run.storage.saveSnapshot(snapshotOf(1, bytesOf(1, 10)))), {
    code: 'PAXAKOS_STORAGE_FAILED',
    isTransient: true,
  });
  t.deepEqual(
    run.troubles.map(({ reason }) => reason.replace(/ \(EMFILE.*?\)/, '')),
    ['record the length of the log', 'prepare the next log file', 'continue the log', 'store a snapshot'].map(
      (what) => `/data/log: could not ${what}, and will try again: raise the limit on open files (ulimit -n)`,
    ),
  );
  await Promise.all([t.throwsAsync(appended, { code: 'PAXAKOS_STORAGE_POISONED' }), run.storage.close()]);
  t.deepEqual([run.disk.openFiles, run.disk.timers.size], [0, 0]);
  t.is(await countOf((await storageOver(run.disk).open()).records), 1);
});

test('H126 a snapshot rejects if the log begins to wait for a segment after the call', async (t) => {
  const run = await opened();
  run.codeFor = ({ path }) => (path.endsWith('2.seg.tmp') ? 'EMFILE' : undefined);
  await run.storage.append(large);
  void run.storage.append(large);
  t.like(await t.throwsAsync(run.storage.saveSnapshot(snapshotOf(1, bytesOf(1, 10)))), { isTransient: true });
});

test('H126 close completes the work that has waited, if the shortage has just ended', async (t) => {
  const { run, appended } = await waiting();
  await t.throwsAsync(run.storage.writeNote('note', Uint8Array.of(7)));
  run.codeFor = () => undefined;
  await Promise.all([appended, run.storage.close()]);
  t.is(run.storage.shortage, undefined);
  const again = storageOver(run.disk);
  t.is(await countOf((await again.open()).records), 2);
  t.deepEqual(await again.readNote('note'), Uint8Array.of(7));
});

/** Runs three lives with random shortages, and checks a power cut at every fourth change of the disk. Each life ends with a power cut. */
async function campaign(seed: number): Promise<void> {
  const random = randomOf(seed);
  const model = new Model(seed);
  let disk: SimulatedDisk | undefined;
  for (let life = 0; life < 3; life += 1) {
    const run = new ShortRun(model, disk);
    await model.check(run.storage);
    run.disk.isSlow = random(2) === 0;
    const keptOfFour = random(5);
    const isKept = (): boolean => random(4) < keptOfFour;
    const cuts: Promise<unknown>[] = [];
    run.disk.onCall = () => void (random(4) === 0 && cuts.push(run.checkPowerCut(isKept).catch((error) => error)));
    let shortage = { until: 0, code: '', ofFour: 0 };
    run.codeFor = (call) => {
      const code = ['EMFILE', 'ENFILE', 'ENOMEM', 'ENOSPC'][random(4)] as string;
      if (random(40) === 0) shortage = { until: run.now + 1 + random(1_500), code, ofFour: 1 + random(4) };
      const mayFail = shortage.code === 'ENOSPC' ? needsSpace(call) : !call.writesLog;
      return run.now < shortage.until && mayFail && random(4) < shortage.ofFour ? shortage.code : undefined;
    };
    await run.settled(run.work(1 + random(4), 1 + random(4)));
    run.codeFor = () => undefined;
    if (random(2) === 0) await run.checkRecovered();
    disk = run.disk.cut(isKept);
    for (const error of await Promise.all(cuts)) if (error !== undefined) throw error;
  }
}

/** Runs three lives on a disk that is often nearly full or full, so that segments of all sizes follow and replace each other. */
async function spaceCampaign(seed: number): Promise<void> {
  const random = randomOf(seed);
  const model = new Model(seed);
  let disk = new SimulatedDisk();
  const space = async () => ({ freeBytes: random(8) === 0 ? 1_000_000 : 0, totalBytes: 1_000_000 });
  for (let life = 0; life < 3; life += 1) {
    const run = new ShortRun(model, Object.assign(disk, { space }), 8_192);
    await model.check(run.storage);
    run.disk.isSlow = random(2) === 0;
    const keptOfFour = random(5);
    const isKept = (): boolean => random(4) < keptOfFour;
    const cuts: Promise<unknown>[] = [];
    run.disk.onCall = () => void (random(4) === 0 && cuts.push(run.checkPowerCut(isKept).catch((error) => error)));
    let fullUntil = 0;
    run.codeFor = (call) => {
      if (random(40) === 0) fullUntil = run.now + 1 + random(1_500);
      const mayFail = needsSpace(call) || call.name === 'syncDirectory';
      return run.now < fullUntil && mayFail && random(4) > 0 ? 'ENOSPC' : undefined;
    };
    await run.settled(run.work(1 + random(4), 1 + random(6)));
    disk = run.disk.cut(isKept);
    for (const error of await Promise.all(cuts)) if (error !== undefined) throw error;
  }
}

test('H131 a power cut on a nearly full disk loses no acknowledged data', async (t) => {
  t.timeout(600_000);
  const from = Number(process.env.FROM ?? 1);
  for (let seed = from; seed < from + seedCount(500, 20); seed += 1)
    await t.notThrowsAsync(spaceCampaign(seed), `FROM=${seed} SEEDS=1`);
});

test('H126 a power cut during random shortages, or during the recovery from them, loses no acknowledged data', async (t) => {
  t.timeout(600_000);
  const from = Number(process.env.FROM ?? 1);
  for (let seed = from; seed < from + seedCount(500, 20); seed += 1)
    await t.notThrowsAsync(campaign(seed), `FROM=${seed} SEEDS=1`);
});
