import type { Commit, RetryPolicy } from '@paxakos/core/contracts';
import { binaryCodecOf, forwardedEntry, type InternalHost, isBinaryForm } from '@paxakos/core/internal';
import { backoff } from '@paxakos/core/plugin-kit';
import { wireErrorOf } from '@paxakos/errors/internal';
import type { ClientCaller } from '../contracts/client-service.ts';
import type { AppendRequest } from '../wire/client-message.ts';
import type { Answer } from '../wire/member-message.ts';
import { largeBytesMin } from '../wire/message-weight.ts';
import type { ArrivalOrder } from './arrival-order.ts';
import type { ClientPolicy } from './client-policy.ts';
import { encodeOutcome } from './encode-outcome.ts';
import { EntryContent } from './entry-content.ts';

const retryDefault = backoff();

/**
 * Checks the append of a client, and appends the bytes that the client has encoded. Normally, this member makes one attempt, and the client
 * retries. In an outage, and if the request is not marked `isAttempt`, the member retries.
 */
export async function attemptFor(
  host: InternalHost,
  policy: ClientPolicy,
  order: ArrivalOrder,
  { entryId, payload, ticket, isAttempt, isUnordered, description, readsBinary }: AppendRequest,
  caller: ClientCaller,
): Promise<Answer> {
  const { codec } = host;
  const sent = forwardedEntry(entryId, payload, codec, host.zeroCopyTypes);
  // The binary form is encoded anew, because a member may not read it. That is also faster than comparing its bytes.
  const content = isBinaryForm(payload) ? undefined : new EntryContent(sent, payload);
  let isRetryable = false;
  let isOutage = false;
  const once: RetryPolicy = (context) => {
    // If the client has asked for a single attempt (`isAttempt`), the member still retries in two cases. If it gave up a stalled attempt, the
    // client's retry would add a second copy to a cluster that is slow already. And without a majority, each attempt fails, so the client would
    // resend its entry again and again.
    isOutage ||= context.error.code === 'PAXAKOS_NO_QUORUM' || host.node.status === 'cutOff';
    const delayMs = !isAttempt || context.isStalled || isOutage ? retryDefault(context) : undefined;
    isRetryable = isAttempt === true && delayMs === undefined && context.error.isRetryable;
    return delayMs === undefined ? undefined : order.sharedPause(host.clock.now(), delayMs);
  };
  const ordered = isUnordered !== true;
  const options = { session: ticket, signal: caller.signal, retry: once, ordered };
  const appending = order.checks.run({
    // These options lack `caller.signal`: the checks listen to that signal themselves, and a further listener would slow down each append.
    options: { session: ticket, ordered },
    value: order.afterPredecessors(
      ticket,
      policy.admit(sent, description === undefined ? caller : { description, ...caller }),
    ),
    pass: (entry) =>
      content?.isIn(entry) ? host.appendEncoded(entry, payload, options) : host.node.append(entry, options),
  });
  // Makes the client's later appends wait for this large one. They could overtake it, and not every leader's communicator can restore the order.
  if (payload.length >= largeBytesMin && !host.overlapsLargeEntries) order.sendAlone(ticket, appending);
  let commit: Commit<unknown>;
  try {
    commit = await appending;
  } catch (error) {
    if (!isRetryable) throw error;
    return { type: 'failure', error: wireErrorOf(error, codec), isRetryable };
  }
  const { round } = commit;
  try {
    return {
      type: 'value',
      round,
      value: encodeOutcome(readsBinary ? binaryCodecOf(codec) : codec, await commit.applied()),
    };
  } catch (error) {
    return { type: 'noOutcome', round, error: wireErrorOf(error, codec) };
  }
}
