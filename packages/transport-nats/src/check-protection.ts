import { checkLocalBroker } from '@paxakos/settings/internal/bus-access';
import type { ClientOptions } from './client-options.ts';
import { hostOf } from './connect-to-server.ts';
import type { ResolvedNatsOptions } from './nats-transport-options.ts';

/** What the connections of both NATS clients know beyond `BusConnection`. */
interface ConnectionDetails {
  readonly options?: ClientOptions;
  readonly info?: { readonly auth_required?: boolean; readonly tls_verify?: boolean };
}

/** Rejects if the transport would use a server beyond loopback without a login or a client certificate. */
export async function checkProtection({ client, connection, insecure }: ResolvedNatsOptions): Promise<void> {
  const { options = client, info } = (connection ?? {}) as ConnectionDetails;
  const { user, token, tls, servers } = options;
  const hasLogin = Boolean(user || token || tls?.cert || tls?.certFile);
  // The options of an open connection always contain an authenticator, so only its server can tell whether one was needed.
  const isAuthenticated = Boolean(client.authenticator || info?.auth_required || info?.tls_verify);
  if (!insecure && !hasLogin && !isAuthenticated) await checkLocalBroker('NATS', [servers].flat().map(hostOf));
}
