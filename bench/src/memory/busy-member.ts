import { randomBytes } from 'node:crypto';
import { type ClusterMap, startNode, startReplica } from 'paxakos';
import { peakMb } from '../participant.ts';
import { runLoad } from '../run-load.ts';

/** A sole member that rewrites its keys as fast as it can. */
export class BusyMember {
  readonly #map: ClusterMap;

  private constructor(map: ClusterMap) {
    this.#map = map;
  }

  static async start({ storage, isReplica }: { storage: string; isReplica: boolean }): Promise<BusyMember> {
    const options = { storage, maps: { data: true } } as const;
    const node = { ...options, id: 'a', members: ['a'], transport: 'memory:' };
    const { maps } = isReplica ? await startReplica(options) : await startNode(node);
    return new BusyMember(maps.data);
  }

  /** Resolves to the peak of the resident memory since the start, in MB. */
  async rewrite(keys: number, valueBytes: number, ms: number): Promise<number> {
    const call = (index: number): Promise<unknown> =>
      this.#map.set(`${index % keys}`, randomBytes(valueBytes / 2).toString('hex'));
    await runLoad({ call }, { inFlight: 64, operations: keys });
    await runLoad({ call }, { inFlight: 64, ms });
    return peakMb();
  }
}
