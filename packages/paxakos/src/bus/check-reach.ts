// A process that cannot reach the others would start, stay silent and commit nothing. These checks turn that into an error.
import type { NodeInfo, PaxakosNode, Transport } from '@paxakos/core';
import { cleanSetting } from '@paxakos/settings';
import type { TcpTransport } from '@paxakos/transport-tcp';
import { addressPartsOf } from './connect-transport.ts';

/** Throws an `InvalidError` if a node that has just started cannot address the other founders over this bus, or lacks an address of its own. */
export function checkFounders(
  address: string | URL,
  bus: Transport,
  node: Pick<PaxakosNode, 'id' | 'waitingFor'>,
  members: unknown,
): void {
  const { scheme, rest } = addressPartsOf(address);
  // The TCP transport treats a process without an address as a client, but a member needs an address.
  if (scheme === 'tcp' && (bus as TcpTransport).address === undefined) bus.checkedAddress?.({ id: node.id });
  // Only the founders that the node still waits for must be reachable. A founded cluster tolerates an unreachable member.
  const awaited = infosOf(members).filter(({ id }) => node.waitingFor.includes(id));
  const lacking = awaited.filter((founder) => problemOf(bus, founder) !== undefined);
  const [first] = lacking;
  if (first === undefined) return;
  // Over TCP, one founder may lack an address, because that founder can still connect to the others. This does not work if the bus
  // address lists the members (`id@host`), because each founder then looks up its own address in that list.
  const isOnlyCaller = lacking.length === 1 && first.address === undefined && scheme === 'tcp' && !/^[^?]*@/.test(rest);
  const isCalled = infosOf(members).some(({ id, address }) => id === node.id && address !== undefined);
  if (!isOnlyCaller || !isCalled) throw problemOf(bus, first);
}

/** Throws an `InvalidError` if a client can reach none of its members. */
export function checkAnyMember(bus: Transport, members: unknown): void {
  const problems = infosOf(members).map((member) => problemOf(bus, member));
  if (problems.length > 0 && !problems.includes(undefined)) throw problems[0];
}

/** Reads the `members` option. Returns an empty list if the option is malformed, because the node or the client reports that error. */
function infosOf(members: unknown): readonly NodeInfo[] {
  const given: readonly (string | NodeInfo | undefined)[] = Array.isArray(members) ? members : [];
  const infos = given.map((member) => (typeof member === 'string' ? { id: member } : member));
  if (!infos.every((info): info is NodeInfo => typeof info?.id === 'string')) return [];
  // The node may strip white space from an id. For such an id, return the member twice: with the id as given, and with the cleaned id.
  return infos.flatMap((info) =>
    cleanSetting(info.id) === info.id ? info : [info, { ...info, id: cleanSetting(info.id) }],
  );
}

function problemOf(bus: Transport, node: NodeInfo): Error | undefined {
  try {
    bus.checkedAddress?.(node);
    return undefined;
  } catch (error) {
    return error as Error;
  }
}
