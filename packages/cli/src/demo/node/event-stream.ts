import type { ServerResponse } from 'node:http';
import type { PaxakosEvent } from '@paxakos/core';
import type { DemoNode } from './demo-node.ts';

type EventType = PaxakosEvent['type'];

const eventTypes: readonly EventType[] = [
  'init',
  'founding',
  'statusChange',
  'activate',
  'install',
  'apply',
  'commit',
  'directive',
  'gaps',
  'eject',
  'replaced',
  'outdated',
  'stranded',
  'hookError',
  'trouble',
  'failure',
];
/** These events are frequent and `apply` events are usually enough, so a client receives them only on request. */
const onRequestOnly: ReadonlySet<EventType> = new Set(['commit', 'directive']);

/** The maximum number of bytes queued for a slow client. */
const waitingBytesMax = 4 * 1024 * 1024;
const keepAliveMs = 15_000;

/**
 * Sends each event to a client as `event: type` and `data: json`. If the client reads too slowly, it receives a `slowConsumer` event, and
 * the response ends. This way, a client never misses events without noticing.
 */
export function streamEvents(node: DemoNode, response: ServerResponse, wanted: string | null): void {
  const asked = wanted?.split(/[\s,]+/).filter((type) => type !== '');
  const types = eventTypes.filter((type) => (asked === undefined ? !onRequestOnly.has(type) : asked.includes(type)));
  const unknown = asked?.filter((type) => !eventTypes.some((known) => known === type)) ?? [];
  if (unknown.length > 0) {
    const reason = `unknown event ${unknown.join(', ')}: use any of ${eventTypes.join(', ')}`;
    response
      .writeHead(400, { 'content-type': 'application/json' })
      .end(`${JSON.stringify({ error: 'INVALID', reason })}\n`);
    return;
  }
  response.writeHead(200, { 'content-type': 'text/event-stream', 'cache-control': 'no-store' });
  const stops: (() => void)[] = [];
  const end = (): void => {
    for (const stop of stops.splice(0)) stop();
    response.end();
  };
  const send = (event: PaxakosEvent): void => {
    if (response.writableLength <= waitingBytesMax) return void response.write(eventText(event.type, event));
    response.write(eventText('slowConsumer', { type: 'slowConsumer', waitingBytesMax }));
    end();
  };
  for (const type of types) stops.push(node.on(type, send));
  const keepAlive = setInterval(() => response.write(':\n\n'), keepAliveMs);
  stops.push(() => clearInterval(keepAlive));
  response.on('close', end);
  const { status, round } = node;
  response.write(eventText('init', { type: 'init', status, round }));
}

function eventText(type: string, event: object): string {
  return `event: ${type}\ndata: ${JSON.stringify(event, plainErrors)}\n\n`;
}

/** Adds the name and the message of an error, which `JSON.stringify` leaves out. */
function plainErrors(_key: string, value: unknown): unknown {
  if (!Error.isError(value)) return value;
  const { name, message } = value;
  return 'code' in value ? { name, code: value.code, message } : { name, message };
}
