// Goal: nodes need no restart if an operator replaces the primary of a broker (H93), or passwords and certificates (H94). Method: three
// nodes in this process, and real servers that the test reconfigures.
import { copyFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type Certificates, certificates, natsServer, redisServer } from '@paxakos/servers';
import { natsTransport } from '@paxakos/transport-nats';
import test, { type ExecutionContext } from 'ava';
import { endsWith, proxies } from './fault-brokers.ts';
import { FaultTrio, ids } from './fault-trio.ts';

/** Creates a certificate, and a function that overwrites its files with those of another authority. */
async function rotatingCertificates(t: ExecutionContext): Promise<[Certificates, rotate: () => Promise<void>]> {
  const [files, next] = [await certificates(), await certificates()];
  for (const { folder } of [files, next]) t.teardown(() => rm(folder, { recursive: true, force: true }));
  const rotate = async (): Promise<void> => {
    await copyFile(next.certificateFile, files.certificateFile);
    await copyFile(next.keyFile, files.keyFile);
  };
  return [files, rotate];
}

test('H93 Redis: a node whose connections stay with a demoted primary is heard again', async (t) => {
  const old = endsWith(t, await redisServer());
  const next = endsWith(t, await redisServer({ args: ['--repl-diskless-sync-delay', '0'] }));
  const ways = await proxies(t, old.port);
  const trio = await FaultTrio.start(t, {
    isDiskless: true,
    transportOf: (id) => `redis://127.0.0.1:${ways[ids.indexOf(id)]?.port}`,
  });
  for (const way of ways) way.retarget(next.port);
  await old.command('replicaof', '127.0.0.1', `${next.port}`);
  // The connections of node a survive the failover.
  for (const way of ways.slice(1)) {
    way.cut();
    way.mend();
  }
  await trio.verify();
});

test('H94 Redis: appends resume after the authority and the password are replaced', async (t) => {
  const [tls, rotate] = await rotatingCertificates(t);
  const [passwordFile, users] = [join(tls.folder, 'password'), join(tls.folder, 'users.acl')];
  const setPassword = async (password: string): Promise<void> => {
    await writeFile(passwordFile, `${password}\n`);
    await writeFile(users, `user default on >${password} allchannels +@all\n`);
  };
  await setPassword('old');
  const server = endsWith(t, await redisServer({ tls, args: ['--aclfile', users] }));
  const address = `${server.url}?ca=${tls.certificateFile}&passwordFile=${passwordFile}`;
  const trio = await FaultTrio.start(t, { isDiskless: true, transportOf: () => address });
  await server.kill();
  await rotate();
  await setPassword('new');
  await server.start();
  await trio.verify();
});

test('H94 NATS: appends resume after the authority and the password are replaced', async (t) => {
  const [{ certificateFile, keyFile }, rotate] = await rotatingCertificates(t);
  let pass = 'old';
  const config = () =>
    `tls { cert_file: "${certificateFile}", key_file: "${keyFile}" }\nauthorization { user: u, password: ${pass} }`;
  const server = endsWith(t, await natsServer({ config: config() }));
  const authenticator = () => ({ user: 'u', pass });
  const trio = await FaultTrio.start(t, {
    isDiskless: true,
    transportOf: () => natsTransport({ servers: server.url, tls: { caFile: certificateFile }, authenticator }),
  });
  await server.kill();
  await rotate();
  pass = 'new';
  server.configure(config());
  await server.start();
  await trio.verify();
});
