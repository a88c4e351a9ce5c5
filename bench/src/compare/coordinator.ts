import { type Client, connect, type Replica, startNode, startReplica } from 'paxakos';
import { type NodeStatus, watchStatus } from '../node-status.ts';
import {
  keyOf,
  keys,
  lockNameOf,
  type OperationName,
  type Operations,
  Participant,
  payloadText,
  type Scheduler,
} from '../participant.ts';
import { runLoad } from '../run-load.ts';
import { until } from '../until.ts';

/** Things that exist beside an operation, and have nothing to do with it. */
export interface Crowd {
  readonly kind: 'watches' | 'locks' | 'waiters' | 'keys' | 'maps';
  readonly size: number;
}

export interface MemberSetup {
  readonly id: string;
  readonly ids: readonly string[];
  readonly bus: string;
  readonly directory: string;
  /** The number of maps. */
  readonly mapCount: number;
}

type Api = Pick<Client<{ bench: unknown }>, 'locks' | 'maps'>;

const maps = { bench: true } as const;
const isHeld = (lock: { readonly isHeld: boolean }): boolean => lock.isHeld;
const isPayload = (item: { readonly value: unknown } | undefined): boolean => item?.value === payloadText;
const otherOf = (index: number): string => `other-${index}`;

/** Uses locks and maps, as a member or as a client. */
abstract class Coordinator extends Participant {
  protected readonly operations: Operations;
  readonly #api: Api;
  readonly #held: { readonly isHeld: boolean }[] = [];
  #crowdEnd: string | undefined;

  protected constructor(api: Api) {
    super();
    this.#api = api;
    const map = api.maps.bench;
    const watchOnce = async (index: number): Promise<unknown> => {
      for await (const change of map.watch(keyOf(index))) return change;
      return undefined;
    };
    this.operations = {
      set: { call: (index) => map.set(keyOf(index), payloadText) },
      get: { call: (index) => map.get(keyOf(index)), isRight: isPayload },
      watch: { call: watchOnce, isRight: isPayload },
      lock: { call: (index) => api.locks.using(lockNameOf(index), isHeld), isRight: Boolean },
      transaction: { call: (index) => api.maps.transaction(({ bench }) => bench.set(keyOf(index), payloadText)) },
    };
  }

  /** Creates a crowd in this process. Resolves when the cluster knows all of it. */
  async gather({ kind, size }: Crowd): Promise<void> {
    const { locks } = this.#api;
    const map = this.#api.maps.bench;
    const repeat = (operations: number, call: (index: number) => Promise<unknown>): Promise<unknown> =>
      runLoad({ call }, { inFlight: 256, operations });
    const fill = (operations: number): Promise<unknown> =>
      runLoad({ call: (index) => map.set(otherOf(index), payloadText) }, { inFlight: 64, operations });
    const hold = async (index: number): Promise<unknown> => this.#held.push(await locks.take(otherOf(index)));
    if (kind === 'keys') await fill(size - keys.length);
    else if (kind === 'locks') await repeat(size, hold);
    else if (kind === 'waiters') {
      await hold(0);
      await repeat(size, () => new Promise((onPlace) => this.#mustLast(locks.take(otherOf(0), { onPlace }))));
    } else if (kind === 'watches') {
      await fill(size);
      await repeat(size, async (index) => {
        const changes = map.watch(otherOf(index));
        await changes.next();
        this.#mustLast(changes.next());
      });
    }
  }

  /** Each grant raises the next token, and each change the next version. */
  async applied(operation: OperationName): Promise<readonly number[]> {
    this.checkCrowd();
    if (operation === 'lock') return [await this.#api.locks.using('probe', ({ token }) => token)];
    if (operation !== 'set' && operation !== 'transaction') return [];
    const items = await Promise.all(keys.map((key) => this.#api.maps.bench.get(key, { consistency: 'stale' })));
    return [Math.max(...items.map((item) => item?.version ?? 0))];
  }

  /** Throws if a part of the crowd is gone. The measurement would then be too good. */
  protected checkCrowd(): void {
    if (this.#crowdEnd !== undefined) throw new Error(`a watch or a waiter has ended: ${this.#crowdEnd}`);
    if (!this.#held.every(isHeld)) throw new Error('a lock of the crowd was lost');
  }

  #mustLast(waiting: Promise<unknown>): void {
    const end = (reason: unknown): void => {
      this.#crowdEnd ??= reason instanceof Error ? reason.message : 'it has a result';
    };
    waiting.then(end, end);
  }
}

/** A member with the defaults of `startNode`, with locks and a map. */
export class BenchMember extends Coordinator {
  readonly status: () => NodeStatus;

  private constructor(api: Api, status: () => NodeStatus) {
    super(api);
    this.status = status;
  }

  static async start({ id, ids, bus, directory, mapCount }: MemberSetup): Promise<BenchMember> {
    const members = ids.map((each) => ({ id: each }));
    const others = Object.fromEntries(Array.from({ length: mapCount - 1 }, (_, index) => [otherOf(index), true]));
    const all = { ...others, ...maps };
    const node = await startNode({ id, members, transport: bus, storage: directory, locks: true, maps: all });
    return new BenchMember(node, watchStatus(node));
  }
}

export class BenchClient extends Coordinator {
  /** Connects as users do: the client chooses its member. */
  static async start({ bus, ids }: Pick<MemberSetup, 'bus' | 'ids'>): Promise<BenchClient> {
    return new BenchClient(await connect({ transport: bus, members: ids.map((id) => ({ id })), maps }));
  }

  override async applied(): Promise<readonly number[]> {
    this.checkCrowd();
    return [];
  }
}

/** A process of one machine, with the defaults of `startReplica`. */
export class BenchReplica extends Coordinator implements Scheduler {
  readonly #replica: Pick<Replica, 'schedules'>;
  #runs = 0;

  private constructor(replica: Api & Pick<Replica, 'schedules'>) {
    super(replica);
    this.#replica = replica;
  }

  static async start(storage: string): Promise<BenchReplica> {
    return new BenchReplica(await startReplica({ storage, maps, schedules: true }));
  }

  async schedule(expression: string): Promise<void> {
    const { schedules } = this.#replica;
    // A rejection ends this process, and with it the benchmark.
    void schedules.run('job', expression, () => {
      this.#runs += 1;
    });
    await until(
      async () => (await schedules.list()).length > 0,
      () => 'the schedule is not listed',
    );
  }

  runs(): number {
    return this.#runs;
  }
}
