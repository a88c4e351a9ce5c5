import {
  type CoordinatedState,
  coordinated,
  type HandlerContext,
  type JobPlanner,
  type MapUsage,
} from '@paxakos/coordination';
import { jsonCodec, type LogEntry, type NodeInfo, type State, type StateFactory } from '@paxakos/core';
import type { LeaseTable } from '@paxakos/leaser';
import { type FrozenTestbed, type TestbedEntry, TestbedState } from '@paxakos/simulator';

/** Plans or cancels the job of a key. The data of the job is the id, which no other order has. */
export interface Order {
  readonly id: number;
  readonly key: string;
  readonly cancels: boolean;
  readonly atMs: number | null;
}

export const jobKind = 'work';

export function carryOut({ id, key, cancels, atMs }: Order, { plan, cancel }: JobPlanner): void {
  if (cancels) cancel(jobKind, key);
  else plan(jobKind, key, { data: id, at: atMs === null ? undefined : new Date(atMs) });
}

/** The application's entries: those of the testbed, heartbeats, orders, and the notes of clients. The outcome of a note is its round. */
type OwnEntry =
  | TestbedEntry
  | LogEntry<'beat', object, null>
  | LogEntry<'note', object, number>
  | LogEntry<'order', { order: Order }, null>;

interface FrozenOwn {
  readonly testbed: FrozenTestbed;
  readonly lastNote: { readonly id: string; readonly round: number } | null;
  readonly lastOrder: (Order & { readonly round: number }) | null;
}

/** The state of the testbed, the last note, and the last order. */
export class OwnState implements State<OwnEntry, FrozenOwn> {
  readonly testbed: TestbedState;
  /** Without this list, a node with older code would not refuse to append a type that it lacks. */
  readonly entryTypes: readonly OwnEntry['type'][];
  lastNote: FrozenOwn['lastNote'];
  lastOrder: FrozenOwn['lastOrder'];
  /** The number of entries that this object has applied. It is not part of the state. */
  applied = 0;

  constructor({ testbed, lastNote, lastOrder }: FrozenOwn) {
    this.testbed = new TestbedState(testbed);
    const { entryTypes = [] } = this.testbed.apply as Pick<State<TestbedEntry>, 'entryTypes'>;
    this.entryTypes = [...entryTypes, 'beat', 'note', 'order'];
    this.lastNote = lastNote;
    this.lastOrder = lastOrder;
  }

  readonly apply: State<OwnEntry>['apply'] = (entry, context) => {
    this.applied += 1;
    if (entry.type === 'beat') return null as never;
    if (entry.type === 'order') {
      this.lastOrder = { ...entry.order, round: context.round };
      carryOut(entry.order, context as HandlerContext);
      return null as never;
    }
    if (entry.type !== 'note') return this.testbed.apply(entry as TestbedEntry, context as never) as never;
    this.lastNote = { id: entry.id, round: context.round };
    return context.round as never;
  };

  freeze(): FrozenOwn {
    return { testbed: this.testbed.freeze(), lastNote: this.lastNote, lastOrder: this.lastOrder };
  }
}

/** The state of a simulation with all decorations. */
export type DecoratedState = CoordinatedState<OwnState>;

/** The parts of a coordinated state that are not public. */
export interface Tables {
  readonly leases: LeaseTable;
  readonly maps: {
    readonly version: number;
    readonly lastJobVersion: number;
    readonly jobs: {
      readonly kinds: { readonly paused: ReadonlySet<string> } | undefined;
      readonly runs: { tokenOf(key: string): number | undefined } | undefined;
    };
    readonly format: number;
    readonly room: { readonly usage: MapUsage };
    select(selection: object): readonly { readonly key: string; readonly value: Uint8Array }[];
    rememberedAfter(
      version: number,
    ): readonly { readonly map: string; readonly key: string; readonly value?: Uint8Array; readonly version: number }[];
  };
}

export function tablesOf(state: DecoratedState): Tables {
  return state as unknown as Tables;
}

/** Creates states for a cluster with these founders. */
export function decoratedFactory(founders: readonly NodeInfo[], window: number): StateFactory<DecoratedState, unknown> {
  const members = founders.map(({ id }) => id);
  const testbed: FrozenTestbed = { members, window, counter: 0, registers: [], elements: [] };
  return coordinated({
    create: () => new OwnState({ testbed, lastNote: null, lastOrder: null }),
    thaw: (frozen) => new OwnState(frozen),
  });
}

const digests = new WeakMap<
  OwnState,
  { readonly applied: number; readonly order: unknown; readonly own: string; readonly others: string }
>();

/** Returns a string that is the same for equal states. Only an order changes both the own part and the others, so mostly one is encoded anew. */
export function digestOf(state: DecoratedState): string {
  const { own } = state;
  const last = digests.get(own);
  const next = {
    applied: own.applied,
    order: own.lastOrder,
    own: last?.applied === own.applied ? last.own : own.testbed.digest + JSON.stringify([own.lastNote, own.lastOrder]),
    others: last?.order === own.lastOrder && last.applied !== own.applied ? last.others : digestOfOthers(state),
  };
  digests.set(own, next);
  return next.own + next.others;
}

function digestOfOthers(state: DecoratedState): string {
  const { maps, ...rest } = state.freeze() as { readonly maps?: { readonly history: readonly unknown[] } };
  const { leases, maps: table } = tablesOf(state);
  // While the tables are unused, the frozen form depends on whether the own part is used.
  if (maps === undefined || (leases.freeze().last === 0 && table.version === 0 && table.format < 4)) return '';
  // The whole history would make the cost of a run quadratic.
  const history = [maps.history.length, ...maps.history.slice(-1)];
  return new TextDecoder().decode(jsonCodec.encode({ ...rest, own: null, maps: { ...maps, history } }));
}
