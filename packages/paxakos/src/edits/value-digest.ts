/** A value with more parts has the digest 0, because each append pays for the digest of its outcome. This also ends a cycle. */
const partsMax = 1_024;
/** Only the length and this many units of a text or of bytes count. */
const unitsMax = 1_024;

const float: Float64Array = new Float64Array(1);
const floatWords: Int32Array = new Int32Array(float.buffer);
let partsLeft = 0;

/** Returns 32 bits that depend on the content of any value, but not on the order of its keys. Journals store them, so they must never change. */
export function digestOf(value: unknown): number {
  partsLeft = partsMax;
  try {
    const digest = ofValue(value);
    return partsLeft < 0 ? 0 : digest;
  } catch {
    // A getter has thrown.
    return 0;
  }
}

/** Returns the digest of an outcome, and of the handler's calls of `plan` and `cancel`. Without calls, it is that of the outcome. */
export function resultDigestOf(outcome: unknown, jobCalls: readonly unknown[] | undefined): number {
  let digest = digestOf(outcome);
  if (jobCalls !== undefined) for (const call of jobCalls) digest = mixed(digest, digestOf(call));
  return digest;
}

/** Tells the entry of a round from that of another log. The ends of an id suffice for that, and cost a fraction of a whole UUID. */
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
  // A minifier changes the text of a function.
  if (typeof value === 'function') return 1;
  if (typeof value !== 'number' || Number.isNaN(value)) return ~ofText(String(value));
  float[0] = value + 0;
  return mixed(mixed(2, floatWords[0] as number), floatWords[1] as number);
}

function ofObject(value: object): number {
  if (value instanceof Date) return ofValue(value.getTime());
  if (value instanceof Uint8Array) return value.subarray(0, unitsMax).reduce(mixed, mixed(3, value.length));
  let digest = 4;
  // An iterable without a size may be a generator, which its caller still needs.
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
