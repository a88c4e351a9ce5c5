// Runs the storage suite on the in-memory storage. The test declares no capability, because a closed storage loses its data.
import { volatileStorage } from '@paxakos/core/memory';
import test from 'ava';
import { storageCases } from '../../src/storage/index.ts';

for (const retain of [65_536, 10]) {
  const create = () => ({ storage: () => volatileStorage({ retain }), async [Symbol.asyncDispose]() {} });
  for (const each of storageCases(create)) {
    test.serial(`in-memory storage, retain ${retain}: ${each.title}`, (t) => t.notThrowsAsync(each.run()));
  }
}
