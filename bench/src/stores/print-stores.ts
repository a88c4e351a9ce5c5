import { Agent, get, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import type { BenchOptions } from '../bench-options.ts';
import { figure, median, table } from '../compare/report.ts';
import { startSyncedRedis } from '../peers/servers.ts';
import { startRemote } from '../remote.ts';
import { runLoad } from '../run-load.ts';
import { Scope } from '../scope.ts';

const [warmTurns, turns, turnMs] = [3, 9, 500];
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

async function rateOf(all: readonly Visitor[], path: string, inFlight: number, ms: number): Promise<number> {
  const idle = all.slice(0, inFlight);
  const call = async (): Promise<void> => {
    const visitor = idle.pop() as Visitor;
    await visitor.visit(path);
    idle.push(visitor);
  };
  return (await runLoad({ call }, { inFlight, ms })).perSecond;
}

/** Prints the requests a second of an Express route with the stores of a replica, and with those of Redis. The two take turns. */
export async function printStores({ scale }: BenchOptions): Promise<void> {
  await using scope = new Scope();
  const [storage, { url }] = [scope.newDirectory(), await startSyncedRedis(scope, scope.newDirectory())];
  // The first replica hosts, as Redis does.
  await startRemote(scope, 'web', { storage });
  const systems: Visitor[][] = [];
  for (const place of [{ storage }, { url }]) {
    const port = await (await startRemote(scope, 'web', place)).port();
    systems.push(Array.from({ length: 64 }, (_, name) => new Visitor(port, name)));
  }
  await Promise.all(systems.flat().map((visitor) => visitor.visit('/change')));
  const rows: string[][] = [];
  for (const [path, title] of [
    ['/read', 'reads its session'],
    ['/change', 'changes its session'],
  ] as const)
    for (const inFlight of [64, 1]) {
      const rates = systems.map((): number[] => []);
      for (let turn = 0; turn < warmTurns + turns; turn += 1)
        for (const [at, visitors] of systems.entries())
          rates[at]?.push(await rateOf(visitors, path, inFlight, turnMs * scale));
      const [own = [], peer = []] = rates.map((all) => all.slice(warmTurns));
      const ratio = median(own.map((rate, turn) => rate / (peer[turn] as number)));
      rows.push([title, `${inFlight}`, figure(median(own)), figure(median(peer)), ratio.toFixed(2)]);
    }
  agent.destroy();
  console.log(table(['the route', 'in flight', 'replica', 'Redis stores', 'ratio'], rows));
}
