import { setTimeout as delay, setImmediate as nextTurn } from 'node:timers/promises';
import { TransportError } from '@paxakos/core/contracts';
import { unlessAborted } from '@paxakos/core/plugin-kit';
import type { BusConnection } from './bus-connection.ts';
import type { OpenLimit } from './open-limit.ts';

const retryMs = 50;

interface WaitLimits {
  readonly limit: OpenLimit;
  readonly signal: AbortSignal;
}

/**
 * Calls `send`, and resolves when the server has processed the message. If the connection is lost in the meantime, calls `send`
 * again until this succeeds. Rejects with a `TransportError` at the deadline, or if the connection is closed permanently.
 */
export async function roundTrip(bus: BusConnection, send: () => void, limits: WaitLimits): Promise<void> {
  const { limit, signal } = limits;
  for (;;) {
    try {
      send();
      await untilDeadline(bus.flush(), limits);
      await nextTurn(); // a refusal arrives before the answer to the flush, and is processed in this turn
      return;
    } catch (cause) {
      if (cause instanceof TransportError) throw cause;
      if (bus.isClosed() || limit.leftMs < retryMs) {
        throw new TransportError(
          `the connection to the NATS server broke and was not restored within ${limit.msMax} ms (openMsMax): check the server`,
          { cause },
        );
      }
      await delay(retryMs, undefined, { signal }).catch(() => {});
      if (signal.aborted) throw closedError();
    }
  }
}

function untilDeadline(answer: Promise<void>, { limit, signal }: WaitLimits): Promise<void> {
  const lateError = (): TransportError =>
    new TransportError(`the NATS server did not answer within ${limit.msMax} ms (openMsMax): check that it is running`);
  return unlessAborted(unlessAborted(answer, limit.timeUp, lateError), signal, closedError);
}

function closedError(): TransportError {
  return new TransportError('the transport was closed while it was opening');
}
