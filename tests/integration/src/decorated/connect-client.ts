import { connect } from '@paxakos/client';
import { isPaxakosError } from '@paxakos/core';
import type { ClientContext } from '@paxakos/simulator';
import { workloadMaps } from './all-workloads.ts';
import { lockOptions } from './decorated-features.ts';
import type { Participant } from './workload.ts';
import { pass } from './workloads/steps.ts';

/** Keeps a client connected during one life of its process. During the faults, some clients stop, and a new one takes their id. */
export async function keepConnected(process: ClientContext, onConnect: (client: Participant) => void): Promise<void> {
  const { id, transport, cluster, members, clock, random, isHealed, reportViolation } = process;
  const options = {
    id,
    transport,
    cluster,
    members,
    clock,
    random: random.next,
    locks: lockOptions,
    maps: workloadMaps,
    schedules: true,
  };
  for (;;) {
    const client = await connect(options).catch((error: unknown) => {
      if (!isPaxakosError(error, 'PAXAKOS_TRANSPORT')) throw error;
    });
    if (client === undefined) continue;
    for (const type of ['failure', 'hookError'] as const)
      client.on(type, ({ error }) => reportViolation(`clients: ${type}: ${String(error)}`));
    client.on('clusterChange', () => reportViolation('clients: the client has moved to another cluster'));
    const ending = new AbortController();
    process.signal.addEventListener('abort', () => ending.abort());
    const context = { ...process, signal: ending.signal };
    let isStopping = false;
    const participant = { apis: client as never, node: undefined, client, context, isStopping: async () => isStopping };
    onConnect(participant);
    await pass(participant, random.between(0, 20_000));
    if (isHealed()) return;
    isStopping = true;
    await client.stop();
    ending.abort();
  }
}
