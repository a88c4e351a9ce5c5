// A replica that reads or writes two registers, and appends its calls to a file. Linux gives all processes the same monotonic clock.
import { appendFileSync, existsSync } from 'node:fs';
import { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { startReplica } from 'paxakos';

const { storage, history, role, gate, rest, formatVersionMax, firstValue } = JSON.parse(process.argv[2]);
const keys = ['x', 'y'];
const now = () => Number(process.hrtime.bigint() / 1_000n);
const record = (call) => appendFileSync(history, `${JSON.stringify(call)}\n`);
const block = (ms) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);

let requests = 0;
// oxlint-disable-next-line typescript/unbound-method -- the wrapper passes `this` on
const { write } = Socket.prototype;
Socket.prototype.write = function (bytes, ...more) {
  if (Buffer.from(bytes).includes('maps/')) requests += 1;
  return write.call(this, bytes, ...more);
};

process.on('disconnect', () => process.kill(process.pid, 'SIGKILL'));
const options = {
  storage,
  canHost: role === 'writer',
  maps: { m: true },
  formatVersionMax,
  logger: false,
  stopOnSignals: true,
};
const replica = await startReplica(options);
const { m } = replica.maps;
process.send('started');

async function writeOne(key, value) {
  const call = { type: 'write', key, value, from: now(), by: process.pid };
  record(call);
  const { version } = await m.set(key, value);
  record({ ...call, to: now(), version, isHost: replica.isHost });
}

async function readSome(isMany) {
  const [from, before] = [now(), requests];
  const items = await (isMany ? m.getMany(keys) : Promise.all(keys.map((key) => m.get(key))));
  const call = { type: 'read', from, to: now(), by: process.pid, isHit: requests === before };
  for (const [at, key] of keys.entries())
    record({ ...call, key, value: items[at]?.value ?? 0, version: items[at]?.version ?? 0 });
}

for (let count = 0; replica.status !== 'stopped'; count += 1) {
  await sleep(role === 'writer' ? 40 : 4);
  // Calls would only slow the start of another process down.
  while (existsSync(rest)) await sleep(50);
  // The event loop does not run between this block and the next read.
  if (gate !== undefined && existsSync(gate)) {
    record({ type: 'blocked', from: now() });
    while (existsSync(gate)) block(20);
  } else if (gate !== undefined) block(4);
  // A write that fails may have had an effect, as its record says. A read that fails says nothing.
  if (role === 'writer') await writeOne(keys[count % 2], firstValue + count).catch(() => {});
  await readSome(count % 3 === 0).catch(() => {});
}
