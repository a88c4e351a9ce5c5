import { type AppendEffect, DisorientedError, escapeText, type RoundNum, showText } from '../../contracts/index.ts';
import { thrownErrors, thrownText } from '../../internal/index.ts';

export const faultRemedy =
  'correct the handler, so that it returns an outcome for this entry, and reload or restart the processes. The log has all data';

/**
 * The maximum lengths of the error's text and of its stack. The whole message must fit into the 1,000 characters that are sent to other processes.
 */
const textMax = 200;
const stackMax = 450;

/** An entry whose handler has thrown, or that could not be decoded. */
export class HandlerFault {
  /** Names the entry, the error and its stack in one line. */
  readonly message: string;
  readonly #fields: object;

  constructor(round: RoundNum, entryType: string, cause: unknown) {
    this.message = `the entry of type ${showText(entryType, 100)} in round ${round} could not be applied (${textOf(cause)})`;
    this.#fields = { round, entryType, cause };
  }

  errorOf(effect: AppendEffect): DisorientedError {
    const message = `${this.message}: ${faultRemedy}`;
    const error = new DisorientedError(effect);
    return Object.assign(error, this.#fields, { message, stack: error.stack?.replace(error.message, () => message) });
  }
}

function textOf(thrown: unknown): string {
  try {
    const [first] = thrownErrors(thrown);
    const frames = String(Object(first).stack).match(/(?<=\n {4})at .+/g) ?? [];
    return escapeText(thrownText(thrown), textMax) + escapeText(['', ...frames.slice(0, 5)].join(', '), stackMax);
  } catch {
    return 'a value without a text was thrown';
  }
}
