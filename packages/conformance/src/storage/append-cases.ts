import { bytesOf, expect, isSame } from '../transport/expect.ts';
import { count, expectSeeds, gather, recordOf, type StorageCaseTable, type StorageHarness } from './storage-harness.ts';

async function oneTurn(harness: StorageHarness): Promise<void> {
  const { storage } = await harness.open();
  const order: number[] = [];
  const appends = count(1, 5_000).map((seed) =>
    storage.append([recordOf(seed, { from: seed, to: seed })]).then(() => order.push(seed)),
  );
  await Promise.all(appends);
  expect(
    order.every((seed, index) => seed === index + 1),
    'appends resolve in call order',
  );
  expectSeeds(await gather(storage.read({ from: 1, to: 5_000 })), count(1, 5_000), 'the appends of one turn');
}

async function manyTurns(harness: StorageHarness): Promise<void> {
  const { storage } = await harness.open();
  let next = 1;
  const writer = async (): Promise<void> => {
    while (next <= 2_000) {
      const seed = next;
      next += 1;
      await storage.append([recordOf(seed, { from: seed, to: seed })]);
    }
  };
  await Promise.all(count(1, 16).map(writer));
  expectSeeds(await gather(storage.read({ from: 1, to: 2_000 })), count(1, 2_000), 'the appends of 16 writers');
}

async function nothing(harness: StorageHarness): Promise<void> {
  const { storage } = await harness.open();
  await storage.append([]);
  let isThere = false;
  const first = storage.append([recordOf(1, { from: 1, to: 1 })]).then(() => {
    isThere = true;
  });
  await storage.append([]);
  expect(isThere, 'an empty append resolves after the appends before it');
  await first;
}

async function severalRecords(harness: StorageHarness): Promise<void> {
  const { storage } = await harness.open();
  await storage.append(count(1, 100).map((seed) => recordOf(seed, { from: 1, to: seed })));
  expectSeeds(await gather(storage.read({ from: 1, to: 1 })), count(1, 100), 'the records of one append');
}

async function severalParts(harness: StorageHarness): Promise<void> {
  const { storage } = await harness.open();
  const whole = bytesOf(100_000, 9);
  const cuts = [0, 0, 1, 100, 5_000, 5_000, 70_000, 99_999, 100_000];
  const parts = cuts.map((cut, index) => whole.subarray(cuts[index - 1] ?? 0, cut));
  await storage.append([
    { parts, rounds: { from: 1, to: 1 } },
    { parts: [], rounds: { from: 1, to: 1 } },
    { parts: [new Uint8Array(0)], rounds: { from: 1, to: 1 } },
    recordOf(10, { from: 1, to: 1 }),
  ]);
  const records = await gather(storage.read({ from: 1, to: 1 }));
  const lengths = records.map((record) => record.length);
  expect(lengths.join() === '100000,0,0,40', `the records have the lengths 100000,0,0,40, not ${lengths.join()}`);
  expect(isSame(records[0] as Uint8Array, whole), 'the parts of a record are joined in order');
}

async function leftAlone(harness: StorageHarness): Promise<void> {
  const { storage } = await harness.open();
  for (const length of [10, 1_000, 100_000]) {
    const buffer = bytesOf(length + 64, 3);
    const before = Uint8Array.from(buffer);
    const part = buffer.subarray(32, 32 + length);
    await storage.append([{ parts: [part, part], rounds: { from: length, to: length } }]);
    const [record] = await gather(storage.read({ from: length, to: length }));
    record?.fill(0);
    expect(isSame(buffer, before), 'neither append nor a reader that overwrites a record changes the appended bytes');
    const [again] = await gather(storage.read({ from: length, to: length }));
    expect(again !== undefined && isSame(again.subarray(length), part), 'a part of a buffer is stored unaltered');
  }
}

async function large(harness: StorageHarness): Promise<void> {
  const { storage } = await harness.open();
  const length = 16 * 1_048_576;
  const big = bytesOf(length, 1);
  await Promise.all([
    storage.append([recordOf(2, { from: 1, to: 1 })]),
    storage.append([{ parts: [big], rounds: { from: 2, to: 2 } }]),
    storage.append([recordOf(3, { from: 3, to: 3 })]),
    storage.append([{ parts: [big.subarray(0, 5), big.subarray(5)], rounds: { from: 4, to: 4 } }]),
  ]);
  await storage.append([recordOf(4, { from: 5, to: 5 })]);
  const records = await gather(storage.read({ from: 1, to: 5 }));
  const lengths = records.map((record) => record.length);
  expect(lengths.join() === [40, length, 40, length, 40].join(), 'small and large records keep their lengths');
  expect(isSame(records[1] as Uint8Array, big) && isSame(records[3] as Uint8Array, big), 'large records are unaltered');
}

async function everySize(harness: StorageHarness): Promise<void> {
  const { storage } = await harness.open();
  const sizes = [4, 5, 63, 64, 65, 511, 513, 4_095, 4_096, 4_097, 65_535, 65_536, 65_537, 1_048_575, 1_048_577];
  for (const size of sizes) await storage.append([recordOf(size, { from: size, to: size }, size)]);
  for (const size of sizes) {
    expectSeeds(await gather(storage.read({ from: size, to: size })), [size], `a record of ${size} bytes`, size);
  }
}

export const appendCases: StorageCaseTable = [
  ['5,000 appends in one turn of the event loop all resolve in order', oneTurn],
  ['appends from many writers over many turns of the event loop keep their order', manyTurns],
  ['an empty append resolves after the appends before it', nothing],
  ['the records of one append stay separate', severalRecords],
  ['the parts of a record are joined in order', severalParts],
  ['H62 neither append nor a reader changes the appended bytes', leftAlone],
  ['records of 16 MiB can be appended together with small ones', large],
  ['a record of any size is returned unchanged', everySize],
];
