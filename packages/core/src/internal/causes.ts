import { escapeText, isPaxakosError, showText } from '../contracts/index.ts';
import { isError } from '../contracts/is-error.ts';
import { fieldNamesOf, fieldOf, thrownFields } from '../plugin-kit/thrown-fields.ts';

/** A log line names at most this many causes, each with at most this many characters. The limit also ends a cycle of causes. */
const causesMax = 4;
const causeLengthMax = 300;
/** `thrownErrors` unwraps at most this many errors of disposals, which also ends a cycle. */
const disposalsMax = 1_000;

const noText = 'a value without a text';
/** An object that has no field to show is described by the names of this many of its fields. */
const namesMax = 6;

/** Stands between the texts of the `thrownErrors`. */
export const disposalJoint = '; then a disposal threw ';

/** Compilers have a `SuppressedError` of their own for older targets, so the class does not tell. */
const isSuppressed = (thrown: unknown): boolean => fieldOf(thrown, 'name') === 'SuppressedError' && isError(thrown);

/**
 * Returns the values that were thrown, in their order. If a block throws and its `using` throws too, the runtime wraps both errors in a
 * `SuppressedError`, whose own message says nothing. Any other value stands for itself.
 */
export function thrownErrors(thrown: unknown): readonly unknown[] {
  const errors = [thrown];
  for (let count = 0; count < disposalsMax; count += 1) {
    const at = errors.findIndex(isSuppressed);
    if (at === -1) break;
    errors.splice(at, 1, fieldOf(errors[at], 'suppressed'), fieldOf(errors[at], 'error'));
  }
  // The first error explains the failure, and the disposals often fail only because of it.
  return errors.slice(0, causesMax);
}

/** Returns a readable text for any thrown value. Of an object that is no `Error`, it shows only the `thrownFields`. */
export const thrownText = (thrown: unknown): string => thrownErrors(thrown).map(textOf).join(disposalJoint);

function textOf(error: unknown): string {
  try {
    if (isPaxakosError(error)) return error.message;
    const fields = thrownFields(error);
    const [message, code] = [fieldOf(error, 'message'), fieldOf(error, 'code')];
    const hasMessage = typeof message === 'string' && !isError(error);
    const text = hasMessage ? message : fields === undefined ? String(error) : ownTextOf(error);
    if (text === '') return (fields && fieldsText(error as object, fields)) || noText;
    const summary = typeof code === 'string' && !text.includes(code) ? `${text} (${code})` : text;
    const others = Object.entries(fields ?? {}).filter(
      ([name, value]) => name !== 'name' && name !== 'message' && !(name === 'code' && typeof value === 'string'),
    );
    return hasMessage && others.length > 0 ? `${summary} { ${others.map(fieldText).join(', ')} }` : summary;
  } catch {
    return noText;
  }
}

/** Returns the message of an error, and the `thrownText` of a `SuppressedError` or of any other value. */
export const reasonOf = (error: unknown): string =>
  isError(error) && !isSuppressed(error) ? error.message : thrownText(error);

/** Returns the text that an object gives itself, or `''`. The text of an array, a buffer or a function would be its whole content. */
function ownTextOf(value: unknown): string {
  if (Array.isArray(value) || ArrayBuffer.isView(value) || typeof value === 'function') return '';
  try {
    return String(value).replace(/^\[object .*\]$/s, '');
  } catch {
    return '';
  }
}

const fieldText = ([name, value]: readonly [string, unknown]): string =>
  `${escapeText(name, 40)}: ${typeof value === 'string' ? showText(value) : String(value)}`;

/** Returns a text such as `{ status: 402, … }`, in which `…` stands for what is left out. Returns `''` for an object without fields. */
function fieldsText(value: object, fields: object): string {
  const hidden = fieldNamesOf(value).filter((name) => !Object.hasOwn(fields, name));
  const shown = Object.entries(fields).map(fieldText);
  if (shown.length > 0) return `{ ${shown.join(', ')}${hidden.length > 0 ? ', …' : ''} }`;
  const names = hidden.slice(0, namesMax).map((name) => `${escapeText(name, 40)}: …`);
  return names.length > 0 ? `{ ${names.join(', ')} }` : '';
}

/**
 * Returns the direct causes of an error: its `cause`, the `errors` of an `AggregateError`, or those of a `SuppressedError`. For example, a failed connection to a host name with
 * several addresses is an `AggregateError` whose own message is empty.
 */
export function causesOf(error: unknown): readonly unknown[] {
  if (isSuppressed(error)) return thrownErrors(error);
  try {
    const { cause, errors } = Object(error) as Partial<AggregateError>;
    return [...(cause === undefined ? [] : [cause]), ...(Array.isArray(errors) ? errors.slice(0, causesMax) : [])];
  } catch {
    return [];
  }
}

/** Returns a suffix for `message` with the causes of the error that it does not name yet. Most loggers show only the message. */
export function causesText(message: string, error: unknown): string {
  const causes = [...causesOf(error)];
  for (let at = 0; at < Math.min(causes.length, causesMax); at += 1) causes.push(...causesOf(causes[at]));
  let text = '';
  for (const cause of causes.slice(0, causesMax)) {
    const own = escapeText(thrownText(cause), causeLengthMax);
    // Compares without the class name, because a message that quotes its cause seldom includes that name.
    if (!`${message}${text}`.includes(own.replace(/^\w*Error: |…$/g, ''))) text += `. Cause: ${own}`;
  }
  return text;
}
