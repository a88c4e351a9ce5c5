import { communicatorCases } from '@paxakos/conformance/communicator';
import test from 'ava';
import { memoryBytes, zmqCapabilities, zmqFixture } from '../zmq-fixture.ts';

/**
 * Returns the memory that JavaScript values hold, which includes all that a communicator keeps. The resident memory would add what the
 * allocator has not given back, and that differs by tens of MiB from run to run.
 */
function heldBytes(): number {
  memoryBytes(); // collects the garbage
  const { heapUsed, external } = process.memoryUsage();
  return heapUsed + external;
}

const fixture = async () => ({ ...(await zmqFixture({})), memoryBytes: heldBytes });

for (const each of communicatorCases(fixture, zmqCapabilities)) {
  test.serial(each.title, (t) => t.notThrowsAsync(each.run()));
}
