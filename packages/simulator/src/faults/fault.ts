import type { Weather } from '../engine/simulated-network.ts';

/** A change to the cluster through `node.members` or `node.setConcurrency`. */
export type OperatorFault =
  | { readonly kind: 'add'; readonly node: string; readonly votes: boolean }
  | { readonly kind: 'remove'; readonly node: string; readonly force: boolean }
  | { readonly kind: 'replace'; readonly node: string; readonly by: string; readonly force: boolean }
  /** The node is added as a learner, and is promoted once it has caught up. */
  | { readonly kind: 'promote'; readonly node: string }
  | { readonly kind: 'setAddress'; readonly node: string; readonly address: string }
  | { readonly kind: 'setConcurrency'; readonly concurrency: number }
  /** The member is removed, and is added again with an empty disk. */
  | { readonly kind: 'reinstall'; readonly node: string; readonly downMs: number };

/** A fault that does not end by itself. It lasts until the run's fault-free second phase begins. */
export type LastingFault =
  /** One direction of a link is limited to `bytesPerMs`. */
  | { readonly kind: 'linkLimited'; readonly from: string; readonly to: string; readonly bytesPerMs: number }
  /** The node's disk is throttled to `bytesPerMs`. */
  | { readonly kind: 'diskLimited'; readonly node: string; readonly bytesPerMs: number }
  /** The node runs a release of paxakos whose frames have a different format version. It cannot communicate with the other releases. */
  | { readonly kind: 'otherFormat'; readonly node: string }
  /** The node's voter hook rejects every proposal. */
  | { readonly kind: 'refuseAll'; readonly node: string }
  /** The voter hooks of these nodes reject one type of entry. */
  | { readonly kind: 'refuseType'; readonly nodes: readonly string[] }
  /**
   * These nodes are restarted one after another. After a `downgrade`, their code lacks support for one entry type. An `upgrade` restores
   * that support.
   */
  | { readonly kind: 'downgrade' | 'upgrade'; readonly nodes: readonly string[]; readonly everyMs: number };

/** `clone`: another process runs with a copy of a node's disk. `second`: another process runs with an empty disk. */
export type DuplicateKind = 'clone' | 'second';

/** A planned fault. All times are in simulated milliseconds. */
export type Fault = { readonly at: number } & (
  | OperatorFault
  | LastingFault
  | { readonly kind: 'weather'; readonly forMs: number; readonly weather: Weather }
  /** Cuts these links, each in one direction. */
  | { readonly kind: 'cut'; readonly forMs: number; readonly ways: readonly (readonly [string, string])[] }
  | { readonly kind: 'pause'; readonly node: string; readonly forMs: number }
  /**
   * The process is killed, or the machine loses power. If `afterChanges` is n > 0, the crash is delayed until the middle of the nth
   * subsequent change to the disk.
   */
  | {
      readonly kind: 'crash';
      readonly node: string;
      readonly downMs: number;
      readonly isPowerCut: boolean;
      readonly afterChanges: number;
    }
  /** Every node loses power. */
  | { readonly kind: 'blackout'; readonly downMs: number }
  /** The node crashes, and everything that it had stored is lost. */
  | { readonly kind: 'forget'; readonly node: string; readonly downMs: number }
  /** The node is stopped cleanly, and is started again after `downMs`. */
  | { readonly kind: 'stop'; readonly node: string; readonly downMs: number }
  /** The application appends an entry that changes the members (`admit`, `dismiss`) or the window (`window`). */
  | { readonly kind: 'admit' | 'dismiss'; readonly node: string }
  | { readonly kind: 'window'; readonly concurrency: number }
  | { readonly kind: 'snapshot'; readonly from: string; readonly to: string }
  | { readonly kind: 'eject'; readonly node: string }
  /** Another process starts under a node's id, with either a copy of the node's disk or an empty disk. */
  | { readonly kind: DuplicateKind; readonly node: string }
  /** Another process with an empty disk starts for every founder, as soon as no other fault is in progress. */
  | { readonly kind: 'secondSet' }
  /** The node's state takes `entryMs` to apply each entry. */
  | { readonly kind: 'slowState'; readonly node: string; readonly forMs: number; readonly entryMs: number }
  /** All nodes are restarted one after another with a new `members` option, which may differ from the members in the log. */
  | { readonly kind: 'deploy'; readonly members: readonly string[]; readonly everyMs: number }
  /** Another cluster with the same name and the same ids appears on the same bus. */
  | { readonly kind: 'foreign'; readonly forMs: number }
  /**
   * A process that is not a member sends false messages. It either uses its own node id, or pairs a member's node id with a different
   * cluster's id.
   */
  | {
      readonly kind: 'stranger';
      readonly id: string;
      readonly claims: 'cluster' | 'another' | 'none';
      readonly forMs: number;
    }
  /** The node restarts with the contents that its disk had `backMs` milliseconds earlier. */
  | { readonly kind: 'rollBack'; readonly node: string; readonly backMs: number }
  | { readonly kind: 'clockRate'; readonly node: string; readonly rate: number }
  | { readonly kind: 'clockJump'; readonly node: string; readonly aheadMs: number }
  | { readonly kind: 'diskFull' | 'diskHung'; readonly node: string; readonly forMs: number }
  | { readonly kind: 'diskSlow'; readonly node: string; readonly forMs: number; readonly slowness: number }
  | { readonly kind: 'failSync' | 'failWrite' | 'flip'; readonly node: string }
  /** Earlier frames arrive once more. */
  | { readonly kind: 'replay'; readonly count: number }
  /** The node's voter hook votes against this fraction of the candidates and proposals. */
  | { readonly kind: 'dissent'; readonly node: string; readonly forMs: number; readonly share: number }
);

/** Returns a fault as text. */
export function describeFault(fault: Fault | OperatorFault): string {
  const details = Object.entries(fault)
    .filter(([name]) => name !== 'at' && name !== 'kind')
    .map(([name, value]) => `${name} ${JSON.stringify(value)}`);
  return `${fault.kind} ${details.join(', ')}`.trim();
}
