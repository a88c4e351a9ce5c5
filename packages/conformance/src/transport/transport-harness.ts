import type { NodeId, NodeInfo, Transport, TransportTrouble } from '@paxakos/core/contracts';
import { bytesOf, ends, expect, isSame, pause, seedOf, until } from './expect.ts';
import type { CaseTable } from './run-case.ts';
import type { TransportCapability, TransportFixture, TransportNode } from './transport-fixture.ts';

/** An open node that records everything it receives. */
export interface RecordingNode {
  readonly info: NodeInfo;
  readonly transport: Transport;
  /** Copies of all frames in arrival order, excluding the greetings that `meet` sends. */
  readonly frames: Uint8Array[];
  /** The sender of each frame in `frames`, if the transport authenticates senders. */
  readonly senders: (NodeId | undefined)[];
  readonly troubles: TransportTrouble[];
  /** Called for each frame before it is recorded. */
  onFrame: ((frame: Uint8Array) => void) | undefined;
}

/** An additional delay for transports that do not preserve the order, in ms. */
const settleMs = 20;

/** The first bytes of a 3-byte greeting. */
const greeting = [71, 114];

/** Each case's title, test function and required capabilities. */
export type TransportCaseTable = CaseTable<TransportHarness, TransportCapability>;

/** The nodes used by one test case. */
export class TransportHarness implements AsyncDisposable {
  readonly fixture: TransportFixture;
  readonly #opened: Transport[] = [];
  #greetings = 0;
  #illFormed: string | undefined;

  constructor(fixture: TransportFixture) {
    this.fixture = fixture;
  }

  async node(id: NodeId, cluster = 'main'): Promise<TransportNode> {
    const node = await this.fixture.node(id, cluster);
    this.#opened.push(node.transport);
    return node;
  }

  async open(id: NodeId, cluster = 'main'): Promise<RecordingNode> {
    const { info, transport } = await this.node(id, cluster);
    const member: RecordingNode = { info, transport, frames: [], senders: [], troubles: [], onFrame: undefined };
    transport.onTrouble?.((trouble) => {
      member.troubles.push(trouble);
      this.#illFormed ??= faultOf(trouble);
    });
    await transport.open(
      info,
      (frame, sender) => {
        if (frame.byteLength === 3 && frame[0] === greeting[0] && frame[1] === greeting[1]) {
          greeted.get(member)?.add(frame[2] ?? 0);
          return;
        }
        const copy = Uint8Array.from(frame);
        member.onFrame?.(frame);
        member.frames.push(copy);
        member.senders.push(sender);
      },
      cluster,
    );
    greeted.set(member, new Set());
    return member;
  }

  /** Opens nodes. Resolves when each node has received a frame from all other nodes. */
  async openAll<const Ids extends readonly NodeId[]>(...ids: Ids): Promise<{ [Index in keyof Ids]: RecordingNode }> {
    const members = await Promise.all(ids.map((id) => this.open(id)));
    await this.meet(...members);
    return members as { [Index in keyof Ids]: RecordingNode };
  }

  /** Resolves when each member has received a frame from all other members. */
  async meet(...members: RecordingNode[]): Promise<void> {
    for (const from of members) for (const to of members) if (from !== to) await this.reach(from, to);
  }

  /** Sends a frame repeatedly until it arrives. */
  async reach(from: RecordingNode, to: RecordingNode): Promise<void> {
    this.#greetings = (this.#greetings + 1) % 256;
    const number = this.#greetings;
    const frame = Uint8Array.from([...greeting, number]);
    const hasArrived = () => greeted.get(to)?.has(number) === true;
    const what = () => `a frame from ${from.info.id} arrives at ${to.info.id}`;
    await until(hasArrived, what, () => from.transport.send([to.info], frame));
    greeted.get(to)?.delete(number);
  }

  /**
   * Waits until every frame already sent from `from` to `to` has either arrived or been lost. It does so by sending a greeting after those
   * frames and waiting for the greeting to arrive.
   */
  async flush(from: RecordingNode, ...to: RecordingNode[]): Promise<void> {
    for (const each of to) if (each !== from) await this.reach(from, each);
    await pause(settleMs);
  }

  /** Fails if any reported trouble was malformed. */
  checkTroubles(): void {
    expect(this.#illFormed === undefined, `every report of trouble is well-formed; ${this.#illFormed}`);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const closing = Promise.all(this.#opened.map((transport) => transport.close()));
    try {
      await ends('close at the end of the case', closing);
    } finally {
      await this.fixture[Symbol.asyncDispose]();
    }
  }
}

function faultOf({ type, peer, count, reason, isRefusal }: TransportTrouble): string | undefined {
  if (!['disconnected', 'reconnected', 'dropped'].includes(type)) return `its type is ${type}`;
  const isNumber = Number.isSafeInteger(count) && (count ?? 0) >= (isRefusal === true ? 0 : 1);
  if (type === 'dropped' ? !isNumber : count !== undefined && !isNumber) return `${type} has the count ${count}`;
  if (peer !== undefined && typeof peer !== 'string') return 'its peer is not an id';
  return reason === undefined || typeof reason === 'string' ? undefined : 'its reason is not a string';
}

const greeted = new WeakMap<RecordingNode, Set<number>>();

/** Returns true if a frame with this seed has arrived unaltered. */
export function has(member: RecordingNode, seed: number): boolean {
  return member.frames.some((frame) => seedOf(frame) === seed && isSame(frame, bytesOf(frame.byteLength, seed)));
}

/** Returns the distinct seeds of the received frames, in arrival order. */
export function seedsOf(member: RecordingNode): Set<number> {
  return new Set(member.frames.map(seedOf));
}

/** Sends the same frame repeatedly until each receiver has it. */
export async function sendUntilReceived(
  from: RecordingNode,
  to: readonly RecordingNode[],
  frame: Uint8Array,
  infos: readonly NodeInfo[] = to.map(({ info }) => info),
): Promise<void> {
  const holds = (member: RecordingNode) => member.frames.some((held) => isSame(held, frame));
  const missing = () => to.filter((member) => !holds(member)).map(({ info }) => info.id);
  const what = () => `a frame of ${frame.byteLength} bytes arrives unaltered; it is missing at ${missing().join(', ')}`;
  let next = 0;
  await until(
    () => to.every(holds),
    what,
    () => {
      // Large frames are slow to transfer, so they are not resent on every poll.
      if (Date.now() < next) return;
      next = Date.now() + 50 + frame.byteLength / 10_000;
      from.transport.send(infos, frame);
    },
  );
}

/** Returns the number of frames that were reported as dropped, for any peer. */
export function drops({ troubles }: RecordingNode): number {
  return troubles.reduce((sum, { type, count = 0 }) => (type === 'dropped' ? sum + count : sum), 0);
}

/** Returns how many frames addressed to `peer` were reported as dropped. */
export function reportedDrops(member: RecordingNode, peer: NodeId): number {
  const drops = member.troubles.filter((trouble) => trouble.type === 'dropped' && (trouble.peer ?? peer) === peer);
  return drops.reduce((sum, { count = 0 }) => sum + count, 0);
}
