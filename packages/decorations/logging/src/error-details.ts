import { escapeText } from '@paxakos/core/contracts';
import { causesOf, thrownText } from '@paxakos/core/internal';

/**
 * `detailsOf` shows at most `errorsMax` errors of a chain of causes. It clips the message and the stack of each error to `detailLengthMax`
 * characters.
 */
const errorsMax = 16;
const detailLengthMax = 16_384;

const clipped = (text: string): string =>
  text.length <= detailLengthMax ? text : `${text.slice(0, detailLengthMax / 2)} … ${text.slice(-detailLengthMax / 2)}`;

export function stackOf(error: unknown): string | undefined {
  try {
    const { stack } = error as Error;
    return typeof stack === 'string' ? stack : undefined;
  } catch {
    return undefined;
  }
}

function framesOf(error: unknown): string {
  const frames = stackOf(error)?.match(/(?<=\n {1,8})at .*/g) ?? [];
  return frames.map((frame) => `\n  ${frame}`).join('');
}

/**
 * Returns an error and its causes with their stacks, as the lines after a message. Each line is indented, so that it cannot be mistaken for a log
 * message.
 */
export function detailsOf(error: unknown): string {
  const errors = new Set([error]);
  for (const each of errors) for (const cause of causesOf(each)) if (errors.size < errorsMax) errors.add(cause);
  return [...errors]
    .flatMap((each, at) =>
      `${at > 0 ? 'Cause: ' : ''}${clipped(thrownText(each))}${clipped(framesOf(each))}`.split(/\r?\n/),
    )
    .map((line) => `\n    ${escapeText(line, 2 * detailLengthMax)}`)
    .join('');
}
