// Goal: a node names what is wrong with its own certificate or key, at its start and later. Method: a real server that demands certificates.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { redisServer, unusableCertificates } from '@paxakos/servers';
import { assertSoon, dataFolder, openTransport } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { redisTransport } from '../../src/index.ts';

const kinds = Object.entries(await unusableCertificates());
const [[, { other, own: expired, problem: expiry }]] = kinds as [(typeof kinds)[number]];

function filesOf(t: ExecutionContext, first: typeof other) {
  const folder = dataFolder(t);
  const paths = { caFile: join(folder, 'ca'), certFile: join(folder, 'cert'), keyFile: join(folder, 'key') };
  const write = (tls: typeof other): void => {
    for (const [name, text] of Object.entries(tls)) writeFileSync(join(folder, name), text);
  };
  write(first);
  return { paths, write };
}

async function serve(t: ExecutionContext, verify: boolean) {
  const { caFile, certFile, keyFile } = filesOf(t, other).paths;
  const tls = { certificate: other.cert, key: other.key, certificateFile: certFile, keyFile, folder: '' };
  const server = await redisServer({
    tls,
    args: ['--tls-ca-cert-file', caFile, '--tls-auth-clients', verify ? 'yes' : 'no'],
  });
  t.teardown(() => server[Symbol.asyncDispose]());
  return server;
}

test('open: says what is wrong with the certificate or the key of this node', async (t) => {
  const { url } = await serve(t, true);
  for (const [kind, { own, problem }] of kinds) {
    const opening = openTransport(t, 'a', redisTransport({ url, tls: own }), 'orders');
    await t.throwsAsync(opening, { code: 'PAXAKOS_TRANSPORT', message: problem }, kind);
  }
});

test('open: accepts an expired certificate for which the server does not ask', async (t) => {
  const { url } = await serve(t, false);
  await t.notThrowsAsync(openTransport(t, 'a', redisTransport({ url, tls: expired }), 'orders'));
});

test('trouble: names the date if an expired certificate prevents a reconnection', async (t) => {
  const server = await serve(t, true);
  const { paths, write } = filesOf(t, other);
  const { troubles } = await openTransport(t, 'a', redisTransport({ url: server.url, tls: paths }), 'orders');
  await server.kill();
  write(expired);
  await server.start();
  const isNamed = () => troubles.some(({ isRefusal, reason = '' }) => isRefusal === true && expiry.test(reason));
  await assertSoon(t, 'the date is reported', isNamed);
  write(other);
  await assertSoon(t, 'the node is connected', () => troubles.at(-1)?.type === 'reconnected');
});
