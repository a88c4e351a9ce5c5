// Goal: on every bus, nodes reconnect whatever the wall clock does (H95). Method: three nodes in this process, in which the test shifts
// `Date.now`. Meanwhile the broker restarts, or a node does if there is no broker.
import { setTimeout as sleep } from 'node:timers/promises';
import test, { type ExecutionContext } from 'ava';
import { brokers } from './fault-brokers.ts';
import { directBuses } from './fault-buses.ts';
import { FaultTrio } from './fault-trio.ts';

const hourMs = 3_600_000;
const realNow = Date.now;

/** Steps the clock back before an outage, and forward and further back during the outage. */
async function stepAround(t: ExecutionContext, stop: () => Promise<void>, start: () => Promise<void>): Promise<void> {
  let shiftMs = -hourMs;
  Date.now = () => realNow() + shiftMs;
  t.teardown(() => {
    Date.now = realNow;
  });
  await stop();
  for (const hours of [1, -2]) {
    await sleep(400);
    shiftMs = hours * hourMs;
  }
  await start();
}

for (const [name, broker] of Object.entries(brokers)) {
  test.serial(`H95 ${name}: appends resume if the wall clock steps while the broker restarts`, async (t) => {
    const server = await broker.start(t);
    const trio = await FaultTrio.start(t, { transportOf: () => server.url });
    await stepAround(
      t,
      () => server.kill(),
      () => server.start(),
    );
    await trio.verify();
  });
}

for (const [name, bus] of Object.entries(directBuses)) {
  test.serial(`H95 ${name}: appends resume if the wall clock steps while a node restarts`, async (t) => {
    const address = await bus.address(t);
    const trio = await FaultTrio.start(t, { transportOf: () => address });
    await stepAround(
      t,
      () => trio.stop('c'),
      () => trio.start('c'),
    );
    await trio.verify();
  });
}
