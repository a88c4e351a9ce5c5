import { transportCases } from '@paxakos/conformance/transport';
import test from 'ava';
import { zmqCapabilities, zmqFixture } from '../zmq-fixture.ts';

for (const each of transportCases(() => zmqFixture({}), [...zmqCapabilities, 'remote'])) {
  test.serial(`tcp: ${each.title}`, (t) => t.notThrowsAsync(each.run()));
}
