import { readFile } from 'node:fs/promises';
import { type TcpTransport, tcpTransport } from '@paxakos/transport-tcp';

const file = (name: string) => () => readFile(`/etc/paxakos/${name}`, 'utf8');

export const transport: TcpTransport = tcpTransport({
  listen: 'tcp://0.0.0.0:7000',
  tls: {
    // The transport reads these files once a second, so you can replace them while the node runs.
    ca: file('ca.crt'),
    cert: file('tls.crt'),
    key: file('tls.key'),
    nameOf: (id) => `${id}.nodes.example.com`, // the name that the certificate of each node must contain
  },
});
