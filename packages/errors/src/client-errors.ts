import { type AppendEffect, type ClusterId, PaxakosError } from '@paxakos/core/contracts';

/** A member has refused the request of a client. The client does not repeat it. Code: `PAXAKOS_FORBIDDEN`. */
export class ForbiddenError extends PaxakosError {
  /**
   * Whether the request has taken effect. It is `'unknown'` only if another copy of the request was in flight, which another member may have allowed.
   */
  readonly effect: AppendEffect = 'none';

  /** `what` is the forbidden action. The message reads "this client may not <what>". */
  constructor(what: string, remedy = 'allow it in the authorize function of the members') {
    super('PAXAKOS_FORBIDDEN', `this client may not ${what}: ${remedy}`);
  }
}

/** The members that a client used belong to another cluster now. Code: `PAXAKOS_CLUSTER_REPLACED`. */
export class ClusterReplacedError extends PaxakosError {
  readonly formerId: ClusterId;
  /** The id of the new cluster. */
  readonly clusterId: ClusterId;
  /** Whether the failed call has taken effect in the former cluster. It has no effect on the new one. */
  readonly effect: AppendEffect;

  /** `hasMoved` is true if the client uses the new cluster from now on. */
  constructor(formerId: ClusterId, clusterId: ClusterId, hasMoved: boolean, effect: AppendEffect = 'none') {
    const cause = 'because they have lost their storage or were restored from a backup';
    const remedy = hasMoved
      ? 'the client has moved there, so read the state again and repeat the call'
      : 'connect again, without the clusterId option or with the new id';
    super(
      'PAXAKOS_CLUSTER_REPLACED',
      `the members now form the cluster ${clusterId} instead of ${formerId}, ${cause}: ${remedy}`,
    );
    this.formerId = formerId;
    this.clusterId = clusterId;
    this.effect = effect;
  }
}

declare global {
  interface PaxakosPluginErrors {
    PAXAKOS_FORBIDDEN: ForbiddenError;
    PAXAKOS_CLUSTER_REPLACED: ClusterReplacedError;
  }
}
