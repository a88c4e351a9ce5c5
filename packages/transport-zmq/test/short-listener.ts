// Listens while only a few file descriptors are free.
//
//   node short-listener.js OPTIONS_AS_JSON FREE
//
// Sends `short` to the parent process, and frees all descriptors at the parent's next message. Closes the transport once a frame has arrived.
import { once } from 'node:events';
import { zmqTransport } from '../src/index.ts';
import { whileShort } from './hoard.ts';
import { until } from './open-node.ts';

const transport = zmqTransport(JSON.parse(process.argv[2] ?? ''));
let hasArrived = false;
await transport.open({ id: 'b' }, () => (hasArrived = true), 'main');
await whileShort(Number(process.argv[3]), () => {
  process.send?.('short');
  return once(process, 'message');
});
await until(() => hasArrived);
await transport.close();
process.disconnect();
