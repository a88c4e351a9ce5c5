import type { SimulatedRead, WorkloadRandom } from '../options/application.ts';
import type { Changes } from '../options/changes.ts';
import type { TestbedEntry, TestbedState } from './testbed-state.ts';

/** Creates testbed entries that change the cluster. */
export const testbedChanges: Changes = {
  admit: (id, node): TestbedEntry => ({ id, type: 'admit', node }),
  dismiss: (id, node): TestbedEntry => ({ id, type: 'dismiss', node }),
  window: (id, concurrency): TestbedEntry => ({ id, type: 'window', concurrency }),
};

/** Returns a random read of the testbed, and the entry that represents it in a sequential model. */
export function testbedRead(id: string, random: WorkloadRandom): SimulatedRead<TestbedState> {
  const key = random.pick(['x', 'y', 'z']);
  const entry: TestbedEntry = { id, type: 'read', key };
  return { entry, read: (state) => state.register(key) };
}

/** Returns a random testbed entry. Some entries contain up to `fillingBytesMax` bytes of padding. */
export function testbedEntry(id: string, random: WorkloadRandom, fillingBytesMax = 1_200): TestbedEntry {
  const key = random.pick(['x', 'y', 'z']);
  const element = random.below(8);
  switch (random.below(8)) {
    case 0:
      return { id, type: 'read', key };
    case 1:
      return { id, type: 'compareAndSet', key, from: random.below(4), to: random.below(4) };
    case 2:
      return { id, type: 'add', amount: 1 + random.below(5) };
    case 3:
      return { id, type: 'include', element };
    case 4:
      return { id, type: 'exclude', element };
    case 5:
      return { id, type: 'has', element };
    case 6:
      // Some entries are longer than a frame.
      return { id, type: 'write', key, value: random.below(4), filling: 'x'.repeat(random.below(fillingBytesMax)) };
    default:
      return { id, type: 'write', key, value: random.below(4) };
  }
}
