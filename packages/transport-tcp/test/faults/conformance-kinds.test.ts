// Runs the transport suite over Unix sockets, with TLS and a key, and with the two wrappers.
import { authenticated, newKey } from '@paxakos/authenticated';
import { limited, transportCases, wrapped } from '@paxakos/conformance/transport';
import { variantCases } from '@paxakos/testing';
import test from 'ava';
import { tcpCapabilities, tcpFixture } from '../tcp-fixture.ts';

const key = newKey();
const suites = {
  unix: variantCases(transportCases(() => tcpFixture('unix'), [...tcpCapabilities, 'remote'])),
  tls: variantCases(transportCases(() => tcpFixture('secure'), [...tcpCapabilities, 'provesSenders'])),
  authenticated: transportCases(
    async () => wrapped(await tcpFixture(), (inner) => authenticated(inner, { key })),
    tcpCapabilities,
  ),
  'small frames': transportCases(
    async () => wrapped(await tcpFixture(), (inner) => limited(inner, 2_048)),
    tcpCapabilities,
  ),
};

for (const [name, cases] of Object.entries(suites))
  for (const each of cases) test.serial(`${name}: ${each.title}`, (t) => t.notThrowsAsync(each.run()));
