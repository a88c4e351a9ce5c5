import type { IncomingMessage, ServerResponse } from 'node:http';
import { InvalidError } from '@paxakos/core/contracts';

export const mountRemedy: string =
  'with Fastify, pass request and reply to admin.handler, not request.raw; ' +
  'elsewhere, pass the objects of node:http before anything reads the body, and let only the handler answer';

/** A request and its response, without the wrappers of a framework. */
export interface Exchange {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  /** The result of the application's body parser. */
  readonly body: unknown;
  /** Stops the framework from sending its own response. */
  takeOver(): void;
}

/** A request or a reply of Fastify, which wraps the object of `node:http` in `raw`. */
interface Wrapper {
  readonly raw?: object;
  readonly body?: unknown;
  hijack?(): void;
}

/** Unwraps the request and the response. Throws an `InvalidError` if one is neither an object of `node:http` nor a wrapper of one. */
export function exchangeOf(given: Wrapper, reply: Wrapper): Exchange {
  const request = unwrapped<IncomingMessage>('request', given, 'on');
  const response = unwrapped<ServerResponse>('response', reply, 'writeHead');
  return { request, response, body: given.body, takeOver: () => reply.hijack?.() };
}

function unwrapped<Raw>(name: string, given: Wrapper | undefined, method: keyof Raw): Raw {
  const raw = ([given, given?.raw] as (Raw | undefined)[]).find((each) => typeof each?.[method] === 'function');
  if (raw !== undefined) return raw;
  throw new InvalidError(`the ${name} for admin.handler`, undefined, mountRemedy, 'is of an unknown kind');
}
