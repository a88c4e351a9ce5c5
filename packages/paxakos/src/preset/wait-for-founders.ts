import { isPaxakosError } from '@paxakos/core';
import type { AttemptListener, DecorationHost, Route, RoutedAppend } from '@paxakos/core/contracts';
import { usesSendQueue } from '@paxakos/core/internal';

/**
 * Wraps a route, so that the application's appends are retried while the cluster is not founded yet, because its founders rarely start at the same
 * moment. The default retry policy then waits for 30 s, as the calls of locks, maps and clients do.
 */
export function waitingForFounders(node: Pick<DecorationHost['node'], 'clusterId'>, next: Route): Route {
  return {
    begin: (append, listener) =>
      next.begin(append, node.clusterId === undefined && isOfApplication(append) ? retrying(listener) : listener),
  };
}

const isOfApplication = ({ options, value }: RoutedAppend): boolean =>
  value !== undefined && options !== undefined && (options.ordered === false || usesSendQueue(options));

function retrying(listener: AttemptListener): AttemptListener {
  return {
    onCommit: (commit) => listener.onCommit(commit),
    onStall: (error) => listener.onStall(error),
    onFailure(error) {
      if (isPaxakosError(error, 'PAXAKOS_UNFOUNDED')) Object.defineProperty(error, 'isRetryable', { value: true });
      listener.onFailure(error);
    },
  };
}
