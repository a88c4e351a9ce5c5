// Runs the transport suite over the in-memory network: with frames that all receivers share, and with frames that are overwritten
// after delivery.
import test from 'ava';
import { type TransportCapability, transportCases } from '../../src/transport/index.ts';
import { memoryCapabilities, memoryFixture } from '../memory-fixture.ts';

for (const [name, scribbles] of [['shared', false] as const, ['overwritten', true] as const]) {
  const capabilities: TransportCapability[] = [
    ...memoryCapabilities,
    'memory',
    ...(scribbles ? ['privateFrames' as const] : []),
  ];
  for (const each of transportCases(() => memoryFixture(scribbles), capabilities)) {
    test.serial(`memory, ${name} frames: ${each.title}`, (t) => t.notThrowsAsync(each.run()));
  }
}
