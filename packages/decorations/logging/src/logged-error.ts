// A logger such as pino writes all of an error. An error of an HTTP client, and a response that is thrown or is a cause, have the credentials of the
// request in their nested values. So a logger gets an error itself only if all of it is safe to show, and otherwise a copy of the safe parts.
import { fieldOf, thrownErrors } from '@paxakos/core/internal';
import { thrownFields } from '@paxakos/core/plugin-kit';
import { stackOf } from './error-details.ts';

/** A logged error has this many levels of causes, which also ends a cycle, and this many of the `errors` of an `AggregateError`. */
const depthMax = 4;
const errorsMax = 4;

/** Returns the field `err` for a logger. An object keeps only its stack and its `thrownFields`. An `Error` also keeps such copies of its causes. */
export function loggedError(thrown: unknown, depth = 0): unknown {
  if (Object(thrown) !== thrown) return thrown;
  const [fields, stack] = [thrownFields(thrown), stackOf(thrown)];
  if (fields !== undefined) return { ...fields, ...(stack !== undefined && { stack }) };
  const copy = copyOf(thrown as Error, depth);
  return hasMore(thrown as Error, copy) ? copy : thrown;
}

/** The copy does not inherit from the error's class, whose getters and `toJSON` could reveal anything. */
function copyOf(error: Error, depth: number): Error {
  const copy = new Error();
  // `thrownFields` takes no `Error`, so it gets another object with the same properties.
  const fields = thrownFields(Object.create(null, Object.getOwnPropertyDescriptors(error)));
  const parts: Record<string, unknown> = { ...fields, stack: stackOf(error) };
  for (const name of ['name', 'message', 'code']) {
    const value = fieldOf(error, name);
    if (typeof value === 'string') parts[name] = value;
  }
  // pino takes the type of an error from its constructor.
  parts['constructor'] = fieldOf(error, 'constructor');
  const cause = fieldOf(error, 'cause');
  // Loggers know the `errors` of an `AggregateError`, but not the two errors of a `SuppressedError`.
  const thrown = thrownErrors(error);
  const errors = thrown.length > 1 ? thrown : fieldOf(error, 'errors');
  if (cause !== undefined && depth < depthMax) parts['cause'] = loggedError(cause, depth + 1);
  if (Array.isArray(errors) && depth < depthMax)
    parts['errors'] = errors.slice(0, errorsMax).map((each) => loggedError(each, depth + 1));
  for (const [name, value] of Object.entries(parts)) {
    const enumerable = Object.prototype.propertyIsEnumerable.call(error, name);
    Object.defineProperty(copy, name, { value, enumerable, writable: true, configurable: true });
  }
  return copy;
}

/** Returns true if a logger could find anything in the error that the copy lacks. */
function hasMore(error: Error, copy: Error): boolean {
  if ('toJSON' in error) return true;
  const keys = [...Reflect.ownKeys(error), 'cause', 'errors'];
  for (const inherited in error) keys.push(inherited);
  return keys.some((key) => {
    const value = fieldOf(error, key);
    // A symbol with a boolean is a brand, as on the errors of paxakos.
    const isBrand = typeof key === 'symbol' && typeof value === 'boolean';
    return !isBrand && value !== fieldOf(copy, key);
  });
}
