import { hashId } from '../protocol/index.ts';

/** The length of an id's mark, in digits. The mark is derived from the rest of the id and the storage's secret. */
const markDigits = 8;

/** The kind of an id. The id of an incarnation is public, so it must not pass as the id of a life. */
export type IdKind = 'life' | 'incarnation';

/** Turns a random id into one that the node can recognise by the storage's secret, even if the storage has forgotten the id. */
export function markedId(kind: IdKind, randomId: string, secret: string): string {
  const digits = randomId.slice(markDigits);
  return digits + markOf(kind, digits, secret);
}

/** Returns whether a node with this secret created the id. */
export function isMarkedId(kind: IdKind, id: string, secret: string): boolean {
  const digits = id.slice(0, -markDigits);
  return id === digits + markOf(kind, digits, secret);
}

function markOf(kind: IdKind, digits: string, secret: string): string {
  return hashId(`${secret} ${kind} ${digits}`).slice(0, markDigits);
}
