// A program may throw any value, such as the response of an HTTP client. That response explains the failure in a few top-level fields, and has the
// credentials of the request in its nested ones. So a log gets only plain top-level fields, and none that looks like a secret.

import { isError } from '../contracts/is-error.ts';

/** The fields that explain a failure. They come first, and may be getters, as on the `Response` of `fetch`. */
const explanatory: readonly string[] = [
  'name',
  'message',
  'status',
  'statusCode',
  'statusText',
  'statusMessage',
  'code',
  'errorCode',
  'error',
  'errorMessage',
  'error_description',
  'reason',
  'title',
  'detail',
];
/** The names of credentials and of payment data, and the names under which HTTP clients keep a whole body. */
const secretName =
  /token|secret|pass|pwd|auth|cookie|credential|session|signature|private|jwt|bearer|key$|card|cv[cv]|iban|header|^(sid|pin|otp|ssn|data|body|text|payload|raw.*)$/i;
/**
 * Texts that may contain a secret: a header with credentials, a long word such as a token, and anything that has fields of its own, such as JSON, the
 * query of a URL, or the address of a database.
 */
const secretValue = /\b(bearer|basic) |[\w+-]{24}|[{=@]|\?\S|(token|secret|password|key)\W*:/i;
const fieldsMax = 12;
const valueLengthMax = 1_000;

/** Returns a property, or `undefined` if its getter throws. */
export function fieldOf(value: unknown, name: PropertyKey): unknown {
  try {
    return Object(value)[name];
  } catch {
    return undefined;
  }
}

/** Returns the names of the own fields. The indexes of binary data are left out, because they are its content. */
export const fieldNamesOf = (value: object): readonly string[] => (ArrayBuffer.isView(value) ? [] : Object.keys(value));

/**
 * Returns the fields of a thrown object that a log may show: up to 12 top-level strings, numbers and booleans, with the status and the error first.
 * It leaves out nested values, and fields whose names or values look like secrets. A string is cut after 1,000 characters. Returns `undefined` for an
 * `Error` or a primitive, and never throws.
 */
export function thrownFields(thrown: unknown): Readonly<Record<string, string | number | boolean>> | undefined {
  if (Object(thrown) !== thrown) return undefined;
  const fields = new Map<string, string | number | boolean>();
  const add = (name: string, given: unknown, isTrusted: boolean): void => {
    const value = typeof given === 'string' ? given.slice(0, valueLengthMax) : given;
    const isShown =
      typeof value === 'string'
        ? isTrusted || !secretValue.test(value)
        : typeof value === 'number' || typeof value === 'boolean';
    if (isShown && fields.size < fieldsMax) fields.set(name, value as string | number | boolean);
  };
  try {
    if (isError(thrown)) return undefined;
    for (const name of explanatory) add(name, fieldOf(thrown, name), true);
    for (const name of fieldNamesOf(thrown as object)) {
      if (fields.size === fieldsMax) break;
      if (explanatory.includes(name) || secretName.test(name) || name === 'stack' || name === 'cause') continue;
      // Call no further getter, because it may do anything.
      add(name, Object.getOwnPropertyDescriptor(thrown, name)?.value, false);
    }
  } catch {
    // A proxy may refuse any question. The fields so far are all that it tells.
  }
  return Object.fromEntries(fields);
}
