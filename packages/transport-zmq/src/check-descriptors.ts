import { closeSync, openSync } from 'node:fs';
import { devNull } from 'node:os';
import { TransportError } from '@paxakos/core/contracts';

/** The file descriptors that ZeroMQ takes to start its threads, to create a socket, and to list the network interfaces for `bind`. */
const descriptorsMin = 8;

/**
 * Throws a `TransportError` if this process has too few file descriptors left to open a transport. ZeroMQ itself would abort the process, for
 * example a standby that takes over while its application holds all descriptors (H126).
 */
export function checkDescriptors(): void {
  const opened: number[] = [];
  try {
    while (opened.length < descriptorsMin) opened.push(openSync(devNull, 'r'));
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    // After any other error, the number of free descriptors is unknown, and ZeroMQ may well work.
    if (code !== 'EMFILE' && code !== 'ENFILE') return;
    const message = `ZeroMQ needs ${descriptorsMin} free file descriptors (${code}): raise the limit on open files (ulimit -n)`;
    throw new TransportError(message, { cause });
  } finally {
    for (const descriptor of opened) closeSync(descriptor);
  }
}
