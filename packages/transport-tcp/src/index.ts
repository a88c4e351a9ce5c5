export { type TcpTransport, tcpTransport } from './tcp-transport.ts';
export { tcpTransportFromUrl as transportFromUrl } from './tcp-transport-from-url.ts';
export type { TcpTransportOptions } from './tcp-transport-options.ts';
export type { PemSource, TlsOptions } from './tls-credentials.ts';
