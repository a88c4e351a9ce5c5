// Goal: if a node cannot connect to the bus, one clear error names the setting and the remedy, and contains no secret.

import { once } from 'node:events';
import { rm } from 'node:fs/promises';
import { createServer, connect as dial } from 'node:net';
import { isPaxakosError } from '@paxakos/core/contracts';
import { type Certificates, certificates, type NatsServer, natsServer } from '@paxakos/servers';
import test, { type ExecutionContext } from 'ava';
import { type NatsTransportOptions, natsTransport, nkeyAuthenticator } from '../../src/index.ts';

let certs: Certificates;
const servers: NatsServer[] = [];

async function serverOf(config: string): Promise<string> {
  const server = await natsServer({ config });
  servers.push(server);
  return server.url;
}

test.before(async () => {
  certs = await certificates();
});

test.after.always(() => rm(certs.folder, { recursive: true, force: true }));

test.afterEach.always(async () => {
  for (const server of servers.splice(0)) await server[Symbol.asyncDispose]();
});

/** Returns the message with which `open` rejects, and checks that it contains no secret. */
async function refusal(t: ExecutionContext, options: NatsTransportOptions): Promise<string> {
  const transport = natsTransport(options);
  const error = await t.throwsAsync(transport.open({ id: 'a' }, () => {}, 'orders'));
  await transport.close();
  t.true(isPaxakosError(error, 'PAXAKOS_TRANSPORT'), String(error));
  t.notRegex(error.message, /secret|\n/);
  t.like(error, { isRefusal: error.message.includes('refused the credentials') });
  return error.message;
}

async function opens(t: ExecutionContext, options: NatsTransportOptions): Promise<void> {
  const transport = natsTransport(options);
  await t.notThrowsAsync(transport.open({ id: 'a' }, () => {}, 'orders'));
  await transport.close();
}

const withUser = 'authorization { user: u, password: p }';
const nkey = 'UBR26YMFDTW25OBETMIYHNFTNU4ZZ2MCERYAW3WIVDLE7XVEYPKRGH7B';
const nkeySeed = new TextEncoder().encode('SUALBRF5YA5VSP2PW7DVEUY2C3REJMKKDEVOCFQBAKZU7CJUXV4NA3PU2A');

test.serial(
  'open: rejects after openMsMax if the address is unreachable, and the error names the servers option',
  async (t) => {
    const openMsMax = 600;
    t.regex(
      await refusal(t, { servers: 'nats://127.0.0.1:1', openMsMax }),
      /127\.0\.0\.1:1 .*check the servers option/,
    );
    t.regex(
      await refusal(t, { servers: 'nats://no.such.host.invalid', insecure: true, openMsMax }),
      /no\.such\.host.*check the servers option/,
    );
    t.regex(
      await refusal(t, { servers: 'nats://nkey.monkey.invalid', insecure: true, openMsMax }),
      /monkey.*check the servers option/,
    );
  },
);

test.serial('open: rejects wrong or missing credentials, and the error names the options', async (t) => {
  const servers = await serverOf(withUser);
  const remedy = /refused the credentials: check user and pass/;
  t.regex(await refusal(t, { servers }), remedy);
  t.regex(await refusal(t, { servers, user: 'u', pass: 'secret' }), remedy);
  t.regex(await refusal(t, { servers: await serverOf('authorization { token: t }'), token: 'secret' }), remedy);
  await opens(t, { servers, user: 'u', pass: 'p' });
  await opens(t, { servers: await serverOf('authorization { token: t }'), token: 't' });
});

test.serial('open: accepts a known nkey and rejects an unknown one', async (t) => {
  const servers = await serverOf(`authorization { users: [ { nkey: ${nkey} } ] }`);
  await opens(t, { servers, authenticator: nkeyAuthenticator(nkeySeed) });
  const other = new TextEncoder().encode('SUAPM67TC4RHQLKBX55NIQXSMATZDOZK6FNEOSS36CAYA7F7TY66LP4BOM');
  const remedy = /refused the credentials.*authenticator/;
  t.regex(await refusal(t, { servers, authenticator: nkeyAuthenticator(other) }), remedy);
  const noSeed = nkeyAuthenticator(new TextEncoder().encode('secret'));
  t.regex(await refusal(t, { servers, authenticator: noSeed }), remedy);
  t.regex(await refusal(t, { servers }), remedy);
});

test.serial('open: the error names the tls option if the server is not trusted, or has no TLS', async (t) => {
  const { certificateFile, keyFile } = certs;
  const servers = await serverOf(`tls { cert_file: "${certificateFile}", key_file: "${keyFile}" }`);
  await opens(t, { servers, tls: { caFile: certificateFile } });
  t.regex(await refusal(t, { servers }), /self-signed|certificate/);
  t.regex(await refusal(t, { servers }), /set tls\.ca or tls\.caFile to its certificate authority/);
  t.regex(await refusal(t, { servers, tls: { caFile: '/no/such.pem' } }), /no\/such\.pem.*check tls\.caFile/);
  t.regex(await refusal(t, { servers: await serverOf(''), tls: {} }), /leave out tls if the server does not offer it/);
});

test.serial('open: the error names certFile and keyFile if the server requires a client certificate', async (t) => {
  const { certificateFile, keyFile } = certs;
  const servers = await serverOf(
    `tls { cert_file: "${certificateFile}", key_file: "${keyFile}", ca_file: "${certificateFile}", verify: true }`,
  );
  await opens(t, { servers, tls: { caFile: certificateFile, certFile: certificateFile, keyFile } });
  // The server refuses every attempt to connect, so `open` takes all of this time. Even a slow machine must complete one
  // handshake within it.
  const openMsMax = 3_000;
  t.regex(
    await refusal(t, { servers, tls: { caFile: certificateFile }, openMsMax }),
    /or set tls\.certFile and tls\.keyFile if it requires a certificate/,
  );
  t.regex(await refusal(t, { servers, tls: { caFile: keyFile } }), /set tls\.ca or tls\.caFile to its certificate/);
});

test.serial('open: rejects if the client refuses a combination of options', async (t) => {
  t.regex(
    await refusal(t, { servers: 'nats://127.0.0.1', port: 4222 }),
    /the NATS client does not accept these options: .*port/,
  );
});

test.serial('open: the error names max_payload if the server accepts only tiny messages', async (t) => {
  const servers = await serverOf('max_payload: 2KB');
  t.regex(await refusal(t, { servers }), /accepts at most 2048 bytes per message: set its max_payload to 4096 or more/);
});

test.serial('open: succeeds if the server starts within openMsMax', async (t) => {
  const server = await natsServer();
  servers.push(server);
  await server.kill();
  const opening = opens(t, { servers: server.url });
  await new Promise((resolve) => setImmediate(resolve));
  await server.start();
  await opening;
});

test.serial('open: the error names the subjects that the user may not use', async (t) => {
  const allow = (publish: string, subscribe: string) =>
    serverOf(
      `authorization { users = [ { user: u, password: p, permissions: { publish: "${publish}", subscribe: "${subscribe}" } } ] }`,
    );
  const login = { user: 'u', pass: 'p' };
  const remedy = /paxakos\.orders\..*allow this user to publish and to subscribe to paxakos\.orders\.>/;
  t.regex(await refusal(t, { servers: await allow('x.>', '>'), ...login }), remedy);
  t.regex(await refusal(t, { servers: await allow('>', 'x.>'), ...login }), remedy);
  await opens(t, { servers: await allow('paxakos.orders.>', 'paxakos.orders.>'), ...login });
});

test.serial('open: the error names the version of a server that is too old, and the required version', async (t) => {
  const real = await natsServer();
  servers.push(real);
  // A proxy for the real server that reports an old version.
  const front = createServer((client) => {
    const upstream = dial(real.port, '127.0.0.1');
    upstream.on('data', (chunk) =>
      client.write(chunk.toString('latin1').replace(/"version":"[^"]+"/, '"version":"2.1.9"'), 'latin1'),
    );
    client.on('data', (chunk) => upstream.write(chunk));
    for (const [from, to] of [
      [client, upstream],
      [upstream, client],
    ] as const)
      from.on('error', () => {}).on('close', () => to.destroy());
  });
  front.listen(0, '127.0.0.1');
  await once(front, 'listening');
  const { port } = front.address() as { port: number };
  t.regex(
    await refusal(t, { servers: `nats://127.0.0.1:${port}` }),
    /version 2\.1\.9, which is too old: upgrade to 2\.2 or newer/,
  );
  front.close();
});

test.serial('open: a password from a file works with its line end, and the error names stray quotes', async (t) => {
  const servers = await serverOf(withUser);
  await opens(t, { servers: ` ${servers},127.0.0.1:1\r\n`, user: 'u\r', pass: '\ufeffp\r\n' });
  await opens(t, { servers: await serverOf('authorization { token: t }'), token: 't\n', prefix: 'x\n' });
  const message = /refused the credentials: .*the password has quotes around it/;
  t.regex(await refusal(t, { servers, user: 'u', pass: '"p"\n' }), message);
});
