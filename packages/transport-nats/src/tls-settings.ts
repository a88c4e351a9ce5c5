import { readFile } from 'node:fs/promises';
import { type ConnectionOptions, checkServerIdentity, type PeerCertificate } from 'node:tls';
import type { NodeConnectionOptions } from '@nats-io/transport-node';
import { cleanSetting, serverNameOf } from '@paxakos/settings';

type TlsOptions = NonNullable<NodeConnectionOptions['tls']>;

/**
 * Returns the TLS options for one attempt to connect. The certificate of the server must contain one of `names`.
 *
 * This function reads the files in advance. While the NATS client reads them, its socket has no `error` listener, so a connection reset would
 * crash the process. It also replaces the name check, because the client would check the certificate of a server at an IP address against
 * `localhost`.
 */
export async function tlsFor(tls: TlsOptions, names: readonly string[]): Promise<TlsOptions> {
  // The client passes any further options on to Node.js.
  const { caFile, certFile, keyFile, servername, ...others } = tls as TlsOptions &
    Omit<ConnectionOptions, keyof TlsOptions>;
  const expected = servername ? [servername] : names;
  const check = others.checkServerIdentity ?? checkServerIdentity;
  const read = (path: string): Promise<Buffer> => readFile(cleanSetting(path));
  return {
    ...others,
    ...(caFile && { ca: [await read(caFile)] }),
    ...(certFile && { cert: await read(certFile) }),
    ...(keyFile && { key: await read(keyFile) }),
    servername: serverNameOf(expected[0] as string) ?? '',
    checkServerIdentity(_: string, certificate: PeerCertificate) {
      const errors = expected.map((name) => check(name, certificate));
      return errors.every(Boolean) ? errors[0] : undefined;
    },
  } as TlsOptions;
}
