import type {
  AppendFunction,
  AppendOptions,
  Attempt,
  AttemptListener,
  CancelError,
  RetryPolicy,
  Route,
  RoutedAppend,
} from '../../contracts/index.ts';
import { isPaxakosError } from '../../contracts/index.ts';
import { bypassSendQueue } from '../../internal/kept-place.ts';
import { innerPolicies, sparingPolicies } from './append-call.ts';

/**
 * Returns the route through the wrappers that decorations have added with `aroundAppend`. A wrapper takes the entry as an object. So each attempt is
 * an `append` call of its own, which encodes the entry again. An entry that changes the members has no such object, and takes the route `below`.
 */
export function wrapperRoute(wrapped: AppendFunction, below: Route): Route {
  return {
    begin: (append, listener) =>
      append.value === undefined ? below.begin(append, listener) : attemptThrough(wrapped, append, listener),
  };
}

function attemptThrough(wrapped: AppendFunction, append: RoutedAppend, listener: AttemptListener): Attempt {
  let isDropped = false;
  let cancelError: CancelError | undefined;
  const askOuter: RetryPolicy = ({ error }) => (isDropped ? undefined : listener.onStall(error));
  const retry: RetryPolicy = (context) => (context.error.effect === 'none' ? undefined : askOuter(context));
  innerPolicies.set(retry, askOuter);
  if (append.sparesLeader) sparingPolicies.add(retry);
  // Only an append from another node needs a controller. If the caller is on this node, the signal in its options cancels the call of `wrapped`.
  const controller = append.options === undefined ? new AbortController() : undefined;
  const { leadership, rounds, ticket, value } = append;
  const given: AppendOptions = append.options ?? {
    leadership,
    signal: controller?.signal as AbortSignal,
    ...(rounds && { round: rounds }),
  };
  // An append from another node bypasses this node's send queue, because the send queue of the node that has forwarded it already keeps the order.
  const inner = { ...(append.options ?? bypassSendQueue(given)), retry, ...(ticket && { session: ticket }) };
  wrapped(value as NonNullable<typeof value>, inner).then(
    (commit) => isDropped || listener.onCommit(commit),
    (error: unknown) => {
      // The abort error from `wrapped` knows only this attempt. If earlier attempts have failed, `cancelError` builds an error that mentions them.
      const isVague = isPaxakosError(error, 'PAXAKOS_ABORTED') && append.lastError !== undefined;
      if (!isDropped) listener.onFailure(isVague && cancelError ? cancelError(error.effect) : error);
    },
  );
  return {
    cancel(errorOf) {
      cancelError = errorOf;
      controller?.abort();
    },
    drop() {
      isDropped = true;
    },
  };
}
