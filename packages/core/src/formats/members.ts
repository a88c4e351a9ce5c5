import { MalformedError } from '../bytes/byte-reader.ts';
import {
  boolean,
  checked,
  concurrency,
  type Layout,
  list,
  longId,
  nodeId,
  omitted,
  optional,
  record,
  varint,
} from '../bytes/layout.ts';
import type {
  Founding,
  FoundingSnapshot,
  Incarnations,
  Member,
  MemberFact,
  NodeId,
  NodeInfo,
} from '../contracts/index.ts';

/** The layout of a list of pairs, each with a node id and a value. */
export function byNode<Value>(
  { write, read }: Layout<Value>,
  pairBytesMin: number,
): Layout<readonly (readonly [NodeId, Value])[]> {
  const pair: Layout<readonly [NodeId, Value]> = {
    write(writer, [node, value]) {
      nodeId.write(writer, node);
      write(writer, value);
    },
    read: (reader) => [reader.nodeId(), read(reader)],
  };
  return list(pair, pairBytesMin);
}

export const incarnations: Layout<Incarnations> = byNode(longId, 18);
export const fact: Layout<MemberFact> = record({ since: varint, incarnation: optional(longId) });
export const nodeInfo: Layout<NodeInfo> = { write: (to, node) => to.nodeInfo(node), read: (from) => from.nodeInfo() };

export const member: Layout<Member> = {
  write(writer, value) {
    writer.nodeInfo(value);
    boolean.write(writer, value.votes !== false);
  },
  read(reader) {
    const node = reader.nodeInfo();
    return reader.boolean() ? node : { ...node, votes: false };
  },
};

export const members: Layout<readonly Member[]> = checked(list(member, 4), (all) => {
  if (new Set(all.map(({ id }) => id)).size < all.length) throw new MalformedError('a member is listed twice');
});

/** The layout of the backup from which a cluster was founded. The round 0 stands for no backup. */
const snapshot: Layout<FoundingSnapshot | undefined> = {
  write(writer, value) {
    writer.varint(value?.round ?? 0);
    if (value !== undefined) writer.u32(value.checksum);
  },
  read(reader) {
    const round = reader.varint();
    return round === 0 ? undefined : { round, checksum: reader.u32() };
  },
};

export const founding: Layout<Founding> = record({ members, concurrency, incarnations, snapshot: omitted(snapshot) });
