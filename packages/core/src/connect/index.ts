/** Chooses a transport by the address of its bus. */

export { type ConnectTransportOptions, connectTransport } from './connect-transport.ts';
