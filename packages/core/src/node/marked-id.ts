import type { LifeId } from '../contracts/index.ts';
import { hashId } from '../protocol/terms/cluster-id.ts';

/** The number of digits at the end of an id that form its mark: a hash of the other digits and of a secret that the node's storage holds. */
const markDigits = 8;

/**
 * What an id identifies: one run of the process (a life), or the node with its stored promises (an incarnation). The kind is part of the hash,
 * because the id of an incarnation is public, and must not be accepted as the id of a life.
 */
export type IdKind = 'life' | 'incarnation';

/** Turns a random id into one that the node can recognise by the storage's secret, even if the storage has forgotten the id. */
export function markedId(kind: IdKind, randomId: string, secret: string): string {
  return withMark(kind, randomId.slice(markDigits), secret);
}

/** Returns whether a node with this secret created the id. */
export function isMarkedId(kind: IdKind, id: string, secret: string): boolean {
  return id === withMark(kind, id.slice(0, -markDigits), secret);
}

function withMark(kind: IdKind, digits: string, secret: string): string {
  return digits + hashId(`${secret} ${kind} ${digits}`).slice(0, markDigits);
}

/**
 * The secret of a node's storage, and the id of this run, which that secret marks. A later identity record may have another secret, so both are final
 * only once the log is replayed.
 */
export class IdMarks {
  secret: string;
  life: LifeId;

  constructor(randomId: string, secret: string) {
    this.secret = secret;
    this.life = markedId('life', randomId, secret);
  }

  use(secret: string): void {
    this.secret = secret;
    this.life = withMark('life', this.life.slice(0, -markDigits), secret);
  }
}
