import { escapeText, isPaxakosError } from '../contracts/index.ts';

/** A log line names at most this many causes, each with at most this many characters. The limit also ends a cycle of causes. */
const causesMax = 4;
const causeLengthMax = 300;

/** Returns a readable text for any thrown value. Not for plugins. */
export function thrownText(error: unknown): string {
  try {
    if (isPaxakosError(error)) return error.message;
    const { message, code } = Object(error) as { readonly message?: unknown; readonly code?: unknown };
    const text = error instanceof Error || typeof message !== 'string' ? String(error) : message;
    return typeof code === 'string' && !text.includes(code) ? `${text} (${code})` : text;
  } catch {
    return 'a value without a text';
  }
}

/**
 * Returns the direct causes of an error: its `cause`, and the `errors` of an `AggregateError`. For example, a failed connection to a host name with
 * several addresses is an `AggregateError` whose own message is empty. Not for plugins.
 */
export function causesOf(error: unknown): readonly unknown[] {
  try {
    const { cause, errors } = Object(error) as Partial<AggregateError>;
    return [...(cause === undefined ? [] : [cause]), ...(Array.isArray(errors) ? errors.slice(0, causesMax) : [])];
  } catch {
    return [];
  }
}

/** Returns a suffix for `message` with the causes of the error that it does not name yet. Most loggers show only the message. Not for plugins. */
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
