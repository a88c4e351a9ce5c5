import { existsSync, readFileSync } from 'node:fs';
import type { OperationName, Participant } from '../participant.ts';
import type { Load, LoadResult } from '../run-load.ts';
import { until } from '../until.ts';
import type { Case } from './cases.ts';
import type { Profiles } from './profiles.ts';
import type { Driver, Roles, System } from './system.ts';

/** One measurement of a case. */
export interface Sample extends LoadResult {
  /** The processor time for each operation, by process, in microseconds. It includes the load generator. */
  readonly cpuUs: Readonly<Record<string, number>>;
  /** The elections during the measurement. */
  readonly elections: number;
  /** The most resident memory that any process of Node.js has had since its start, in MB. */
  readonly peakMb: number;
}

/** A process needs about this many operations until the compiler has optimised their code. */
const warmOperations = 10_000;

/** Runs a case until its code is warm. Code that runs once for each batch needs as many batches, if the time allows it. */
export async function warmUp(system: System, { operation, inFlight, place }: Case, seconds: number): Promise<void> {
  const driver = driverOf(system, await system.roles(), place);
  const ms = seconds * 1_000;
  const { operations } = await driver.run(operation, { inFlight, ms, operations: warmOperations * inFlight });
  if (operations < warmOperations)
    await driver.run(operation, { inFlight, ms: 2 * ms, operations: warmOperations - operations });
}

/** Measures a case once. Rejects unless every node has applied every operation. */
export async function takeSample(system: System, measured: Case, load: Load, profiles?: Profiles): Promise<Sample> {
  const { name, operation, place } = measured;
  const { client, ...nodes } = await system.roles();
  const roles: Roles = place === 'client' && client !== undefined ? { ...nodes, client } : nodes;
  const electedBefore = await settle(system);
  const appliedBefore = await appliedOf(roles, operation);
  const stopProfiles = system.statuses && (await profiles?.start(name, roles));
  const cpuBefore = await cpuOf(system, roles);
  const result = await driverOf(system, roles, place).run(operation, load);
  const elections = (await settle(system)) - electedBefore;
  const cpu = await cpuOf(system, roles);
  await stopProfiles?.(result.operations + result.failures);
  let applied: readonly number[] = [];
  await until(
    async () => {
      applied = (await appliedOf(roles, operation)).map((count, node) => count - (appliedBefore[node] as number));
      return applied.every((count) => count >= result.operations);
    },
    () => `${result.operations} operations succeeded, but the nodes have applied ${applied.join(', ')}`,
  );
  const each = [...cpu].map(([role, us]) => [
    role,
    (us - (cpuBefore.get(role) as number)) / (result.operations + result.failures),
  ]);
  const peakMb = Math.max(...(await memoryOf(roles)).map((memory) => memory.peakMb));
  return { ...result, cpuUs: Object.fromEntries(each), elections, peakMb };
}

export function memoryOf(roles: Roles): Promise<ReturnType<Participant['memory']>[]> {
  return Promise.all(Object.values(roles).map(async (each) => each.memory()));
}

function driverOf(system: System, roles: Roles, place: Case['place']): Driver {
  const driver = place === 'member' ? system.member : roles[place];
  if (driver === undefined) throw new Error(`the system has no ${place}`);
  return driver;
}

/** Waits until no node lags behind, so that the work of a slow follower counts too. Resolves to the number of elections so far. */
async function settle(system: System): Promise<number> {
  let statuses = (await system.statuses?.()) ?? [];
  const last = Math.max(...statuses.map(({ round }) => round));
  await until(
    async () => {
      if (statuses.every(({ round }) => round >= last)) return true;
      statuses = (await system.statuses?.()) ?? [];
      return false;
    },
    () => `the nodes have applied the rounds up to ${statuses.map(({ round }) => round).join(', ')}`,
  );
  return statuses.reduce((sum, { elected }) => sum + elected, 0);
}

async function appliedOf(roles: Roles, operation: OperationName): Promise<readonly number[]> {
  return (await Promise.all(Object.values(roles).map((each) => each.applied(operation)))).flat();
}

async function cpuOf({ servers = [] }: System, roles: Roles): Promise<Map<string, number>> {
  const times = Object.entries(roles).map(async ([role, each]) => [role, await each.cpuUs()] as const);
  const cpu = new Map(await Promise.all(times));
  if (servers.length > 0 && existsSync('/proc/self/stat'))
    cpu.set(
      'servers',
      servers.reduce((sum, { pid }) => sum + serverCpuUs(pid), 0),
    );
  return cpu;
}

function serverCpuUs(pid: number | undefined): number {
  // After the name of the program, fields 11 and 12 are the user and the system time, in hundredths of a second.
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8')
    .replace(/^.*\) /, '')
    .split(' ');
  return (Number(fields[11]) + Number(fields[12])) * 10_000;
}
