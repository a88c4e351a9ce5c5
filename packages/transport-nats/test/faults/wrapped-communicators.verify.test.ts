// Runs the communicator suite with encrypted frames, with small frames, and with frames that are both encrypted and small.
import { authenticated, newKey } from '@paxakos/authenticated';
import { communicatorCases } from '@paxakos/conformance/communicator';
import { limited, wrapped } from '@paxakos/conformance/transport';
import test from 'ava';
import { NatsFixtures, natsCapabilities } from '../nats-fixture.ts';

const key = newKey();
/** All capabilities except `remote`: a remote node runs in its own process, where its transport would not be wrapped. */
const capabilities = natsCapabilities.filter((capability) => capability !== 'remote');
const fixtures = new NatsFixtures();
const bare = () => fixtures.create();
const sealed = async () => wrapped(await bare(), (transport) => authenticated(transport, { key }));
const small = async () => wrapped(await bare(), (transport) => limited(transport, 2_048));
const smallSealed = async () => wrapped(await small(), (transport) => authenticated(transport, { key }));

test.after.always(() => fixtures[Symbol.asyncDispose]());

const communicators = {
  authenticated: sealed,
  'chunks forced': small,
  'authenticated, chunks forced': smallSealed,
};

for (const [name, create] of Object.entries(communicators)) {
  for (const each of communicatorCases(create, capabilities)) {
    test.serial(`communicator, ${name}: ${each.title}`, (t) => t.notThrowsAsync(each.run()));
  }
}
