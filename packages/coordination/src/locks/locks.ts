import {
  type AnyLogEntry,
  type Decoration,
  type DecorationHost,
  defineDecoration,
  optional,
  type ReadsState,
} from '@paxakos/core/contracts';
import { checkedMs, checkNames } from '@paxakos/core/plugin-kit';
import { checkedLabel, type LeaseEntry, LeaseFormat, type LeaseTable, leaser, SessionFeeds } from '@paxakos/leaser';
import { guardClientEntries } from '../clients/client-guard.ts';
import type { ClientServices, ClientsNeeds } from '../clients/client-service.ts';
import { serveLocks } from '../clients/serve-locks.ts';
import { type CoordinatedState, combinedState, currentState } from '../state/coordinated.ts';
import { disabledWatch } from '../state/disabled-watch.ts';
import { Probe } from '../state/probe.ts';
import { gatedHost } from '../state/restore-gate.ts';
import { defaultLabel } from './default-label.ts';
import { lockPage } from './lock-page.ts';
import { lockStatus, statusMark } from './lock-status.ts';
import { LockWatches } from './lock-watches.ts';
import type { LockHolder, ManagedLocks } from './locks-api.ts';
import { type LockSource, ManagedLeaseLocks } from './managed-locks.ts';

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
): Decoration<'locks', ManagedLocks, ClientsNeeds, LeaseEntry> & ReadsState<CoordinatedState<unknown>> {
  checkNames('locks', options, ['durationMs', 'label']);
  if (options.durationMs !== undefined) checkedMs('locks.durationMs', options.durationMs);
  const { label = defaultLabel() } = options;
  const taking = leaser({
    ...options,
    table,
    ...(label !== undefined && { label: checkedLabel('locks.label', label) }),
  });
  return defineDecoration<LeaseEntry>()({
    name: 'locks',
    needs: { clients: optional<ClientServices>() },
    inert: { watch: disabledWatch('locks') },
    install: async (host): Promise<ManagedLocks> => {
      const holdersOf = (name: string, signal: AbortSignal | undefined): Promise<readonly LockHolder[]> =>
        host.node.read((state) => holdersIn(table(state), name), {
          consistency: 'linearizable',
          ...(signal && { signal }),
        });
      if (host.uses.clients !== undefined) {
        const feeds = new SessionFeeds(host, table);
        serveLocks(host.uses.clients, feeds, host.clock);
        guardClientEntries(host, { locks: feeds.format });
      }
      const format = new LeaseFormat(host);
      const current = (): LeaseTable | undefined => currentState(host)?.leases;
      const gated = gatedHost(host, (entry) => format.stamped(entry, current));
      const probe = new Probe(async () => ({ limits: current()?.limits ?? {} }));
      const parts = { leaser: await taking.install(gated), holdersOf, reportTrouble: host.reportTrouble, probe };
      const api = new ManagedLeaseLocks(parts, localSource(gated, format));
      const portable = Symbol.for('paxakos.portable');
      return Object.defineProperty(api, portable, { value: Reflect.get(parts.leaser, portable) });
    },
  });
}

function table(state: unknown): LeaseTable {
  return combinedState(state).leases;
}

function localSource(host: DecorationHost, format: LeaseFormat): LockSource {
  const { clock, node, random } = host;
  const watches = new LockWatches(host);
  const read = <Result>(look: (leases: LeaseTable) => Result, signal: AbortSignal | undefined): Promise<Result> =>
    node.read((state) => look(table(state)), { consistency: 'linearizable', ...(signal && { signal }) });
  return {
    random,
    page: (request, signal) => read((leases) => lockPage(leases, request, clock), signal),
    status: (name, signal) => read((leases) => lockStatus(leases, name, clock), signal),
    watch: (name, signal) =>
      watches.watch(name, { mark: statusMark, item: (leases) => lockStatus(leases, name, clock) }, signal),
    append: async (entry, signal) => {
      const refusal = format.revokeRefusal(currentState(host)?.leases);
      if (refusal !== undefined) throw refusal;
      return node.append(entry as AnyLogEntry, { ...(signal && { signal }) });
    },
  };
}

/** Returns the holders of a lock. Their values are copies, so that a caller cannot change the state of its node. */
export function holdersIn(table: LeaseTable, name: string): readonly LockHolder[] {
  const holders = table.holdersOf(name);
  return holders.map(({ holder, token = 0, value }) => ({ node: holder, token, value: structuredClone(value) }));
}
