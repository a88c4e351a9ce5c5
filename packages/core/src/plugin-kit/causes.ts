import { escapeText, isPaxakosError } from '../contracts/index.ts';

/** A line names at most this many causes, each with at most this many characters. That also ends a cycle of causes. */
const causesMax = 4;
const causeLengthMax = 300;

/** Returns the text of anything that code has thrown. Not for plugins. */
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
 * Returns the direct causes of an error. A failed connection to a name with several addresses is an `AggregateError` without a message.
 * Not for plugins.
 */
export function causesOf(error: unknown): readonly unknown[] {
  try {
    const { cause, errors } = Object(error) as Partial<AggregateError>;
    return [...(cause === undefined ? [] : [cause]), ...(Array.isArray(errors) ? errors.slice(0, causesMax) : [])];
  } catch {
    return [];
  }
}

/**
 * Returns the causes of an error that `message` does not name yet, as the end of a line. Most loggers show nothing but the message.
 * Not for plugins.
 */
export function causesText(message: string, error: unknown): string {
  const causes = [...causesOf(error)];
  for (let at = 0; at < Math.min(causes.length, causesMax); at += 1) causes.push(...causesOf(causes[at]));
  let text = '';
  for (const cause of causes.slice(0, causesMax)) {
    const own = escapeText(thrownText(cause), causeLengthMax);
    // A message that quotes its cause seldom includes the name of the class.
    if (!`${message}${text}`.includes(own.replace(/^\w*Error: |…$/g, ''))) text += `. Cause: ${own}`;
  }
  return text;
}
