const lengthMax = 200;
const causesMax = 3;
const foreignFrame =
  /[( ]node:|node_modules|\bschedules.(dist|src|build.src).(runs.job-call|runs.run-arguments|jobs.[\w-]+|schedule-calls)\./;

/** Returns the beginning of the text of anything that was thrown, with its causes. */
export function textOf(error: unknown): string {
  try {
    const texts: string[] = [];
    for (let each = error; texts.length === 0 || (each !== undefined && texts.length <= causesMax); ) {
      const { name, message, cause, errors } = Object(each) as Partial<AggregateError>;
      texts.push(typeof message === 'string' ? `${name ?? 'Error'}: ${message}` : String(each));
      // If no address of a host answers, Node.js throws an `AggregateError` without a message.
      each = cause ?? (Array.isArray(errors) ? errors[0] : undefined);
    }
    return texts.join(', caused by ').slice(0, lengthMax);
  } catch {
    return 'a value that has no text';
  }
}

/** Returns the first frame of the stack that belongs to the application. */
export function frameOf(error: unknown): string | undefined {
  try {
    const frames = String((error as Error).stack).match(/(?<=\n {1,8})at .*/g) ?? [];
    return frames.find((frame) => /:\d+:\d+/.test(frame) && !foreignFrame.test(frame));
  } catch {
    return undefined;
  }
}
