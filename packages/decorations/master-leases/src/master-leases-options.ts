import { InvalidError, type OfState } from '@paxakos/core/contracts';
import { checkedMs, checkedMsSetting, checkNames } from '@paxakos/core/plugin-kit';

/** The options of `masterLeases`. They must be the same on every node. */
export interface MasterLeasesOptions<S = unknown> {
  /**
   * The duration of a lease, in milliseconds (at least 10). Can be a function of the state. During this time, a member that has accepted a
   * leader's proposal votes for no other candidate. Replacing a dead leader can take this much longer.
   * @defaultValue 1,000
   */
  readonly leaseMs?: OfState<S>;
  /**
   * The greatest value that `leaseMs` can have, or has ever had on this node, in milliseconds. After a restart, the node abstains
   * from elections for slightly longer than this time. Required if `leaseMs` is a function.
   * @defaultValue `leaseMs`
   */
  readonly leaseMsMax?: number;
  /**
   * The greatest relative error in the rate of a node's clock, from 0.0001 to 0.1.
   * @defaultValue 0.01
   */
  readonly driftMax?: number;
  /**
   * If true, a member's promise counts only once this node knows that the member's clock does not run too fast. To measure that, the node
   * needs two promises, and the time between them must be about 50 times their message delay. If false, a clock that exceeds `driftMax` can
   * cause stale reads.
   * @defaultValue true
   */
  readonly measuresDrift?: boolean;
  /**
   * A millisecond clock that keeps running while the machine is suspended, such as `Date.now`. For the leader, a lease ends as soon as it
   * has expired on this clock or on the node's own clock. The members that granted the lease wait until it has expired on both. A jump in
   * this clock therefore cannot cause a stale read.
   * @defaultValue `wallNow` of the node's clock, which is `Date.now` unless the `clock` option of `createNode` replaces it
   */
  readonly wallClock?: () => number;
  /**
   * Determines what happens to a read without a lease. `'refuse'` rejects it. `'linearizable'` performs a linearizable read instead. On a
   * leader, it also sends a heartbeat, which renews the leases.
   * @defaultValue `'refuse'`
   */
  readonly fallback?: 'refuse' | 'linearizable';
}

/** The options with every default filled in. */
export interface CheckedMasterLeases {
  readonly leaseMs: OfState<unknown>;
  readonly leaseMsMax: number;
  readonly driftMax: number;
  readonly measuresDrift: boolean;
  readonly wallClock: (() => number) | undefined;
  readonly fallback: 'refuse' | 'linearizable';
}

const known = ['leaseMs', 'leaseMsMax', 'driftMax', 'measuresDrift', 'wallClock', 'fallback'];
/** The shortest lease, in milliseconds. */
const leaseMsMin = 10;

/** Returns the options with all defaults filled in. Throws an `InvalidError` if an option is unknown or invalid. */
export function checkedMasterLeases<S>(options: MasterLeasesOptions<S>): CheckedMasterLeases {
  checkNames('masterLeases', options, known);
  const { leaseMs = 1_000, leaseMsMax = leaseMs, driftMax = 0.01, measuresDrift = true } = options;
  const { wallClock, fallback = 'refuse' } = options;
  checkedMsSetting<S>('masterLeases.leaseMs', leaseMs, leaseMsMin);
  if (typeof leaseMsMax === 'function')
    throw new InvalidError(
      'masterLeases.leaseMsMax',
      options.leaseMsMax,
      'pass the longest time that the leaseMs function can return',
    );
  checkedMs('masterLeases.leaseMsMax', leaseMsMax, leaseMsMin);
  if (typeof leaseMs === 'number' && leaseMsMax < leaseMs)
    throw new InvalidError('masterLeases.leaseMsMax', leaseMsMax, `pass a value of at least leaseMs (${leaseMs})`);
  if (!(typeof driftMax === 'number' && driftMax >= 0.0001 && driftMax <= 0.1))
    throw new InvalidError('masterLeases.driftMax', driftMax, 'pass a number from 0.0001 to 0.1');
  if (typeof measuresDrift !== 'boolean')
    throw new InvalidError('masterLeases.measuresDrift', measuresDrift, 'pass true or false');
  if (wallClock !== undefined && typeof wallClock !== 'function')
    throw new InvalidError('masterLeases.wallClock', wallClock, 'pass a function, such as Date.now, or leave it out');
  if (fallback !== 'refuse' && fallback !== 'linearizable')
    throw new InvalidError('masterLeases.fallback', fallback, "pass 'refuse' or 'linearizable'");
  return { leaseMs: leaseMs as OfState<unknown>, leaseMsMax, driftMax, measuresDrift, wallClock, fallback };
}

/** Returns the duration of a lease if it is valid and at most `leaseMsMax`. Otherwise, throws an `InvalidError`. */
export function checkedLease(value: unknown, leaseMsMax: number): number {
  return checkedMs('masterLeases.leaseMs', value, leaseMsMin, leaseMsMax);
}
