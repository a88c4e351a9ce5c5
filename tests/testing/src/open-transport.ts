// Bare transports without a node above them, for the tests of a broker's transport.
import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeId, Transport, TransportTrouble } from '@paxakos/core/contracts';
import { livenessMs } from './liveness.ts';

/** The parts of AVA's `t` that these functions use. */
export interface TestRun {
  teardown(fn: () => Promise<void>): void;
  true(value: unknown, message: string): unknown;
}

/** An open transport that records the frames it receives and the trouble it reports. It is closed at the end of the test. */
export interface OpenTransport<T extends Transport = Transport> {
  readonly id: NodeId;
  readonly transport: T;
  /** Each frame as text. */
  readonly frames: string[];
  readonly troubles: TransportTrouble[];
  /** Returns the number of frames that were reported as dropped. */
  dropped(): number;
  send(to: readonly { readonly id: NodeId }[], text: string): void;
}

export async function openTransport<T extends Transport>(
  t: TestRun,
  id: NodeId,
  transport: T,
  cluster: string,
): Promise<OpenTransport<T>> {
  t.teardown(() => transport.close());
  const frames: string[] = [];
  const troubles: TransportTrouble[] = [];
  transport.onTrouble?.((trouble) => troubles.push(trouble));
  await transport.open({ id }, (frame) => frames.push(Buffer.from(frame).toString()), cluster);
  const dropped = () => troubles.reduce((sum, { count = 0 }) => sum + count, 0);
  const send = (to: readonly { readonly id: NodeId }[], text: string) => transport.send(to, Buffer.from(text));
  return { id, transport, frames, troubles, dropped, send };
}

/** Like `until`, but counts as an assertion of the test, and calls `meanwhile` between the checks. */
export async function assertSoon(
  t: TestRun,
  what: string,
  holds: () => boolean,
  meanwhile: () => void = () => {},
): Promise<void> {
  const end = Date.now() + livenessMs;
  while (!holds() && Date.now() < end) {
    meanwhile();
    await sleep(10);
  }
  t.true(holds(), `within ${livenessMs} ms: ${what}`);
}

let texts = 0;

/** Sends a frame again and again until it arrives. */
export async function reach(t: TestRun, from: OpenTransport, to: OpenTransport): Promise<void> {
  texts += 1;
  const text = `reach ${texts}`;
  const send = (): void => from.send([to], text);
  await assertSoon(t, `a frame from ${from.id} arrives at ${to.id}`, () => to.frames.includes(text), send);
}
