import type { Health } from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import type { LimitUse } from '@paxakos/link';
import { AppendMeter } from './append-meter.ts';
import { ClusterMeter } from './cluster-meter.ts';
import { CoordinationMeter } from './coordination-meter.ts';
import { labelled, type Samples } from './families.ts';
import type { MetricsOptions } from './metrics-options.ts';
import { RoundTrips } from './round-trips.ts';
import { writeTimes } from './timed-storage.ts';

const mebibyte = 1_024 * 1_024;
/** The bytes that the queue of a node charges for each entry, beyond its size. */
const entryOverheadBytes = 1_024;

/** The parts of other decorations that `NodeMeter` reads. */
interface Neighbours {
  readonly appendMeter?: object;
  readonly delegation?: { readonly inFlight: number; readonly inFlightBytes: number };
  readonly clients?: { readonly count: number; readonly requests: number };
}

/** All measurements of one node. */
export class NodeMeter {
  readonly #host: InternalHost;
  readonly #options: MetricsOptions;
  readonly #appends: AppendMeter;
  readonly #cluster: ClusterMeter;
  readonly coordination: CoordinationMeter;
  readonly #roundTrips: RoundTrips;
  #hasStarted = false;

  constructor(host: InternalHost, options: MetricsOptions) {
    this.#host = host;
    this.#options = options;
    const { appendMeter } = host.uses as Neighbours;
    this.#appends = appendMeter instanceof AppendMeter ? appendMeter : new AppendMeter(host);
    this.#appends.isOn = true;
    this.#cluster = new ClusterMeter(host);
    this.coordination = new CoordinationMeter(host);
    this.#roundTrips = new RoundTrips(host);
    host.onEvent('init', () => {
      this.#hasStarted = true;
    });
  }

  /** Resolves to all samples of the node within `waitMs`. Never rejects, because one node must not spoil the scrape of a whole application. */
  async read(): Promise<Samples> {
    if (!this.#hasStarted) return {};
    try {
      return await this.#read();
    } catch (error) {
      this.#host.reportError('scrape', error);
      return {};
    }
  }

  async #read(): Promise<Samples> {
    const { storage, waitMs = 500 + Math.round(2 * this.#host.pace.roundTripMs) } = this.#options;
    this.#roundTrips.ping();
    const health = await this.#host.node.health({ waitMs });
    const coordination = await this.coordination.read();
    const limits = Object.entries({ ...this.#limits(health), ...coordination.limits });
    return {
      ...this.#cluster.samples(health),
      ...this.#appends.samples(),
      ...coordination.samples,
      map_evictions_total: labelled('map', await this.coordination.evictions()),
      peer_round_trip_seconds: this.#roundTrips.samples(),
      sync_duration_seconds: storage && writeTimes.get(storage)?.samples(),
      limit_used: labelled(
        'limit',
        limits.map(([name, { used }]) => [name, used]),
      ),
      limit_max: labelled(
        'limit',
        limits.map(([name, { max }]) => [name, max]),
      ),
    };
  }

  #limits({ queuedAppends, storage }: Health): Readonly<Record<string, LimitUse>> {
    const { clients, delegation } = this.#host.uses as Neighbours;
    const { limits = {} } = this.#options;
    const { queuedBytesMax = 64 * mebibyte, openBytesMax = 32 * mebibyte, delegatedBytesMax = 64 * mebibyte } = limits;
    // Estimate the bytes in core's append queue. The estimate also includes entries that have left the queue and been proposed, and omits the size of
    // entries that other members have sent.
    const ownBytes = Math.max(0, this.#appends.bytes - (delegation?.inFlightBytes ?? 0));
    const queuedBytes = queuedAppends === 0 ? 0 : ownBytes + queuedAppends * entryOverheadBytes;
    return {
      queued_bytes: { used: queuedBytes, max: queuedBytesMax },
      storage_bytes: { used: storage.waitingBytes, max: openBytesMax },
      ...(delegation && { delegated_bytes: { used: delegation.inFlightBytes, max: delegatedBytesMax } }),
      ...(clients && {
        clients: { used: clients.count, max: 4_096 },
        client_requests: { used: clients.requests, max: 65_536 },
      }),
    };
  }
}
