import type { LifeId, Random } from '../contracts/index.ts';
import { randomId } from '../plugin-kit/random-id.ts';
import { hashId } from '../protocol/index.ts';

/** The length of a life id's suffix, in digits. The suffix is derived from the rest of the id and the storage's secret. */
const markDigits = 8;

/** Creates the id of a new life. The storage's secret lets the node recognise the id later, even if the storage has forgotten that life. */
export function newLifeId(random: Random, secret: string): LifeId {
  const digits = randomId(random).slice(markDigits);
  return digits + markOf(digits, secret);
}

/** Returns whether a node with this secret created the id. */
export function isLifeIdOf(life: LifeId, secret: string): boolean {
  const digits = life.slice(0, -markDigits);
  return life === digits + markOf(digits, secret);
}

function markOf(digits: string, secret: string): string {
  return hashId(`${secret} ${digits}`).slice(0, markDigits);
}
