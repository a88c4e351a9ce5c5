// A node sends a hello after it has connected to a peer. The hello has three parts, so that it differs from a message with frames:
//
//   "PXZ" and the version of this message · the newest version that the sender reads · cluster, sender, receiver, endpoint, mistaken id
//
// A reader ignores further bytes in each part.

import type { NodeId } from '@paxakos/core/contracts';
import { unlessMalformed } from '@paxakos/core/internal';
import { ByteReader, ByteWriter } from '@paxakos/core/plugin-kit';

/** The newest version of messages that this node reads. */
export const newestVersion = 1;

const magic = Buffer.from('PXZ');
const textBytesMax = 1_024;

/** What a node tells a peer about itself. */
export interface Hello {
  readonly cluster: string;
  readonly from: NodeId;
  readonly to: NodeId;
  /** The endpoint at which the sender listens. */
  readonly endpoint: string;
  /**
   * Usually empty. If the receiver of this hello has connected to the sender's endpoint but expected another node there, this is the id of that node.
   */
  readonly mistakenFor: NodeId;
}

export function writeHello({ cluster, from, to, endpoint, mistakenFor }: Hello): Uint8Array[] {
  const writer = new ByteWriter();
  for (const text of [cluster, from, to, endpoint, mistakenFor]) writer.text(text, textBytesMax);
  return [Uint8Array.of(...magic, 1), Uint8Array.of(newestVersion), writer.copy()];
}

/** Returns the hello in a message, the version of a message that is too new, or `undefined` for any other message. */
export function readHello([head, , body]: readonly Buffer[]): Hello | number | undefined {
  if (head === undefined || body === undefined || !magic.equals(head.subarray(0, magic.length))) return undefined;
  const version = head[magic.length] ?? 0;
  if (version > newestVersion) return version;
  const reader = new ByteReader(body);
  const text = (): string => reader.text(textBytesMax);
  return unlessMalformed(() => ({ cluster: text(), from: text(), to: text(), endpoint: text(), mistakenFor: text() }));
}
