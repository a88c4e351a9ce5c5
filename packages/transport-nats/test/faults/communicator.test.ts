import { communicatorCases } from '@paxakos/conformance/communicator';
import test from 'ava';
import { NatsFixtures, natsCapabilities } from '../nats-fixture.ts';

const fixtures = new NatsFixtures();

test.after.always(() => fixtures[Symbol.asyncDispose]());

for (const each of communicatorCases(() => fixtures.create(), natsCapabilities)) {
  test.serial(each.title, (t) => t.notThrowsAsync(each.run()));
}
