// Runs the communicator suite over plain frames, encrypted frames, and frames so small that messages need chunks.

import { authenticated, newKey } from '@paxakos/authenticated';
import { communicatorCases } from '@paxakos/conformance/communicator';
import { limited, wrapped } from '@paxakos/conformance/transport';
import type { Transport } from '@paxakos/core/contracts';
import { casesOf } from '@paxakos/testing';
import test from 'ava';
import { tcpCapabilities, tcpFixture } from '../tcp-fixture.ts';

const key = newKey();
const wrappers: Record<string, (inner: Transport) => Transport> = {
  bare: (inner) => inner,
  authenticated: (inner) => authenticated(inner, { key }),
  chunked: (inner) => limited(inner, 2_048),
};

for (const [name, wrap] of casesOf(wrappers, 'bare', 'authenticated'))
  for (const each of communicatorCases(async () => wrapped(await tcpFixture(), wrap), tcpCapabilities))
    test.serial(`communicator, ${name}: ${each.title}`, (t) => t.notThrowsAsync(each.run()));
