// Runs the transport suite with two wrappers around the transport: one that encrypts frames, and one that accepts only small frames.
// Both wrappers pass on the sender that CURVE has authenticated.
import { authenticated, newKey } from '@paxakos/authenticated';
import { limited, transportCases, wrapped } from '@paxakos/conformance/transport';
import test from 'ava';
import { zmqCapabilities, zmqFixture } from '../zmq-fixture.ts';

const key = newKey();
const bare = () => zmqFixture({});
const sealed = async () => wrapped(await bare(), (transport) => authenticated(transport, { key }));
const small = async () => wrapped(await bare(), (transport) => limited(transport, 2_048));

for (const [name, create] of Object.entries({ authenticated: sealed, 'small frames': small })) {
  for (const each of transportCases(create, zmqCapabilities)) {
    test.serial(`${name}: ${each.title}`, (t) => t.notThrowsAsync(each.run()));
  }
}

const secured = () => zmqFixture({ curve: true });
const wraps = {
  authenticated: async () => wrapped(await secured(), (transport) => authenticated(transport, { key })),
  'small frames': async () => wrapped(await secured(), (transport) => limited(transport, 2_048)),
};

for (const [name, create] of Object.entries(wraps)) {
  const needsSenders = transportCases(create, ['provesSenders']).filter(({ requires }) => requires.length > 0);
  for (const each of needsSenders) {
    test.serial(`${name} over CURVE: ${each.title}`, (t) => t.notThrowsAsync(each.run()));
  }
}
