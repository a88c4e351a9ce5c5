import { optional } from '@paxakos/core/contracts';
import { defineInternalDecoration } from '@paxakos/core/internal';
import type { ClientServices } from '@paxakos/link';
import { CheckedAppends } from './checked-appends.ts';
import { raiseFormatForHandlers } from './handler-job-format.ts';
import { watchHandlerJobs } from './handler-job-watch.ts';
import type { MemberVersion } from './member-version.ts';
import { versionedQueries } from './serve-queries.ts';
import { newestReads } from './versions/newest-reads.ts';
import { versionRecords } from './versions/version-records.ts';
import type { MemberVersionApi } from './versions/version-status.ts';
import { VersionSwitch } from './versions/version-switch.ts';

/** The decorations that make a member use the version of its definition that is in force. */
export interface VersionLayers {
  /** The four groups are installed in this order: below all other decorations, below `clients`, above `maps`, and above all others. */
  readonly lowest: readonly object[];
  readonly below: readonly object[];
  readonly above: readonly object[];
  readonly highest: readonly object[];
  /** Calls `use` with the version in force and its state, which are `undefined` while the member has no state. */
  inForce<Result>(this: void, use: (version: number | undefined, state: unknown) => Result): Promise<Awaited<Result>>;
}

/**
 * Creates the decorations for the versions of a member definition. `versions` begins with the oldest. Above version 1, the state must come from
 * `versionedFactory`. Applications use `defineMember`.
 */
export function versionLayers(versions: readonly MemberVersion[], mayCopy = true, hasSchedules = false): VersionLayers {
  let versionSwitch: VersionSwitch | undefined;
  let appends: CheckedAppends | undefined;
  const isVersioned = versions.some(({ version }) => version > 1);
  const hasSchemas = versions.some(({ checks }) => checks.size > 0);
  const lowest = defineInternalDecoration()({
    name: 'memberVersion',
    inert: { status: async () => undefined, tryMigrations: () => {} },
    install(host): MemberVersionApi {
      const made = new VersionSwitch(host);
      versionSwitch = made;
      return {
        status: () => made.status(),
        tryMigrations: () => void made.state?.successor(made.state.pending.length),
      };
    },
  });
  const checks = defineInternalDecoration()({
    name: 'entryChecks',
    install(host): object {
      if (hasSchedules) raiseFormatForHandlers(host);
      const made = new CheckedAppends(host, versions, versionSwitch);
      appends = made;
      if (isVersioned || hasSchemas)
        host.aroundAppend((next) => made.over(next), { mayWait: true, skips: (type) => made.skips(type) });
      return {};
    },
  });
  // This decoration exists for its flag: `schemas: false` switches the schemas off, but not the versions.
  const schemas = defineInternalDecoration()({
    name: 'schemas',
    install(): object {
      if (appends !== undefined) appends.usesSchemas = true;
      return {};
    },
  });
  const above = defineInternalDecoration()({
    name: 'versionRecords',
    needs: { maps: optional<object>(), schedules: optional<object>(), clients: optional<ClientServices>() },
    install(host): object {
      const { clients, maps, schedules } = host.uses;
      if (maps !== undefined) watchHandlerJobs(host, schedules !== undefined);
      if (versionSwitch !== undefined && maps !== undefined) versionSwitch.keepRecords = versionRecords(host, maps);
      clients?.guard?.((_, { signal, description }) => void appends?.descriptions.set(signal, description));
      return {};
    },
  });
  const highest = defineInternalDecoration()({
    name: 'newestReads',
    install(host): object {
      host.aroundRead((next) => newestReads(host, next));
      return {};
    },
  });
  return {
    lowest: isVersioned ? [lowest] : [],
    below: hasSchemas ? [checks, schemas] : [checks],
    above: [above, versionedQueries(versions, mayCopy, () => versionSwitch?.startupWait())],
    highest: versions.length > 1 ? [highest] : [],
    async inForce<Result>(use: (version: number | undefined, state: unknown) => Result): Promise<Awaited<Result>> {
      await versionSwitch?.startupWait();
      return await use(versionSwitch?.state?.inForce.version, versionSwitch?.state?.current);
    },
  };
}
