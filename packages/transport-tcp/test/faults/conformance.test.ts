import { transportCases } from '@paxakos/conformance/transport';
import test from 'ava';
import { tcpCapabilities, tcpFixture } from '../tcp-fixture.ts';

for (const each of transportCases(() => tcpFixture(), [...tcpCapabilities, 'remote']))
  test.serial(each.title, (t) => t.notThrowsAsync(each.run()));
