import { communicatorCases } from '@paxakos/conformance/communicator';
import test from 'ava';
import { RedisFixtures, redisCapabilities } from '../redis-fixture.ts';

const fixtures = new RedisFixtures();

test.after.always(() => fixtures[Symbol.asyncDispose]());

for (const each of communicatorCases(() => fixtures.create(), redisCapabilities)) {
  test.serial(each.title, (t) => t.notThrowsAsync(each.run()));
}
