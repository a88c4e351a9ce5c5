import { escapeText, isPaxakosError } from '../contracts/index.ts';

/** A line names at most this many causes, each with at most this many characters. That also ends a cycle of causes. */
const causesMax = 4;
const causeLengthMax = 300;

/** The details of an error have at most this many errors. Each has at most this many characters of its message, and of its stack. */
const errorsMax = 16;
const detailLengthMax = 16_384;

/** Returns the text of anything that code has thrown. */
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

/** A failed connection to a name with several addresses is an `AggregateError`, whose own message is empty. */
function causesOf(error: unknown): readonly unknown[] {
  try {
    const { cause, errors } = Object(error) as Partial<AggregateError>;
    return [...(cause === undefined ? [] : [cause]), ...(Array.isArray(errors) ? errors.slice(0, causesMax) : [])];
  } catch {
    return [];
  }
}

/** Returns the causes of an error that `message` does not name yet, as the end of a line. Most loggers show nothing but the message. */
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

const clipped = (text: string): string =>
  text.length <= detailLengthMax ? text : `${text.slice(0, detailLengthMax / 2)} … ${text.slice(-detailLengthMax / 2)}`;

function framesOf(error: unknown): string {
  try {
    const frames = String((error as Error).stack).match(/(?<=\n {1,8})at .*/g) ?? [];
    return frames.map((frame) => `\n  ${frame}`).join('');
  } catch {
    return '';
  }
}

/** Returns an error and its causes with their stacks, as the lines after a message. Each is indented, so that none passes for a message. */
export function detailsOf(error: unknown): string {
  const errors = new Set([error]);
  for (const each of errors) for (const cause of causesOf(each)) if (errors.size < errorsMax) errors.add(cause);
  return [...errors]
    .flatMap((each, at) =>
      `${at > 0 ? 'Cause: ' : ''}${clipped(textOf(each))}${clipped(framesOf(each))}`.split(/\r?\n/),
    )
    .map((line) => `\n    ${escapeText(line, 2 * detailLengthMax)}`)
    .join('');
}
