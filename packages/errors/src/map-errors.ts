import { PaxakosError } from '@paxakos/core/contracts';

/** A conditional change had no effect, because its condition was not met. Code: `PAXAKOS_MAP_CONFLICT`. */
export class MapConflictError extends PaxakosError {
  readonly map: string;
  readonly key: string;
  /** The current version of the key; `undefined` if the map does not contain the key. */
  readonly current: number | undefined;

  constructor(map: string, key: string, current: number | undefined) {
    const found = current === undefined ? 'does not exist' : `has version ${current}`;
    super('PAXAKOS_MAP_CONFLICT', `key ${JSON.stringify(key)} of map ${map} ${found}: read it, and try again`);
    this.map = map;
    this.key = key;
    this.current = current;
  }
}

/** The change would exceed the limits of the maps, so nothing has changed. Code: `PAXAKOS_MAP_FULL`. */
export class MapFullError extends PaxakosError {
  /** The name of the map, if it has reached a limit of its own. */
  declare readonly map?: string;

  constructor(hasJobs = false, map?: string) {
    const jobs = hasJobs ? ', or jobs and finished dates have reached theirs, by default 262,144 and 256 MiB' : '';
    const remedy = `delete some keys${hasJobs ? ' or jobs' : ''}, or raise the limits with maps.setLimits() or "paxakos map limits"`;
    super(
      'PAXAKOS_MAP_FULL',
      map === undefined
        ? `all maps together have reached their limit, by default 1,048,576 keys and 64 MiB${jobs}: ${remedy}`
        : `the map ${JSON.stringify(map)} has reached a limit of its own: delete some of its keys, or raise it with maps.setLimits({ map }) or "paxakos map limits --map"`,
    );
    if (map !== undefined) this.map = map;
  }
}

/** A watch cannot resume from the last version that it has seen. Code: `PAXAKOS_MAP_COMPACTED`. */
export class MapCompactedError extends PaxakosError {
  /** `'forgotten'`: later changes are no longer known. `'unreached'`: this cluster has never had the version. */
  readonly reason: 'forgotten' | 'unreached';

  constructor(map: string, after: number, reason: MapCompactedError['reason'] = 'forgotten') {
    const problem =
      reason === 'forgotten'
        ? `more than 4,096 changes or 4 MiB followed version ${after}, so some changes to map ${map} are no longer known`
        : `this cluster has never had version ${after}, so the watch of map ${map} may come from before a restore, or from another cluster`;
    super(
      'PAXAKOS_MAP_COMPACTED',
      `${problem}: discard what the watch has yielded and watch again without "after", or pass onReset`,
    );
    this.reason = reason;
  }
}

declare global {
  interface PaxakosPluginErrors {
    PAXAKOS_MAP_CONFLICT: MapConflictError;
    PAXAKOS_MAP_FULL: MapFullError;
    PAXAKOS_MAP_COMPACTED: MapCompactedError;
  }
}
