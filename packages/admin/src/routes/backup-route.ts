import { isPaxakosError } from '@paxakos/core/contracts';
import { causesText } from '@paxakos/core/internal';
import type { Survey } from '../cluster/survey.ts';
import { Refusal } from '../http/refusal.ts';
import type { Call, Route } from '../http/route.ts';
import { inTimeSlice } from '../http/time-slice.ts';

/** The time for which a backup waits until its node is up to date, in milliseconds. */
const currentMs = 3_000;
/** The maximum number of concurrent backups, because each keeps a frozen state in memory. Further requests get 429. */
const backupsMax = 2;

/**
 * Returns true if a majority answers, and no member has applied a round after `round`. This is the only way to know that a backup is current once a
 * handler of the application's state has thrown, because linearizable reads then fail.
 */
function isLatest({ status: cluster }: Survey, round: number): boolean {
  return cluster.hasMajority && cluster.members.every(({ appliedRound }) => (appliedRound ?? 0) <= round);
}

async function send({ node, reply, signal }: Call): Promise<void> {
  // If no majority confirms that this node is current, send the backup anyway, marked as stale. A backup from the last surviving member is better
  // than none.
  const isBehind = !(await node.isCurrent(currentMs, signal));
  const isRebuilt = node.host.node.status === 'disoriented';
  const snapshot = await node.host.node.takeSnapshot({ consistency: 'stale' });
  const isStale = isBehind && !(isRebuilt && isLatest(await node.survey(), snapshot.round));
  reply.waitAsAsked();
  reply.begin('application/octet-stream', {
    'paxakos-round': snapshot.round,
    'paxakos-stale': String(isStale),
    'paxakos-rebuilt': String(isRebuilt),
  });
  for await (const part of snapshot) await inTimeSlice(signal, () => reply.write(part));
}

async function answer(call: Call): Promise<void> {
  try {
    await send(call);
  } catch (error) {
    if (!isPaxakosError(error, 'PAXAKOS_SNAPSHOT') || error.cause === undefined) throw error;
    call.node.host.reportError('state.freeze', error);
    // The other members have the same state, so it is of no use to ask them.
    const message = `${error.message}${causesText(error.message, error)}`;
    throw new Refusal(error.code, message, 'correct the state or its freeze(), so that the codec can encode it');
  }
}

export const backupRoute: Route = {
  method: 'GET',
  path: '/api/backup',
  access: 'token',
  isStream: true,
  runningMax: backupsMax,
  answer,
};
