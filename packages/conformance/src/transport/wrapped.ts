import type { Transport } from '@paxakos/core/contracts';
import type { TransportFixture } from './transport-fixture.ts';

/**
 * Wraps every transport that a fixture creates, so that you can test a transport wrapper. The returned fixture has no `remote`, because the
 * transport in the remote process would not be wrapped.
 */
export function wrapped(fixture: TransportFixture, wrap: (transport: Transport) => Transport): TransportFixture {
  return {
    async node(id, cluster) {
      const { info, transport } = await fixture.node(id, cluster);
      return { info, transport: wrap(transport) };
    },
    resources: () => fixture.resources?.() ?? [],
    memoryBytes: () => fixture.memoryBytes?.() ?? 0,
    ...(fixture.bus === undefined ? {} : { bus: fixture.bus }),
    [Symbol.asyncDispose]: () => fixture[Symbol.asyncDispose](),
  };
}
