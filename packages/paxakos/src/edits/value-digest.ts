/** A value that consists of more than this many nested values gets the digest 0. That bounds the cost per append, and ends cyclic references. */
const partsMax = 1_024;
/** Of a string or a byte array, only the length and the first 1,024 characters or bytes are hashed. */
const unitsMax = 1_024;

const float: Float64Array = new Float64Array(1);
const floatWords: Int32Array = new Int32Array(float.buffer);
let partsLeft = 0;

/** Returns a 32-bit hash of any value, which ignores the order of object keys. Journals store these hashes, so the algorithm must never change. */
export function digestOf(value: unknown): number {
  partsLeft = partsMax;
  try {
    const digest = ofValue(value);
    return partsLeft < 0 ? 0 : digest;
  } catch {
    // A getter of the value has thrown, so the value cannot be hashed.
    return 0;
  }
}

/** Returns one digest for a handler's outcome and for its calls of `plan` and `cancel`. Without such calls, it equals `digestOf(outcome)`. */
export function resultDigestOf(outcome: unknown, jobCalls: readonly unknown[] | undefined): number {
  let digest = digestOf(outcome);
  if (jobCalls !== undefined) for (const call of jobCalls) digest = mixed(digest, digestOf(call));
  return digest;
}

/** Hashes an entry id, to detect that a round now holds a different entry. It reads only both ends of the id, which is enough and is faster. */
export function idDigestOf(id: string): number {
  let digest = id.length;
  for (let at = Math.min(id.length, 4) - 1; at >= 0; at -= 1)
    digest = mixed(digest, (id.charCodeAt(at) << 16) | id.charCodeAt(id.length - 1 - at));
  return digest;
}

function mixed(digest: number, word: number): number {
  const product = Math.imul(digest ^ word, 0x9e3779b1);
  return product ^ (product >>> 15);
}

function ofText(text: string): number {
  let digest = mixed(0x10000000, text.length);
  for (let at = Math.min(text.length, unitsMax) - 1; at >= 0; at -= 1) digest = mixed(digest, text.charCodeAt(at));
  return digest;
}

function ofValue(value: unknown): number {
  partsLeft -= 1;
  if (typeof value === 'string') return ofText(value);
  if (typeof value === 'object' && value !== null) return ofObject(value);
  // Give all functions the same digest. Their source text cannot be used, because a minifier changes it.
  if (typeof value === 'function') return 1;
  if (typeof value !== 'number' || Number.isNaN(value)) return ~ofText(String(value));
  float[0] = value + 0;
  return mixed(mixed(2, floatWords[0] as number), floatWords[1] as number);
}

function ofObject(value: object): number {
  if (value instanceof Date) return ofValue(value.getTime());
  if (value instanceof Uint8Array) return value.subarray(0, unitsMax).reduce(mixed, mixed(3, value.length));
  let digest = 4;
  // Do not iterate without a `length` or `size`: the value may be a generator, which hashing would consume.
  if (Symbol.iterator in value && ('length' in value || 'size' in value)) {
    for (const item of value as Iterable<unknown>) {
      if (partsLeft < 0) break;
      digest = mixed(digest, ofValue(item));
    }
    return ~digest;
  }
  for (const key of Object.keys(value)) {
    if (partsLeft < 0) break;
    const item: unknown = Reflect.get(value, key);
    if (item !== undefined) digest = (digest + mixed(mixed(5, ofText(key)), ofValue(item))) | 0;
  }
  return digest;
}
