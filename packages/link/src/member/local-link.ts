import type {
  AnyLogEntry,
  Clock,
  Codec,
  Commit,
  CommunicatorTrouble,
  NodeId,
  Random,
  RoundNum,
} from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import { errorAfter, TicketQueue } from '@paxakos/requests/internal';
import type { AsyncService, ClientService, ClientServices } from '../contracts/client-service.ts';
import type { ClusterLink, QueryOptions } from '../contracts/cluster-link.ts';
import type { InstalledRecipe } from '../contracts/installed-recipe.ts';
import { type Asker, QueryRunner } from './query-runner.ts';
import { untilReady } from './until-ready.ts';

/** The link of a member to its own services. Its queries skip `authorize`, need no `clients`, and resolve to copies. */
export class LocalLink implements ClusterLink {
  readonly id: NodeId;
  readonly clock: Clock;
  readonly random: Random;
  readonly codec: Codec;
  readonly signal: AbortSignal;
  /** The recipes of the member, in their order. */
  readonly recipes: InstalledRecipe[] = [];
  readonly #host: InternalHost;
  readonly #queries: QueryRunner;
  readonly #asker: Asker = { queues: new Map(), isBackedUp: () => false };
  /** The greatest round from which a query was answered. Later queries see at least this round. */
  #round: RoundNum = 0;

  /**
   * Returns the link of a node, and creates it at the first call, which must happen during an `install`. The link is stored on
   * `node.members`, because all decorations share that object. So a second copy of this package finds the link, and so does an
   * observer that does not load this package.
   */
  static of(host: InternalHost): LocalLink {
    const { members } = host.node;
    const key = Symbol.for('paxakos.link');
    if (!(key in members)) Object.defineProperty(members, key, { value: new LocalLink(host) });
    return Reflect.get(members, key) as LocalLink;
  }

  private constructor(host: InternalHost) {
    this.id = host.node.id;
    this.clock = host.clock;
    this.random = host.random;
    this.codec = host.codec;
    this.signal = host.signal;
    this.#host = host;
    this.#queries = new QueryRunner(host);
  }

  serves(name: string): boolean {
    return this.#queries.has(name);
  }

  /** Offers a service to the member, and to its clients if it has any. */
  serve(name: string, service: ClientService | AsyncService, clients: ClientServices | undefined): void {
    this.#queries.add(name, service);
    clients?.serve(name, service);
  }

  query<Value>(
    service: string,
    request: unknown,
    { mode, isLinearizable = false, signal }: QueryOptions,
  ): Promise<{ readonly round: RoundNum; readonly value: Value }> {
    const ask = () =>
      this.#queries.answer({
        asker: this.#asker,
        service,
        request,
        signal,
        minRound: this.#round,
        isLinearizable: isLinearizable || mode === 'linearizable',
        isPatient: mode === 'waiting',
        finish: (value, round) => {
          this.#round = Math.max(this.#round, round);
          return { round, value: copyOf(value) as Value };
        },
      });
    return untilReady(this.#host, ask, mode === 'waiting');
  }

  createAppender(): (entry: AnyLogEntry, signal?: AbortSignal) => Promise<Commit<unknown>> {
    const { node } = this.#host;
    const tickets = new TicketQueue(this.clock, () => node.session());
    return (entry, signal) =>
      tickets.run((session) => node.append(entry, { session, ...(signal && { signal }) }).catch(rethrow), signal);
  }

  reportTrouble(trouble: CommunicatorTrouble): void {
    this.#host.reportTrouble(trouble);
  }
}

function rethrow(error: unknown): never {
  throw errorAfter(error, false);
}

/** Returns a deep copy. For plain data, this function is several times as fast as `structuredClone`. */
function copyOf(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(copyOf);
  if (value instanceof Uint8Array) return new Uint8Array(value);
  if (Object.getPrototypeOf(value) !== Object.prototype) return structuredClone(value);
  const copy: Record<string, unknown> = { ...value };
  for (const key of Object.keys(copy)) if (typeof copy[key] === 'object') copy[key] = copyOf(copy[key]);
  return copy;
}
