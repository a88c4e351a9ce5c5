import { type DecorationHost, isPaxakosError } from '@paxakos/core/contracts';
import { pause } from '@paxakos/core/plugin-kit';

/**
 * The pause between two attempts, and the time for which a call waits for the founders, in milliseconds. The second value
 * equals the timeout of a client's call.
 */
const repeatMs = 100;
const foundingMsMax = 30_000;

/** The refusals of a member that waits for its founders, for its addition to the cluster, or for a majority. */
const unreadyCodes: readonly string[] = ['PAXAKOS_UNFOUNDED', 'PAXAKOS_PASSIVE', 'PAXAKOS_EXILED', 'PAXAKOS_NO_QUORUM'];

/**
 * Retries a member's call while its cluster is not founded, because the founders rarely start at the same moment. Watches pass `isPatient`: they
 * wait without a time limit, and also wait until their node is a member and has a majority. Applications do not need this function.
 */
export function untilReady<Result>(
  host: DecorationHost,
  call: () => Promise<Result>,
  isPatient = false,
): Promise<Result> {
  return isPatient || host.node.clusterId === undefined ? repeat(host, call, isPatient) : call();
}

async function repeat<Result>(
  { clock, signal }: DecorationHost,
  call: () => Promise<Result>,
  isPatient: boolean,
): Promise<Result> {
  for (const until = clock.now() + foundingMsMax; ; await pause(clock, repeatMs, signal)) {
    try {
      return await call();
    } catch (error) {
      const code = isPaxakosError(error) ? error.code : '';
      const waits = isPatient ? unreadyCodes.includes(code) : code === 'PAXAKOS_UNFOUNDED' && clock.now() < until;
      if (!waits || signal.aborted) throw error;
    }
  }
}
