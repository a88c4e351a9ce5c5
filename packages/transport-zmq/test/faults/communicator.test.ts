import { communicatorCases } from '@paxakos/conformance/communicator';
import test from 'ava';
import { zmqCapabilities, zmqFixture } from '../zmq-fixture.ts';

for (const each of communicatorCases(() => zmqFixture({}), zmqCapabilities)) {
  test.serial(each.title, (t) => t.notThrowsAsync(each.run()));
}
