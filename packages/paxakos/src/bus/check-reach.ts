// A process that cannot reach the others would start, stay silent and commit nothing. These checks turn that into an error.
import type { NodeInfo, PaxakosNode, Transport } from '@paxakos/core';
import { cleanSetting } from '@paxakos/settings';
import type { TcpTransport } from '@paxakos/transport-tcp';
import { addressPartsOf } from './connect-transport.ts';

/** Throws an `InvalidError` if a node that has just started over this bus address cannot reach its fellow founders, or has no address. */
export function checkFounders(
  address: string | URL,
  bus: Transport,
  node: Pick<PaxakosNode, 'id' | 'waitingFor'>,
  members: unknown,
): void {
  const { scheme, rest } = addressPartsOf(address);
  // The TCP transport takes a process without an address for a client.
  if (scheme === 'tcp' && (bus as TcpTransport).address === undefined) bus.checkedAddress?.({ id: node.id });
  // Once the cluster is founded, it can do without a member.
  const awaited = infosOf(members).filter(({ id }) => node.waitingFor.includes(id));
  const lacking = awaited.filter((founder) => problemOf(bus, founder) !== undefined);
  const [first] = lacking;
  if (first === undefined) return;
  // Over TCP, a single founder that nobody can call still calls the others, unless it is to find its own address in the same list.
  const isOnlyCaller = lacking.length === 1 && first.address === undefined && scheme === 'tcp' && !/^[^?]*@/.test(rest);
  const isCalled = infosOf(members).some(({ id, address }) => id === node.id && address !== undefined);
  if (!isOnlyCaller || !isCalled) throw problemOf(bus, first);
}

/** Throws an `InvalidError` if a client can reach none of its members. */
export function checkAnyMember(bus: Transport, members: unknown): void {
  const problems = infosOf(members).map((member) => problemOf(bus, member));
  if (problems.length > 0 && !problems.includes(undefined)) throw problems[0];
}

/** Reads the `members` option. Returns no members if the option has another form, which the node or the client then judges. */
function infosOf(members: unknown): readonly NodeInfo[] {
  const given: readonly (string | NodeInfo | undefined)[] = Array.isArray(members) ? members : [];
  const infos = given.map((member) => (typeof member === 'string' ? { id: member } : member));
  if (!infos.every((info): info is NodeInfo => typeof info?.id === 'string')) return [];
  // An id with white space around it may stand for the clean one.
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
