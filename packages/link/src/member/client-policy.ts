import {
  AbortedError,
  type AnyLogEntry,
  type DecorationHost,
  InvalidError,
  type NodeId,
  type Sender,
} from '@paxakos/core/contracts';
import { unlessAborted } from '@paxakos/core/plugin-kit';
import { ForbiddenError } from '@paxakos/errors';
import { showText } from '@paxakos/settings';
import type { AccessMeanings, ClientAccess, ClientCaller, EntryGuard } from '../contracts/client-service.ts';

/** A request of a client, as the `authorize` function sees it. */
export interface ClientRequest extends ClientAccess {
  /** The id of the client. */
  readonly client: NodeId;
  /** True if the bus has checked that the client owns the key or certificate of this id. Otherwise, anyone on the bus can use any id. */
  readonly isProven: boolean;
}

/** Allows a request by returning `true`. */
export type Authorize = (request: ClientRequest) => boolean | Promise<boolean>;

/** The entries of locks and maps. A client can append them only through a guard, because no application checks them. */
const guardedTypes =
  /^(?:lease\/(?:take|extend|release|end|clear|batch|revoke)|map\/(?:transact|expire|batch|tick)|coordination\/raise)$/;

/** Decides what clients may do. */
export class ClientPolicy {
  readonly #host: DecorationHost;
  readonly #authorize: Authorize | undefined;
  readonly #guards: EntryGuard[] = [];
  readonly #meanings: AccessMeanings[] = [];
  readonly #verbs = { ...baseVerbs };

  constructor(host: DecorationHost, authorize: Authorize | undefined) {
    this.#host = host;
    this.#authorize = authorize;
  }

  addGuard(guard: EntryGuard): void {
    this.#guards.push(guard);
  }

  addMeanings(meanings: AccessMeanings): void {
    this.#meanings.push(meanings);
    Object.assign(this.#verbs, meanings.verbs);
  }

  #meaningOf(access: ClientAccess): ClientAccess {
    try {
      for (const meanings of this.#meanings) {
        const meaning = meanings.meaningOf(access);
        if (meaning !== undefined) return meaning;
      }
      return access;
    } catch (error) {
      this.#host.reportError('accessOf', error);
      throw new ForbiddenError(textOf(access, this.#verbs));
    }
  }

  callerOf(sender: Sender, signal: AbortSignal): ClientCaller {
    const isRestricted = this.#authorize !== undefined;
    return { id: sender.id, signal, isRestricted, demand: (accesses) => this.#demand(sender, accesses, signal) };
  }

  /** Resolves to the entry that the member appends for a client. */
  async admit(entry: AnyLogEntry, caller: ClientCaller): Promise<AnyLogEntry> {
    const { type } = entry;
    if (typeof type !== 'string') throw new InvalidError('entry.type', type, 'pass a string');
    for (const guard of this.#guards) {
      const admitted = guard(entry, caller);
      if (admitted !== undefined) return admitted;
    }
    if (guardedTypes.test(type))
      throw new InvalidError(
        'entry.type',
        type,
        `switch ${type.startsWith('lease/') ? 'locks' : 'maps'} on for all members`,
      );
    if (caller.isRestricted) await caller.demand([{ operation: 'append', name: type, entry }]);
    return entry;
  }

  async #demand({ id, isProven }: Sender, accesses: readonly ClientAccess[], signal: AbortSignal): Promise<void> {
    const check = async (access: ClientAccess): Promise<void> => {
      if (!(await this.#allows({ client: id, isProven: isProven === true, ...access })))
        throw new ForbiddenError(textOf(access, this.#verbs));
    };
    // A function that never returns must not delay the later appends of the client for ever.
    await unlessAborted(
      Promise.all(accesses.map((access) => this.#meaningOf(access)).map(check)),
      signal,
      (reason) => new AbortedError('none', reason),
    );
  }

  async #allows(request: ClientRequest): Promise<boolean> {
    const authorize = this.#authorize;
    try {
      return authorize === undefined || (await authorize(request)) === true;
    } catch (error) {
      this.#host.reportError('authorize', error);
      return false;
    }
  }
}

const baseVerbs: Readonly<Partial<Record<ClientAccess['operation'], string>>> = {
  lock: 'take the lock',
  readLock: 'read the holders of the lock',
  listLocks: 'list the locks that begin with',
  revoke: 'revoke the lock',
  append: 'append an entry of type',
  query: 'use the service',
};

function textOf({ operation, name, key, isPrefix }: ClientAccess, verbs: typeof baseVerbs): string {
  const verb = verbs[operation] ?? `use ${operation}${name && ' on'}`;
  if (key === undefined || operation.includes('.'))
    return name === '' && !(operation in baseVerbs) ? verb : `${verb} ${showText(name)}`;
  const keys =
    isPrefix !== true ? `key ${showText(key)}` : key === '' ? 'all keys' : `the keys that begin with ${showText(key)}`;
  return `${operation} ${keys} of map ${showText(name)}`;
}
