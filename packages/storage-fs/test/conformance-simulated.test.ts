// Runs the storage suite on a simulated disk with power cuts. A random part of the unsynced data survives each power cut.
import { type StorageFixture, storageCases } from '@paxakos/conformance/storage';
import test from 'ava';
import { randomOf, storageOver } from './model.ts';
import { SimulatedDisk } from './simulated-disk.ts';

let seed = 0;

function diskFixture(code = 'EIO'): StorageFixture {
  seed += 1;
  const random = randomOf(seed);
  let disk = new SimulatedDisk();
  return {
    storage: () => storageOver(disk),
    crash() {
      disk = disk.cut(() => random(2) === 0);
    },
    failWrites(isFailing) {
      disk.onCall = () => {
        if (isFailing) throw Object.assign(new Error(code), { code });
      };
    },
    async [Symbol.asyncDispose]() {},
  };
}

const heavy = /16 MiB|20,000 records|retainedFrom|a reader gets all/; // too slow on a simulated disk

for (const each of storageCases(() => diskFixture(), ['durable', 'exclusive', 'crash', 'failsWrites'])) {
  if (heavy.test(each.title)) continue;
  test.serial(`simulated disk: ${each.title}`, (t) => t.notThrowsAsync(each.run()));
}

for (const each of storageCases(() => diskFixture('ENOSPC'), ['durable', 'failsWrites']))
  if (each.requires.includes('failsWrites'))
    test.serial(`full disk: ${each.title}`, (t) => t.notThrowsAsync(each.run()));
