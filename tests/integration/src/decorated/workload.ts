import type { Client } from '@paxakos/client';
import type { ClusterMap, Elections, Locks } from '@paxakos/coordination';
import type { DriveContext } from '@paxakos/simulator';
import type { DecoratedState } from './decorated-state.ts';
import type { FullyDecoratedNode } from './decoration-watch.ts';

/** The APIs that members and clients have in common. */
export interface CoordinationApis {
  readonly locks: Locks;
  readonly elections: Elections;
  readonly maps: Readonly<Record<string, ClusterMap>>;
}

/** One life of a member, or one connection of a client. `Apis` are the further APIs that a workload needs. */
export interface Participant<Apis extends object = object> {
  /** The node or the client. */
  readonly apis: CoordinationApis & Apis;
  readonly node: FullyDecoratedNode | undefined;
  readonly client: Client | undefined;
  /** The virtual clock, the seeded random numbers, `reportViolation`, and a `signal` for the end of the participant. */
  readonly context: DriveContext;
  /** Resolves to true if the stop of the participant had begun at the time of the call. `context.signal` tells only that the stop has ended. */
  isStopping(this: void): Promise<boolean>;
}

/** The use of a feature in one run, and its checker. In each method, `all` contains the running participants. */
export interface WorkloadRun<Apis extends object = object> {
  /**
   * Called for each participant that has started. After the faults, the run continues until this call has resolved on all members and
   * clients. If it rejects, the run fails. `steps.ts` has helpers for it.
   */
  run(participant: Participant<Apis>): Promise<void>;
  /** Called every 25 ms for each running member. */
  look?(member: Participant<Apis>, all: readonly Participant<Apis>[]): void;
  /**
   * Called with each state directly after each entry, before any caller has the result. The state may lag, or belong to another cluster.
   * If the method throws, the run fails.
   */
  checkState?(state: DecoratedState, all: readonly Participant<Apis>[]): void;
  /** Returns a further condition that is not met yet after the faults. `current` does not contain former members. */
  unmetCondition?(current: readonly Participant<Apis>[]): string | undefined;
}

/** A feature that the members and clients use. `all-workloads.ts` lists them. */
export interface Workload<Apis extends object = object> {
  readonly name: string;
  /** The maps that each participant needs. */
  readonly maps?: readonly string[];
  /** The decorations that each member needs after `locks`, `elections` and `maps`. */
  readonly decorations?: readonly object[];
  /** The branches that the workload counts, and that a short campaign must reach. */
  readonly branches: readonly string[];
  /** Called once for each run. */
  create(this: void): WorkloadRun<Apis>;
}
