// Lets the member's thread use the schemas in the option `maps`, which are functions and stay on the application's thread. Each value is
// sent there for validation. The member needs that only for values that an operator sets, so nothing else waits for the application's
// thread.

import type { MessagePort } from 'node:worker_threads';
import type { SchemaResult, ValueSchema } from '@paxakos/coordination';
import { thrownText } from '@paxakos/core/internal';
import { issuesText, validateWith } from '@paxakos/schemas/internal';

type MapSchemas = Readonly<Record<string, true | ValueSchema>>;

interface Question {
  readonly id: number;
  readonly map: string;
  readonly value: unknown;
}

interface Answer {
  readonly id: number;
  readonly result: SchemaResult<unknown>;
}

/** Serves the validation requests that `remoteSchemas` sends from the other end of `port`. */
export function answerForSchemas(port: MessagePort, maps: object): void {
  const answer = async ({ id, map, value }: Question): Promise<void> => {
    const post = (result: Answer['result']): void => port.postMessage({ id, result } satisfies Answer);
    try {
      const result = await validateWith(Reflect.get(maps, map) as ValueSchema, value);
      post(result.issues ? { issues: [{ message: issuesText(result.issues) }] } : { value: result.value });
    } catch (error) {
      post({ issues: [{ message: `the schema has thrown ${thrownText(error)}` }] });
    }
  };
  port.on('message', (question: Question) => void answer(question)).unref();
}

/** Returns a `maps` option with a proxy schema for each name. The limits of the admin endpoint bound the number of pending requests. */
export function remoteSchemas(port: MessagePort, names: readonly string[]): MapSchemas {
  const open = new Map<number, (result: Answer['result']) => void>();
  let lastId = 0;
  port.on('message', ({ id, result }: Answer) => {
    open.get(id)?.(result);
    open.delete(id);
  });
  const schemaOf = (map: string): ValueSchema => {
    const validate = (value: unknown): Promise<Answer['result']> =>
      new Promise((resolve) => {
        lastId += 1;
        port.postMessage({ id: lastId, map, value } satisfies Question);
        open.set(lastId, resolve);
      });
    return { '~standard': { version: 1, validate } };
  };
  return Object.fromEntries(names.map((name) => [name, schemaOf(name)]));
}
