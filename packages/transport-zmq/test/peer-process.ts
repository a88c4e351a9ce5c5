// Runs a peer in its own process.
//
//   node peer-process.js ENDPOINT echo|count|exit [PEER]
//
// Sends `ready` to the parent process. With `echo`, sends each frame back to the endpoint that is written at the beginning of the
// frame. With `count`, reports the number of frames every 50 ms. With `exit`, sends frames to a peer that never reads them, and
// closes the transport. The process must then end by itself. If the parent sends a message, the process blocks its event loop for 300 ms.
import { zmqTransport } from '../src/index.ts';

const [, , bind = '', mode = 'count', peer = ''] = process.argv;
const transport = zmqTransport({ bind });
let frames = 0;
await transport.open(
  { id: 'peer' },
  (frame) => {
    frames += 1;
    if (mode !== 'echo' || !frame.includes(32)) return;
    const text = Buffer.from(frame).toString();
    transport.send([{ id: 'parent', address: text.slice(0, text.indexOf(' ')) }], Uint8Array.from(frame));
  },
  'main',
);
process.send?.({ ready: transport.endpoint });
process.on('message', () => {
  process.send?.({ blocked: true }, () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300));
});
if (mode === 'count') setInterval(() => process.send?.({ frames }), 50);
if (mode === 'exit') {
  const receivers = [
    { id: 'absent', address: 'tcp://127.0.0.1:1' },
    { id: 'deaf', address: peer },
  ];
  for (let times = 0; times < 100; times += 1) {
    transport.send(receivers, new Uint8Array(2 ** 20));
    await new Promise((resolve) => setTimeout(resolve, 5));
  }
  await transport.close();
  process.send?.({ closed: true });
  process.disconnect?.();
} else {
  process.on('disconnect', () => process.exit());
}
