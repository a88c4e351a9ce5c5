import { randomUUID } from 'node:crypto';
import { type ClusterMaps, startReplica } from 'paxakos';
import { keyOf, type Operations, Participant, payloadText } from '../participant.ts';
import { anyAccount, hotAccount } from './accounts.ts';

type Maps = ClusterMaps<{ bench: string; accounts: number }>;

export interface MachineSetup {
  readonly storage: string;
  readonly id?: string;
  readonly members?: readonly string[];
  readonly transport?: string;
}

/** A replica that moves amounts between accounts, in maps and in a member module. */
export class BankReplica extends Participant {
  protected readonly operations: Operations;
  readonly #maps: Maps;

  private constructor(maps: Maps, ofModule: Operations) {
    super();
    this.#maps = maps;
    const transfer = (from: string, to: string): Promise<void> =>
      maps.transaction(({ accounts }) => {
        accounts.set(from, (accounts.get(from) ?? 0) - 1);
        accounts.set(to, (accounts.get(to) ?? 0) + 1);
      });
    this.operations = {
      set: { call: (index) => maps.bench.set(keyOf(index), payloadText) },
      hotTransfer: { call: () => transfer(hotAccount, anyAccount()) },
      transfer: { call: () => transfer(anyAccount(), anyAccount()) },
      ...ofModule,
    };
  }

  static async start(setup: MachineSetup): Promise<BankReplica> {
    const member = new URL('./bank.js', import.meta.url);
    const maps = { bench: true, accounts: true } as const;
    const replica = await startReplica({ ...setup, member, maps });
    const append = async (): Promise<unknown> => {
      const entry = { id: randomUUID(), type: 'transfer', from: anyAccount(), to: anyAccount() };
      return (await replica.append(entry)).applied();
    };
    return new BankReplica(replica.maps as unknown as Maps, {
      query: { call: () => replica.query('balance', anyAccount()), isRight: Number.isInteger },
      append: { call: append, isRight: Number.isInteger },
    });
  }

  async applied(): Promise<readonly number[]> {
    return [];
  }

  /** Throws if a transaction has overwritten the change of another. */
  async audit(): Promise<void> {
    const sum = (await this.#maps.accounts.entries()).reduce((total, { value }) => total + value, 0);
    if (sum !== 0) throw new Error(`the balances add up to ${sum}`);
  }
}
