import { type AnyLogEntry, type Decoration, InvalidError, optional, type ReadsState } from '@paxakos/core/contracts';
import { defineInternalDecoration } from '@paxakos/core/internal';
import { checkedMs, checkNames } from '@paxakos/core/plugin-kit';
import { type LeaseEntry, type LeaseTable, leaser } from '@paxakos/leaser';
import { checkedLabel, LeaseFormat, SessionFeeds } from '@paxakos/leaser/internal';
import { type ClientServices, type ClientsNeeds, LocalLink } from '@paxakos/link';
import { Probe } from '@paxakos/link/internal';
import { disabledWatch } from '../shared/disabled-watch.ts';
import { type CoordinatedState, currentState, leasesIn } from '../state/combined/coordinated.ts';
import { gatedHost } from '../state/combined/restore-gate.ts';
import { ClusterLocks } from './cluster-locks.ts';
import { defaultLabel } from './default-label.ts';
import { guardLocks } from './lock-guard.ts';
import type { Locks } from './locks-api.ts';
import { serveLockReads, serveSessions } from './serve-locks.ts';

/** The options of `locks`. */
export interface LocksOptions {
  /**
   * The time until a crashed or cut-off node loses its locks, in milliseconds. Others can take them soon after.
   * @defaultValue 10,000
   */
  readonly durationMs?: number;
  /**
   * The name under which `list` and `watch` show this process: a line of 1 to 128 characters.
   * @defaultValue `HOST:PID`; in a browser, the id of the process
   */
  readonly label?: string;
  /**
   * Ends the locks, terms and runs of a replica as soon as its machine proves that its process is dead. Work that outlives the process, such
   * as a child process or a request on its way, then overlaps with the next holder sooner. A node always frees its locks when it restarts
   * on its directory. `connect` refuses `true`, because no member sees the process of a client.
   * @defaultValue false: the locks of a dead replica expire
   */
  readonly freeOnDeath?: boolean;
}

export function checkFreeOnDeath({ freeOnDeath = false }: LocksOptions): void {
  if (typeof freeOnDeath !== 'boolean') throw new InvalidError('locks.freeOnDeath', freeOnDeath, 'pass true or false');
}

/**
 * Creates a decoration that provides distributed locks. The node's state must be `coordinated()`, or `coordinated(state)`.
 *
 * @returns The decoration. Its API is `node.locks`.
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is unknown or invalid.
 * @example
 * ```ts
 * const node = await createNode({ ...options, state: coordinated() }).with(locks()).start();
 * await node.locks.using('report', async (lock) => write(lock.token));
 * ```
 */
export function locks(
  options: LocksOptions = {},
): Decoration<'locks', Locks, ClientsNeeds, LeaseEntry> & ReadsState<CoordinatedState<unknown>> {
  checkNames('locks', options, ['durationMs', 'label', 'freeOnDeath']);
  checkFreeOnDeath(options);
  if (options.durationMs !== undefined) checkedMs('locks.durationMs', options.durationMs);
  const { label = defaultLabel(), freeOnDeath: _, ...others } = options;
  const taking = leaser({
    ...others,
    table: leasesIn,
    ...(label !== undefined && { label: checkedLabel('locks.label', label) }),
  });
  return defineInternalDecoration<LeaseEntry>()({
    name: 'locks',
    needs: { clients: optional<ClientServices>() },
    inert: { watch: disabledWatch('locks') },
    install: async (host): Promise<Locks> => {
      const link = LocalLink.of(host);
      serveLockReads(link, host.uses.clients);
      if (host.uses.clients !== undefined) {
        const feeds = new SessionFeeds(host, leasesIn);
        serveSessions(host.uses.clients, feeds);
        guardLocks(host, feeds.format);
      }
      const format = new LeaseFormat(host);
      const current = (): LeaseTable | undefined => currentState(host)?.leases;
      const gated = gatedHost(host, (entry) => format.stamped(entry, current));
      const probe = new Probe(async () => ({ limits: current()?.limits ?? {} }));
      const parts = { leaser: await taking.install(gated), link, probe };
      const api = new ClusterLocks(parts, async (entry, signal) => {
        const refusal = format.revokeRefusal(currentState(host)?.leases);
        if (refusal !== undefined) throw refusal;
        return gated.node.append(entry as AnyLogEntry, { ...(signal && { signal }) });
      });
      const portable = Symbol.for('paxakos.portable');
      return Object.defineProperty(api, portable, { value: Reflect.get(parts.leaser, portable) });
    },
  });
}
