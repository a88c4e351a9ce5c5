import { transportCases } from '@paxakos/conformance/transport';
import { variantCases } from '@paxakos/testing';
import test from 'ava';
import { zmqCapabilities, zmqFixture } from '../zmq-fixture.ts';

const kinds = {
  ipc: { options: { kind: 'ipc' }, capabilities: [...zmqCapabilities, 'remote' as const] },
  curve: { options: { curve: true }, capabilities: [...zmqCapabilities, 'provesSenders' as const] },
  'ipc and curve': {
    options: { kind: 'ipc', curve: true },
    capabilities: [...zmqCapabilities, 'provesSenders' as const],
  },
} as const;

for (const [name, { options, capabilities }] of Object.entries(kinds)) {
  for (const each of variantCases(transportCases(() => zmqFixture(options), capabilities))) {
    test.serial(`${name}: ${each.title}`, (t) => t.notThrowsAsync(each.run()));
  }
}
