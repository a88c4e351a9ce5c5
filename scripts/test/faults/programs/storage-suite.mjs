// Runs cases of the storage suite under node:test, over the shipped storage and over two broken ones.
import { rejects } from 'node:assert/strict';
import { mkdtempSync } from 'node:fs';
import { test } from 'node:test';

/** In the repository itself, no package is next to this file. */
const load = (name) => import(`@paxakos/${name}`);
const [{ storageCases }, { fsStorage }] = await Promise.all(['conformance/storage', 'storage-fs'].map(load));

function caseOf(title, breaks = () => ({})) {
  const fixture = () => {
    const [directory, disk] = [mkdtempSync('storage-'), { isFailing: false }];
    return {
      storage() {
        const storage = fsStorage({ directory });
        return Object.assign(storage, breaks(storage.append.bind(storage), disk));
      },
      failWrites: (isFailing) => void Object.assign(disk, { isFailing }),
      resources: () => process.getActiveResourcesInfo(),
      async [Symbol.asyncDispose]() {},
    };
  };
  return storageCases(fixture, ['durable', 'failsWrites', 'resources']).find((each) => title.test(each.title)).run;
}

await Promise.all(
  [/can be opened only once/, /nothing keeps the process alive/].map((title) =>
    test(`the shipped storage passes ${title}`, () => caseOf(title)()),
  ),
);

await test('a storage that acknowledges a failed write is found', async () => {
  const breaks = (append, disk) => ({ append: async (records) => (disk.isFailing ? undefined : append(records)) });
  await rejects(caseOf(/all appends whose write fails/, breaks), { name: 'ConformanceFailure' });
});

await test('a storage that loses its notes is found', async () => {
  await rejects(
    caseOf(/a note survives/, () => ({ async writeNote() {} })),
    { name: 'ConformanceFailure' },
  );
});
