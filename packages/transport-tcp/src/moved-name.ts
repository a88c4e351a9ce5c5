import { ADDRCONFIG, type LookupAddress } from 'node:dns';
import type { LookupFunction, Socket } from 'node:net';
import { realTime } from '@paxakos/core/plugin-kit';

const periodMs = 250;

/**
 * Resolves the host name again every `periodMs` while `socket` connects. Calls `onMoved` if the answer contains none of the IP addresses that
 * the socket is trying. Nothing answers at the old address of a restarted container, so the attempt would otherwise hang for `silenceMs`.
 */
export function watchName(socket: Socket, lookup: LookupFunction, onMoved: () => void): void {
  const tried = new Set<string>();
  let timer: NodeJS.Timeout | undefined;
  const check = (host: string): void => {
    if (!socket.connecting) return;
    lookup(host, { all: true, hints: ADDRCONFIG }, (error, found) => {
      if (!socket.connecting) return;
      if (error || (found as LookupAddress[]).some(({ address }) => tried.has(address))) timer?.refresh();
      else onMoved();
    });
  };
  socket.on('lookup', (error: Error | null, address: string, _family: unknown, host: string) => {
    if (error) return;
    tried.add(address);
    timer ??= realTime.setTimeout(() => check(host), periodMs).unref();
  });
}
