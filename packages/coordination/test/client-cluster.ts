import { autofill } from '@paxakos/autofill';
import { createNode, type NodeOptions } from '@paxakos/core';
import { delegation } from '@paxakos/delegation';
import { ensureLeadership } from '@paxakos/ensure-leadership';
import { heartbeats } from '@paxakos/heartbeats';
import { type Clients, type ClientsOptions, clients } from '@paxakos/link';
import {
  type AmountEntry as AddEntry,
  ClusterWithClients,
  type MemberPlacement,
  type Placement,
  Sum,
} from '@paxakos/testing';
import { trackLeadership } from '@paxakos/track-leadership';
import { connectCoordinated } from '../src/connect/connect-coordinated.ts';
import {
  type ClusterMaps,
  type CoordinatedClient,
  type CoordinatedClientOptions,
  type CoordinatedState,
  coordinated,
  type Elections,
  elections,
  type Locks,
  locks,
  maps,
  type Presence,
  presence,
} from '../src/index.ts';

export { addAmount as add, collect } from '@paxakos/testing';

type State = CoordinatedState<Sum>;
type Values = { readonly config: unknown; readonly stock: number };
export type TestClient = CoordinatedClient<Values, AddEntry> & Pick<Apis, 'elections' | 'presence'>;

interface Apis {
  readonly clients: Clients;
  readonly locks: Locks;
  readonly elections: Elections;
  readonly maps: ClusterMaps<Values>;
  readonly presence: Presence;
}

export const durationMs = 6_000;
const mapNames = { config: true, stock: true } as const;

const summing = coordinated({ create: () => new Sum(), thaw: (sum: number) => new Sum(sum) });
/** The options of a member that reads only version 1 of the entries of locks. */
export const withoutBatches = { state: { ...summing, formats: { ...summing.formats, leases: 1 } } };

/** Three members and any number of clients, on one virtual clock. */
export class ClientCluster extends ClusterWithClients<State, Apis, TestClient, CoordinatedClientOptions<Values>> {
  /** Applies to the members that start from now on. */
  clientsOptions: ClientsOptions = {};
  /** The option `maps` of single members. */
  schemas: Readonly<Record<string, object>> = {};

  protected override startMember(placement: MemberPlacement, given: Partial<NodeOptions<State>>) {
    return createNode({ ...placement, state: summing, ...given })
      .with(trackLeadership())
      .with(heartbeats())
      .with(autofill())
      .with(ensureLeadership())
      .with(delegation())
      .with(clients(this.clientsOptions))
      .with(locks({ durationMs }))
      .with(elections())
      .with(presence())
      .with(maps<Values>({ ...mapNames, ...this.schemas[placement.id] }))
      .start();
  }

  protected override startClient(placement: Placement, given: Partial<CoordinatedClientOptions<Values>>) {
    const all = { ...placement, maps: mapNames, members: [], locks: { durationMs }, ...given };
    return connectCoordinated(all, [elections(), presence()]) as unknown as Promise<TestClient>;
  }
}

/** Starts a cluster that a leads. */
export function startedCluster(seed?: number, options?: Partial<NodeOptions<State>>): Promise<ClientCluster> {
  return new ClientCluster(seed).startLed(options);
}

/** The maps of member c, and those of a client of c, for the tests that apply to both. */
export const mapUsers: Readonly<Record<string, (cluster: ClientCluster) => Promise<ClusterMaps<Values>>>> = {
  member: async (cluster) => cluster.node('c').maps,
  client: async (cluster) => (await cluster.connect('w', 'c')).maps,
};

/** Collects the types of the entries that a member applies from now on. */
export function entryTypesAt(cluster: ClientCluster, id: string): string[] {
  const types: string[] = [];
  cluster.node(id).on('apply', ({ entry }) => entry && types.push(entry.type));
  return types;
}
