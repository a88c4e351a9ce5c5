import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { Agent, type IncomingMessage, request } from 'node:http';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { payloadText } from '../participant.ts';
import type { Contender, Row } from './row.ts';
import { adminToken } from './stage.ts';
import { keysOf, prefix, sampleValue, timeOf } from './workloads.ts';

const key = `${prefix}0`;
const manyKeys = 30_000;

/** Stores keys that are deleted when the row ends. */
async function fill({ stage, via, scope, sized }: Contender, count: number): Promise<void> {
  const caller = await stage.caller(via);
  scope.own({ [Symbol.asyncDispose]: () => caller.clear() });
  await caller.fill({ count: count === 1 ? 1 : sized(count) });
}

const newFile = ({ scope }: Contender): string => join(scope.directory, randomUUID());

function fileOfLines(contender: Contender): string {
  const file = newFile(contender);
  const lines = keysOf(contender.sized(manyKeys)).map((each) => JSON.stringify({ key: each, value: payloadText }));
  writeFileSync(file, `${lines.join('\n')}\n`);
  return file;
}

/** Times a whole process of the command line, on a map with `keys` keys. */
function commandRow(name: string, title: string, keys: number, argsOf: (contender: Contender) => string[]): Row {
  return {
    name,
    title,
    vias: ['cli'],
    peer: 'a script',
    coldTurns: 3,
    prepare: async (contender) => {
      await fill(contender, keys);
      return async () => {
        const args = await contender.stage.command(argsOf(contender));
        return timeOf({ call: () => promisify(execFile)(process.execPath, args) }, {}, { operations: 1 });
      };
    },
  };
}

/** Times a request to an admin route, on a map with `keys` keys. With a body, the request is a `POST`. */
function routeRow(name: string, title: string, keys: number, path: string, body?: object): Row {
  const method = body === undefined ? 'GET' : 'POST';
  const headers = { authorization: `Bearer ${adminToken}`, 'content-type': 'application/json' };
  const text = JSON.stringify(body);
  return {
    name,
    title,
    vias: ['admin'],
    peer: 'node:http',
    prepare: async (contender) => {
      await fill(contender, keys);
      const agent = new Agent({ keepAlive: true });
      contender.scope.own({ [Symbol.asyncDispose]: async () => agent.destroy() });
      const options = { host: '127.0.0.1', port: await contender.stage.adminPort(), path, method, headers, agent };
      const call = async (): Promise<void> => {
        const response = await new Promise<IncomingMessage>((resolve, reject) =>
          request(options, resolve).on('error', reject).end(text),
        );
        const answer = await buffer(response);
        if (response.statusCode !== 200)
          throw new Error(`${path} has answered ${response.statusCode}: ${answer.toString()}`);
      };
      return (ms) => timeOf({ call }, {}, { ms });
    },
  };
}

const largeValue = sampleValue({ value: ['json', 200_000] });

/** The command line and the admin routes. */
export const operatorRows: readonly Row[] = [
  commandRow('cli-status', '`status`', 1, () => ['status']),
  commandRow('cli-get', '`map get`', 1, () => ['map', 'get', 'data', key]),
  commandRow('cli-set', '`map set`', 1, () => ['map', 'set', 'data', key, payloadText]),
  {
    ...commandRow('cli-import', '`map import` of 30,000 lines', 1, (at) => ['map', 'import', 'data', fileOfLines(at)]),
    target: 2,
  },
  commandRow('cli-export', '`map export` of 30,000 keys', manyKeys, (at) => ['map', 'export', 'data', newFile(at)]),
  commandRow('cli-backup', '`backup` of 30,000 keys', manyKeys, (at) => ['backup', newFile(at)]),
  routeRow('admin-status', '`/api/status`', 1, '/api/status'),
  routeRow('admin-get', '`/api/map/get`', 1, `/api/map/get?map=data&key=${key}`),
  routeRow('admin-set', '`/api/map/set`', 1, '/api/map/set', { map: 'data', key, value: payloadText }),
  routeRow('admin-json', '`/api/map/set` of 200 kB', 1, '/api/map/set', { map: 'data', key, value: largeValue }),
  routeRow('admin-export', '`/api/map/export` of 2,000 keys', 2_000, '/api/map/export?map=data'),
  routeRow('admin-backup', '`/api/backup` of 30,000 keys', manyKeys, '/api/backup'),
];
