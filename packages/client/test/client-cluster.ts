import { autofill } from '@paxakos/autofill';
import {
  type ClusterMaps,
  type CoordinatedState,
  coordinated,
  type Elections,
  elections,
  type Locks,
  locks,
  maps,
  type Presence,
  presence,
} from '@paxakos/coordination';
import { createNode, type DecorationHost, defineDecoration, type NodeOptions } from '@paxakos/core';
import { type DelegationOptions, delegation } from '@paxakos/delegation';
import { ensureLeadership } from '@paxakos/ensure-leadership';
import { heartbeats } from '@paxakos/heartbeats';
import {
  type AmountEntry as AddEntry,
  ClusterWithClients,
  type MemberPlacement,
  type Placement,
  Sum,
} from '@paxakos/testing';
import { trackLeadership } from '@paxakos/track-leadership';
import { type Client, type Clients, type ClientsOptions, type ConnectOptions, clients, connect } from '../src/index.ts';

export { addAmount as add, collect } from '@paxakos/testing';
export type { AddEntry };

type State = CoordinatedState<Sum>;
type Values = { readonly config: unknown; readonly stock: number };
export type TestClient = Client<Values, AddEntry>;

interface Apis {
  readonly clients: Clients;
  readonly locks: Locks;
  readonly elections: Elections;
  readonly maps: ClusterMaps<Values>;
  readonly presence: Presence;
}

export const durationMs = 6_000;
const mapNames = { config: true, stock: true } as const;

/** Three members and any number of clients, on one virtual clock. */
export class ClientCluster extends ClusterWithClients<State, Apis, TestClient, ConnectOptions<Values>> {
  /** Applies to the members that start from now on. */
  clientsOptions: ClientsOptions = {};
  delegationOptions: DelegationOptions = {};
  /** Install a layer below `delegation`, and one between `delegation` and `clients`. */
  installFirst: (host: DecorationHost) => void = () => {};
  installBelow: (host: DecorationHost) => void = () => {};

  protected override startMember(placement: MemberPlacement, given: Partial<NodeOptions<State>>) {
    const state = coordinated({ create: () => new Sum(), thaw: (sum: number) => new Sum(sum) });
    return createNode({ ...placement, state, ...given })
      .with(defineDecoration()({ name: 'first', install: (host) => this.installFirst(host) ?? {} }))
      .with(trackLeadership())
      .with(heartbeats())
      .with(autofill())
      .with(ensureLeadership())
      .with(delegation(this.delegationOptions))
      .with(defineDecoration()({ name: 'below', install: (host) => this.installBelow(host) ?? {} }))
      .with(clients(this.clientsOptions))
      .with(locks({ durationMs }))
      .with(elections())
      .with(presence())
      .with(maps<Values>(mapNames))
      .start();
  }

  protected override startClient(placement: Placement, given: Partial<ConnectOptions<Values>>) {
    const all = { ...placement, maps: mapNames, members: [], locks: { durationMs }, ...given };
    return connect<Values, AddEntry>(all);
  }

  /** Resolves to the sum of all amounts that have taken effect. */
  sumAt(id: string): Promise<number> {
    return this.clock.run(this.node(id).read(({ own }) => own.sum, { consistency: 'linearizable' }));
  }
}

/** Starts a cluster that a leads. */
export function startedCluster(seed?: number, options?: Partial<NodeOptions<State>>): Promise<ClientCluster> {
  return new ClientCluster(seed).startLed(options);
}
