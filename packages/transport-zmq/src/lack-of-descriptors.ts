import { closeSync, openSync } from 'node:fs';
import { devNull } from 'node:os';
import { TransportError } from '@paxakos/core/contracts';

/** Each socket and each thread of ZeroMQ has a mailbox, which is an eventfd on Linux, and a pair of sockets elsewhere. */
const perMailbox = process.platform === 'linux' ? 1 : 2;
/** The file descriptors of a socket, of its monitor, and of the socket that reads the monitor's events. */
export const descriptorsToConnect: number = 3 * perMailbox;
/** Opening also starts the context, its two threads with their pollers, the authenticator of CURVE, and the listener. */
export const descriptorsToOpen: number = descriptorsToConnect + 4 * perMailbox + 3;

/**
 * Returns a `TransportError` if this process has fewer free file descriptors than `needed`. ZeroMQ must not run out of them halfway (H126). It aborts
 * the process if it cannot start its threads. If it has created a monitor whose events nobody can read, the thread that closes all sockets waits
 * for ever, so that no port is released and the process cannot end.
 */
export function lackOfDescriptors(needed: number): TransportError | undefined {
  const opened: number[] = [];
  try {
    while (opened.length < needed) opened.push(openSync(devNull, 'r'));
    return undefined;
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    // After any other error, the number of free descriptors is unknown, and ZeroMQ may well work.
    if (code !== 'EMFILE' && code !== 'ENFILE') return undefined;
    const message = `ZeroMQ needs ${needed} free file descriptors (${code}): raise the limit on open files (ulimit -n)`;
    return new TransportError(message, { cause });
  } finally {
    for (const descriptor of opened) closeSync(descriptor);
  }
}
