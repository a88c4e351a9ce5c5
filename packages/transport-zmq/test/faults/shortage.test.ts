// Goal: however few file descriptors are left, the transport works again after the shortage, and its process can end (H126). Method: a child
// process under `ulimit -n` for each step and each number of free descriptors.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { cases } from '@paxakos/testing';
import test from 'ava';
import { curveKeyPair } from '../../src/index.ts';
import { bytes, openNode, until } from '../open-node.ts';
import { livenessMs, temporaryFolder } from '../zmq-fixture.ts';

const script = fileURLToPath(new URL('../short-process.js', import.meta.url));
const listenerScript = fileURLToPath(new URL('../short-listener.js', import.meta.url));
const pathBytesMax = process.platform === 'linux' ? 107 : 103;

/** With `last` free descriptors, only the last socket of the step cannot be created on Linux. That socket reads the events. */
for (const [step, last] of [
  ['open', 8],
  ['openCurve', 9],
  ['connect', 2],
] as const) {
  const others = Array.from({ length: last + 4 }, (_, free) => free).filter((free) => free !== last);
  for (const free of cases([last], others))
    test.serial(`H126 ${step} with ${free} free descriptors leaves ZeroMQ working`, async (t) => {
      const command = ['-c', 'ulimit -n 256 && exec "$@"', 'sh', process.execPath, script, step, String(free)];
      const child = spawn('sh', command, { stdio: 'inherit', timeout: livenessMs, killSignal: 'SIGKILL' });
      t.deepEqual(await once(child, 'exit'), [0, null]);
    });
}

/** With CURVE, a connection over IPC needs three descriptors: its own, and both ends of the relay. */
for (const [isCurve, free, length] of [
  [false, 0, 'a short'],
  [false, 0, 'the longest'],
  [true, 0, 'a short'],
  [true, 1, 'a short'],
  [true, 2, 'a short'],
] as const)
  test.serial(
    `H126 a peer connects over IPC ${isCurve ? 'with' : 'without'} CURVE to a node with ${free} free descriptors, at ${length} path`,
    async (t) => {
      const [a, b] = [curveKeyPair(), curveKeyPair()];
      const peers = { a: a.publicKey, b: b.publicKey };
      const folderBytes = length === 'a short' ? 0 : pathBytesMax - '/b'.length;
      const folder = (await temporaryFolder()).padEnd(folderBytes, 'x');
      await mkdir(folder, { recursive: true });
      await writeFile(join(folder, 'b'), 'left behind');
      const address = `ipc://${join(folder, 'b')}`;
      const options = JSON.stringify({ bind: address, ...(isCurve && { curve: { ...b, peers } }) });
      const command = [
        '-c',
        'ulimit -n 256 && exec "$@"',
        'sh',
        process.execPath,
        listenerScript,
        options,
        String(free),
      ];
      const child = spawn('sh', command, { stdio: ['ignore', 'inherit', 'inherit', 'ipc'] });
      t.teardown(() => child.kill('SIGKILL'));
      const exit = once(child, 'exit');
      await once(child, 'message');
      const peer = await openNode(t, 'a', isCurve ? { curve: { ...a, peers } } : {});
      const send = () => peer.transport.send([{ id: 'b', address }], bytes('hello'));
      await until(() => peer.troubles.some(({ type }) => type === 'disconnected'), send);
      child.send('release', () => {});
      await until(() => (child.exitCode ?? child.signalCode) !== null, send);
      t.deepEqual(await exit, [0, null]);
    },
  );
