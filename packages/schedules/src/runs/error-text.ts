import { causesOf, disposalJoint, thrownErrors, thrownText } from '@paxakos/core/internal';
import { thrownFields } from '@paxakos/core/plugin-kit';
import { relativeFrames } from './relative-frames.ts';

/**
 * The maximum size of a stored error, and also of its stack, in bytes of JSON. A job may grow by only 8 KiB while the quota is full, and the error
 * and the stack together must fit into that.
 */
export const errorBytesMax = 2_000;
/** An error's text shows at most this many messages of its chain of causes. Of a longer chain, the first two and the last two stay. */
const textsMax = 5;
const depthMax = 32;
const gap = ' … ';
const joint = ', caused by ';
const foreignFrame =
  /[( ]node:|node_modules|\boutsideTransaction\b|\bschedules.(dist|src|build.src).(runs.job-call|runs.run-arguments|jobs.[\w-]+|schedule-calls)\./;

const encoder = new TextEncoder();
/** Returns the size of a text in JSON, without its quotes. */
export const bytesOf = (text: string): number => encoder.encode(JSON.stringify(text)).length - 2;

function countWithin(characters: readonly string[], bytes: number): number {
  let left = bytes;
  return characters.findIndex((character) => {
    left -= bytesOf(character);
    return left < 0;
  });
}

/** Shortens a text to this many bytes of JSON by cutting out the middle. The end stays, because database errors name the cause after the query. */
export function shortened(text: string, bytesMax: number): string {
  if (text.length <= bytesMax && bytesOf(text) <= bytesMax) return text;
  const half = (bytesMax - bytesOf(gap)) / 2;
  const [head, tail] = [Array.from(text.slice(0, bytesMax)), Array.from(text.slice(-bytesMax)).reverse()];
  const end = tail.slice(0, countWithin(tail, half)).reverse();
  return [...head.slice(0, countWithin(head, half)), gap, ...end].join('');
}

function messageOf(error: unknown): string {
  const fields = thrownFields(error);
  const { name = 'Error', message } = fields ?? (Object(error) as Partial<Error>);
  if (typeof message !== 'string') return thrownText(error);
  return `${name}: ${fields === undefined ? message : thrownText(error)}`;
}

function messagesOf(error: unknown): readonly string[] {
  const chain = new Map<unknown, string>();
  for (let each = error; chain.size === 0 || (each !== undefined && !chain.has(each) && chain.size < depthMax);) {
    chain.set(each, messageOf(each));
    // Without a cause, use the first of `errors`. If no address of a host answers, Node.js throws an `AggregateError` that has no message of its own.
    each = causesOf(each).find((cause) => cause !== null);
  }
  const texts = [...chain.values()];
  return texts.length > textsMax ? texts.toSpliced(2, texts.length - textsMax + 1, '…') : texts;
}

/** Returns the text of any thrown value. If a disposal has thrown too, the errors share the bytes equally. */
export function textOf(thrown: unknown, bytesMax: number = errorBytesMax): string {
  const errors = thrownErrors(thrown);
  const share = (bytesMax - (errors.length - 1) * disposalJoint.length) / errors.length;
  return errors.map((error) => chainTextOf(error, Math.floor(share))).join(disposalJoint);
}

/** Returns the text of an error with its causes. Short messages stay whole, and long ones share the remaining bytes. */
function chainTextOf(error: unknown, bytesMax: number): string {
  try {
    const texts = [...messagesOf(error)];
    let left = bytesMax - (texts.length - 1) * joint.length;
    const byLength = [...texts.entries()].sort(([, one], [, other]) => one.length - other.length);
    for (const [done, [at, text]] of byLength.entries()) {
      texts[at] = shortened(text, Math.floor(left / (texts.length - done)));
      left -= bytesOf(texts[at]);
    }
    return texts.join(joint);
  } catch {
    return 'a value that has no text';
  }
}

function framesOf(thrown: unknown): readonly string[] {
  try {
    return String((thrownErrors(thrown)[0] as Error).stack).match(/(?<=\n {1,8})at .*/g) ?? [];
  } catch {
    return [];
  }
}

/** Returns the frames of the stack, one in each line and with relative paths, or `undefined` if there are none. */
export const stackOf = (error: unknown): string | undefined =>
  shortened(relativeFrames(framesOf(error)).join('\n'), errorBytesMax) || undefined;

/** Returns the first frame of the stack that belongs to the application. */
export const frameOf = (error: unknown): string | undefined =>
  framesOf(error).find((frame) => /:\d+:\d+/.test(frame) && !foreignFrame.test(frame));
