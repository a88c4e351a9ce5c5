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
import { outsideLine } from '../../plugin-kit/index.ts';
import { innerPolicies, sparingPolicies } from './append-call.ts';

/**
 * The route through the wrappers of `aroundAppend`. They take objects, so the entry is encoded again below them, and each attempt is a
 * call of its own. Changes of the members have no object, and take the route `below` the wrappers.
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
  // If the caller is on this node, its own signal cancels the inner call.
  const controller = append.options === undefined ? new AbortController() : undefined;
  const { leadership, rounds, ticket, value } = append;
  const given: AppendOptions = append.options ?? {
    leadership,
    signal: controller?.signal as AbortSignal,
    ...(rounds && { round: rounds }),
  };
  // An append from another node bypasses this node's send queue, because the queue of its own node orders it.
  const inner = { ...(append.options ?? outsideLine(given)), retry, ...(ticket && { session: ticket }) };
  wrapped(value as NonNullable<typeof value>, inner).then(
    (commit) => isDropped || listener.onCommit(commit),
    (error: unknown) => {
      // The abort error of the inner call does not mention earlier attempts, so the outer call builds its own.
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
