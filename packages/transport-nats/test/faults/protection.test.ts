// Goal: a server beyond loopback needs a login, in whichever form it is given (H127). Method: real servers, reached at 0.0.0.0, which is no loopback
// address, although no packet to it leaves the machine.
import { connect } from '@nats-io/transport-node';
import { natsServer } from '@paxakos/servers';
import test from 'ava';
import { natsTransport } from '../../src/index.ts';

const self = { id: 'a' };
const refusal = {
  code: 'PAXAKOS_INVALID',
  message: /^transport would use the NATS server at "0.0.0.0" without a login/,
};

test('H127 checkProtection: needs a login, a client certificate or insecure if any server is beyond loopback', async (t) => {
  const servers = ['127.0.0.1:1', '0.0.0.0:1'];
  const check = async (options: object) => await natsTransport({ servers, ...options }).checkProtection?.(self);
  for (const open of [{}, { user: '', pass: '' }, { tls: { caFile: 'ca.crt' } }])
    await t.throwsAsync(check(open), refusal);
  const closed = [
    { user: 'u', pass: 'p' },
    { token: 't' },
    { authenticator: () => {} },
    { tls: { certFile: 'a.crt' } },
  ];
  for (const options of [...closed, { insecure: true }, { servers: ['localhost', '[::1]:1'] }])
    await t.notThrowsAsync(check(options));
});

test('H127 open: judges a given connection by its own login', async (t) => {
  await using open = await natsServer();
  await using closed = await natsServer({ config: 'authorization { token: hush }' });
  const openOver = async (options: object) => {
    const connection = await connect(options);
    t.teardown(() => connection.close());
    await using transport = natsTransport({ connection });
    await transport.open(self, () => {}, 'main');
  };
  await t.throwsAsync(openOver({ servers: `0.0.0.0:${open.port}` }), refusal);
  await t.notThrowsAsync(openOver({ servers: open.url }));
  await t.notThrowsAsync(
    openOver({ servers: `0.0.0.0:${closed.port}`, authenticator: () => ({ auth_token: 'hush' }) }),
  );
});
