import { once } from 'node:events';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { coordinated, maps } from '@paxakos/coordination';
import { createNode } from '@paxakos/core';
import { memoryNetwork, volatileStorage } from '@paxakos/core/memory';
import type { ExecutionContext } from 'ava';
import type { StoreMap } from '../src/index.ts';

/** No test depends on the speed of the machine. */
export const patient = { timeoutMs: 600_000 };

/** Starts members in this process. */
export async function startMaps(t: ExecutionContext, ids = ['a'], optionsOf = (_id: string): object => ({})) {
  const network = memoryNetwork();
  const members = ids.map((id) => ({ id }));
  const start = (id: string) =>
    createNode({
      id,
      members,
      state: coordinated(),
      transport: network.transport(id),
      storage: volatileStorage(),
      ...optionsOf(id),
    })
      .with(maps({ one: true, other: true }))
      .start();
  const nodes = await Promise.all(ids.map(start));
  t.teardown(() => Promise.all(nodes.map((node) => node.stop())));
  const node = nodes[0] as (typeof nodes)[number];
  return { map: node.maps.one, other: node.maps.other, network, node, nodes };
}

/** Moves the wall clock, and no timer. Tests that call it must be serial. */
export function wallClock(t: ExecutionContext): { ms: number } {
  const { now } = Date;
  const clock = { ms: 1_800_000_000_000 };
  Date.now = () => clock.ms;
  t.teardown(() => {
    Date.now = now;
  });
  return clock;
}

/** A browser with one cookie. A call resolves to the status and the text. */
export async function visit(t: ExecutionContext, server: Server) {
  if (!server.listening) await once(server, 'listening');
  t.teardown(() => server.close().closeAllConnections());
  const browser = {
    cookie: '',
    async get(path: string): Promise<string> {
      const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`;
      const response = await fetch(url, { headers: { cookie: browser.cookie } });
      browser.cookie = response.headers.get('set-cookie')?.split(';')[0] ?? browser.cookie;
      return `${response.status} ${await response.text()}`;
    },
  };
  return browser;
}

/** Lets a request wait inside its handler. */
export function gate() {
  const [arrival, departure] = [new AbortController(), new AbortController()];
  const [arrived, left] = [once(arrival.signal, 'abort'), once(departure.signal, 'abort')];
  const wait = (): Promise<unknown> => {
    arrival.abort();
    return left;
  };
  return { arrived, wait, open: () => departure.abort() };
}

/** Collects the warnings of the process. Tests that call it must be serial. */
export function warningsOf(t: ExecutionContext): readonly string[] {
  const warnings: string[] = [];
  const listen = ({ message }: Error): void => void warnings.push(message);
  process.on('warning', listen);
  t.teardown(() => process.off('warning', listen));
  return warnings;
}

/** Returns a map with some other calls. */
export const replacing = (map: StoreMap, calls: object): StoreMap =>
  new Proxy(map, { get: (_, name) => Reflect.get(calls, name) ?? Reflect.get(map, name)?.bind(map) });
