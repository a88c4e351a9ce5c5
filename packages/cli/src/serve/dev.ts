import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { isPaxakosError, StoppedError } from 'paxakos';
import { adminPortDefault, type TokenArguments, tokenOf } from '../cluster/connection.ts';
import { type OutputArguments, print } from '../terminal/output.ts';
import { freePorts } from './free-ports.ts';
import { rulesOf } from './rules-file.ts';
import { failureOf, type ServedMember, startMember } from './start-member.ts';

/** The options of `paxakos dev`. */
export interface DevArguments extends OutputArguments, TokenArguments {
  readonly data?: string;
  readonly port?: string;
  readonly adminPort?: string;
  readonly rules?: string;
}

const ids = ['a', 'b', 'c'];

/** Runs three members in this process until a signal stops them, or one fails. Prints how to reach them once they are ready. */
export async function dev(given: DevArguments): Promise<void> {
  const rules = rulesOf(given.rules);
  const busPorts = await freePorts('--port', given.port ?? '7101', ids.length);
  const adminPorts = await freePorts('--admin-port', given.adminPort ?? `${adminPortDefault}`, ids.length);
  const ownToken = tokenOf(given);
  const token = ownToken ?? randomBytes(16).toString('hex');
  const data = given.data ?? temporaryFolder();
  const transport = `tcp://${ids.map((id, at) => `${id}@127.0.0.1:${busPorts[at]}`).join(',')}`;
  const members = ids.map((id) => ({ id }));
  const started: ServedMember[] = [];
  try {
    for (const [at, id] of ids.entries()) {
      const admin = { port: given.adminPort === '0' ? 0 : (adminPorts[at] ?? 0), token };
      started.push(await startMember({ id, members, transport, storage: join(data, id), admin, rules }));
    }
    for (; ; await sleep(20)) {
      const ended = started.find(({ node }) => node.status === 'stopped' || node.status === 'failed');
      if (ended !== undefined) throw ended.node.failure ?? new StoppedError('dev');
      if (started.every(({ node }) => node.clusterId !== undefined)) break;
    }
  } catch (error) {
    await Promise.allSettled(started.map(({ node }) => node.stop()));
    if (isPaxakosError(error, 'PAXAKOS_STOPPED')) return;
    throw error;
  }
  const url = started.map((member) => member.url).join(',');
  const page = started[0]?.url;
  print(given, { page, url, ...(ownToken === undefined && { token }), transport, members: ids, data }, [
    `a, b and c run until Ctrl-C. ${given.data === undefined ? 'Their data is deleted then.' : `Their data is in ${data}.`}`,
    '',
    `status page:  ${page}`,
    `shell:        export PAXAKOS_URL=${url}${ownToken === undefined ? ` PAXAKOS_TOKEN=${token}` : ''}`,
    `program:      await connect({ transport: '${transport}', members: ['a', 'b', 'c'] })`,
  ]);
  await Promise.race(started.map(failureOf));
  await Promise.allSettled(started.map(({ node }) => node.stop()));
}

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'paxakos-dev-'));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
  return folder;
}
