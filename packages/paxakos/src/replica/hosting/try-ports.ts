// Checks in advance that a new process could open the member's ports. During a reload, the process must not report that it is ready if
// it could never take over the member.
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { InvalidError, isPaxakosError, type NodeInfo, type Transport } from '@paxakos/core';
import { cleanNames } from '@paxakos/core/internal';
import { pause, realTimers } from '@paxakos/core/plugin-kit';
import { holderOf } from '@paxakos/storage-fs/internal';
import { connectTransport, isAddress } from '../../bus/connect-transport.ts';
import type { KeyedTransport } from '../../bus/keyed-address.ts';
import { type Notice, noticeIn } from '../folder/replicas-folder.ts';
import type { MemberOptions } from '../replica-options.ts';

/** A port counts as in use only after this many attempts, because another process may be testing it, or taking over the member, right now. */
const attemptsMax = 6;
const pauseMsMax = 200;

/** Returns a digest of the bus options, and the port of the bus. The host publishes both, so that `tryPorts` in a new process can compare them. */
export function busNotice(member: MemberOptions, bus: Transport | undefined): Pick<Notice, 'bus' | 'busPort'> {
  const listener = (bus as KeyedTransport | undefined)?.inner ?? bus ?? {};
  const { address, endpoint } = listener as { readonly address?: unknown; readonly endpoint?: unknown };
  return { bus: digestOf(member), busPort: portOf(address ?? endpoint) };
}

/**
 * Briefly opens the bus and the admin port, if they differ from those of the running host. Rejects with the error that a real start would
 * get.
 */
export async function tryPorts(directory: string, member: MemberOptions, signal: AbortSignal): Promise<void> {
  await checkProtection(member);
  for (let attempt = 1; !signal.aborted; attempt += 1) {
    const notice = await noticeIn(directory).catch(() => undefined);
    if (notice === undefined) return;
    const { port = 0, host = '127.0.0.1' } = (member.admin || {}) as { readonly port?: number; readonly host?: string };
    const isNewPort = port !== 0 && port !== portOf(notice.adminUrl) && member.flags?.['admin'] !== false;
    const isNewBus = isAddress(member.transport) && notice.bus !== digestOf(member);
    if (!(isNewPort || isNewBus) || (await holderOf(directory).catch(() => undefined))?.pid !== notice.pid) return;
    const error =
      (isNewBus && (await busError(member, notice))) || (isNewPort && (await adminError(host, port, notice)));
    if (!error) return;
    if (attempt === attemptsMax || !isInUse(error.cause)) throw error;
    await pause(realTimers, Math.random() * pauseMsMax, signal);
  }
}

/** Rejects if the bus would admit strangers. The running host proves nothing here, because it may have other options, or run an older release. */
async function checkProtection(member: MemberOptions): Promise<void> {
  const { transport } = member;
  try {
    const bus = isAddress(transport) ? await connectTransport(transport) : transport;
    await bus?.checkProtection?.(identityOf(member).self);
  } catch (error) {
    // The member reports any other error when it starts.
    if (isPaxakosError(error, 'PAXAKOS_INVALID') && error.option === 'transport') throw error;
  }
}

function identityOf(member: MemberOptions): { readonly self: NodeInfo; readonly cluster: string } {
  const {
    id,
    members,
    cluster = 'paxakos',
  } = cleanNames(member as { id: string; members: NodeInfo[]; cluster?: string });
  const address = member.address ?? members.find((each) => each.id === id)?.address;
  return { self: { id, ...(address !== undefined && { address }) }, cluster };
}

async function busError(member: MemberOptions, notice: Notice): Promise<Error | undefined> {
  const { self, cluster } = identityOf(member);
  const bus = await connectTransport(member.transport as string);
  try {
    await bus.open(self, () => {}, cluster);
    return undefined;
  } catch (error) {
    // Ignore errors that are not about the connection, such as an invalid option. The member reports them when it starts.
    if (!isPaxakosError(error, 'PAXAKOS_TRANSPORT')) return undefined;
    const cause = (error.cause ?? {}) as { readonly port?: number; readonly address?: string };
    // A port that the current host uses is fine, because a takeover frees it. Node.js reports the port -1 for a Unix socket.
    const port = cause.port ?? portOf(cause.address) ?? -1;
    return isInUse(cause) && (port === -1 || isOfHost(port, notice)) ? undefined : error;
  } finally {
    await bus.close();
  }
}

async function adminError(host: string, port: number, notice: Notice): Promise<Error | undefined> {
  const server = createServer((socket) => socket.destroy());
  try {
    await once(server.listen({ host, port, exclusive: true }), 'listening');
    return void (await once(server.close(), 'close'));
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    if ((code !== 'EADDRINUSE' && code !== 'EACCES') || isOfHost(port, notice)) return undefined;
    const remedy = `this process could not listen there if it became the host (${code}); pass a free port`;
    return Object.assign(new InvalidError('admin.port', port, remedy), { cause });
  }
}

const isInUse = (cause: unknown): boolean => (cause as NodeJS.ErrnoException | undefined)?.code === 'EADDRINUSE';

const isOfHost = (port: number, { busPort, adminUrl }: Notice): boolean =>
  port === busPort || port === portOf(adminUrl);

function portOf(address: unknown): number | undefined {
  const [, port] = /^\w+:\/\/[^/]*:(\d+)\/?$/.exec(String(address)) ?? [];
  return port === undefined ? undefined : Number(port);
}

/** Hashes the options of the bus, so that the notice does not reveal a password in the address. */
function digestOf({ transport, address, members }: MemberOptions): string {
  const text = JSON.stringify([isAddress(transport) && transport, address, members]);
  return createHash('sha256').update(text).digest('hex').slice(0, 16);
}
