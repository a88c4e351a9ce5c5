import { setTimeout as delay } from 'node:timers/promises';
import { TransportError } from '@paxakos/core/contracts';
import { Context, Reply } from 'zeromq';
import { toZ85 } from './curve-key-pair.ts';

// All transports of this process share one ZeroMQ context. The I/O thread of a context runs until the process ends, so a context
// for each transport would leave many threads behind. The application's own sockets use a different context, because a context
// can have only one authenticator, which the transports need for CURVE.
let shared: Context | undefined;

/** Returns the ZeroMQ context of all transports in this process. */
export function zmqContext(): Context {
  shared ??= new Context({ blocky: false, maxSockets: 16_384 });
  return shared;
}

const endpoint = 'inproc://zeromq.zap.01';
const isAdmittedIn = new Map<string, (publicKey: string) => boolean>();
let reply: Reply | undefined;
let domainsMade = 0;
/** Opening and closing the authenticator must not overlap, so each operation waits for this promise. */
let lastOperation: Promise<void> = Promise.resolve();

/**
 * Opens a ZAP (ZeroMQ Authentication Protocol) domain and returns its name. Until `closeZapDomain` is called for the domain, `isAdmitted`
 * decides which clients may connect.
 */
export async function openZapDomain(isAdmitted: (publicKey: string) => boolean): Promise<string> {
  domainsMade += 1;
  const domain = `paxakos-${domainsMade}`;
  isAdmittedIn.set(domain, isAdmitted);
  lastOperation = lastOperation.catch(() => {}).then(openReply);
  try {
    await lastOperation;
  } catch (cause) {
    isAdmittedIn.delete(domain);
    throw new TransportError('cannot start the authenticator that checks CURVE keys', { cause });
  }
  return domain;
}

/** Closes a ZAP domain. If no other domain is open, also closes the authenticator. */
export async function closeZapDomain(domain: string): Promise<void> {
  isAdmittedIn.delete(domain);
  lastOperation = lastOperation.catch(() => {}).then(closeReply);
  await lastOperation;
}

async function openReply(): Promise<void> {
  if (reply !== undefined) return;
  const socket = new Reply({ context: zmqContext(), linger: 0 });
  for (let tries = 1; ; tries += 1) {
    try {
      socket.bindSync(endpoint);
      break;
    } catch (error) {
      // The previous authenticator may have been closed a moment ago. ZeroMQ releases the name of its socket a little later, in
      // another thread.
      if (tries === 500) throw error;
      await delay(1);
    }
  }
  reply = socket;
  void answerAll(socket);
}

function closeReply(): void {
  if (isAdmittedIn.size > 0) return;
  reply?.close();
  reply = undefined;
}

/**
 * Answers all ZAP 1.0 requests (ZeroMQ RFC 27). The parts of a request are version, request id, domain, address, identity,
 * mechanism and client key.
 */
async function answerAll(socket: Reply): Promise<void> {
  while (!socket.closed) {
    try {
      const [version, requestId, domain, , , mechanism, key] = await socket.receive();
      const isAdmitted = isAdmittedIn.get(String(domain));
      const isKnown = String(mechanism) === 'CURVE' && key?.byteLength === 32 && isAdmitted?.(toZ85(key)) === true;
      const [code, text] = isKnown ? ['200', 'OK'] : ['400', 'unknown key'];
      await socket.send([version ?? '1.0', requestId ?? '', code, text, '', '']);
    } catch (error) {
      if (!socket.closed) throw error;
    }
  }
}
