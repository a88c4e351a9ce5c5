import { Agent, get, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import type { Row } from '../features/row.ts';
import { timeOf } from '../features/workloads.ts';
import { startSyncedRedis } from '../peers/servers.ts';
import { startRemote } from '../remote.ts';

const agent = new Agent({ keepAlive: true });

/** Makes one request after the other, and fails unless the limiter and the session have counted each one. */
class Visitor {
  readonly #port: number;
  readonly #headers: { visitor: string; cookie: string };
  #requests = 0;
  #visits = 0;

  constructor(port: number, name: number) {
    this.#port = port;
    this.#headers = { visitor: `${name}`, cookie: '' };
  }

  async visit(path: string): Promise<void> {
    const options = { host: '127.0.0.1', port: this.#port, path, headers: this.#headers, agent };
    const response = await new Promise<IncomingMessage>((resolve, reject) => get(options, resolve).on('error', reject));
    this.#headers.cookie = response.headers['set-cookie']?.[0]?.split(';')[0] ?? this.#headers.cookie;
    if (path === '/change') this.#visits += 1;
    const counts = `${1e9 - Number(response.headers['x-ratelimit-remaining'])} ${await text(response)}`;
    if (counts !== `${++this.#requests} ${this.#visits}`)
      throw new Error(`a visitor has got the wrong counts ${counts}`);
  }
}

function row(name: string, title: string, path: string, inFlight: number): Row {
  return {
    name,
    title: `an Express route that ${title} its session${inFlight > 1 ? `, ${inFlight} in flight` : ''}`,
    vias: ['startReplica'],
    peer: 'Redis stores',
    target: 2,
    async prepare({ scope, isPeer }) {
      const storage = scope.newDirectory();
      const place = isPeer ? { url: (await startSyncedRedis(scope, storage)).url } : { storage };
      // The first replica hosts, as Redis does.
      if (!isPeer) await startRemote(scope, 'web', place);
      const port = await (await startRemote(scope, 'web', place)).port();
      const idle = Array.from({ length: 64 }, (_, visitor) => new Visitor(port, visitor));
      await Promise.all(idle.map((visitor) => visitor.visit('/change')));
      const call = async (): Promise<void> => {
        const visitor = idle.pop() as Visitor;
        await visitor.visit(path);
        idle.push(visitor);
      };
      return (ms) => timeOf({ call }, { inFlight }, { ms: 2 * ms });
    },
  };
}

/** An Express route with a rate limiter and a session. */
export const storeRows: readonly Row[] = [
  row('stores-read', 'reads', '/read', 1),
  row('stores-change', 'changes', '/change', 1),
  row('stores-64', 'changes', '/change', 64),
];
